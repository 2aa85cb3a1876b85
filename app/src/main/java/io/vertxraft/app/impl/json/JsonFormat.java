package io.vertxraft.app.impl.json;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.jackson.VertxModule;
import io.vertxraft.Codec;
import io.vertxraft.impl.json.JsonMapping;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.UnaryOperator;

/** The JSON mappers of a model. Immutable and thread-safe. */
public final class JsonFormat {
  /** Values that always arrive unchanged, so that encoding need not decode them again. */
  private static final Set<Class<?>> LOSSLESS =
      Set.of(Long.class, Integer.class, Boolean.class, String.class, Void.class);

  /** A value that one member has accepted must be readable by all, whatever its size. */
  static final StreamReadConstraints UNLIMITED =
      StreamReadConstraints.builder()
          .maxStringLength(Integer.MAX_VALUE)
          .maxNameLength(Integer.MAX_VALUE)
          .build();

  private static final class Standard {
    static final JsonFormat INSTANCE =
        new JsonFormat(new ObjectMapper().registerModule(new VertxModule()));
  }

  /** For values that may become part of the state, whose containers must survive a snapshot. */
  private final JsonMapping<Object> inputs;

  /** For values that leave the state, whose containers keep the order that a handler gave them. */
  private final JsonMapping<Object> outputs;

  /** Derives the mappers from one that is not modified. */
  public JsonFormat(ObjectMapper base) {
    this.inputs = JsonMapping.of(byFields(base).registerModule(new Containers()), Object.class);
    SimpleModule orderedSets =
        new SimpleModule("vertx-raft-sets").addAbstractTypeMapping(Set.class, LinkedHashSet.class);
    this.outputs = JsonMapping.of(byFields(base).registerModule(orderedSets), Object.class);
  }

  /** Returns the format that knows the types of the JDK and Vert.x. */
  public static JsonFormat standard() {
    return Standard.INSTANCE;
  }

  @SuppressWarnings("deprecation") // the builder cannot change the factory of an existing mapper
  private static ObjectMapper byFields(ObjectMapper base) {
    ObjectMapper mapper =
        base.copy()
            .setVisibility(PropertyAccessor.FIELD, Visibility.ANY)
            .setVisibility(PropertyAccessor.GETTER, Visibility.NONE)
            .setVisibility(PropertyAccessor.IS_GETTER, Visibility.NONE)
            .setVisibility(PropertyAccessor.SETTER, Visibility.NONE)
            .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS);
    mapper
        .getFactory()
        .setStreamReadConstraints(UNLIMITED)
        // The symbol table's seed differs between members, and so would this failure.
        .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
        .disable(JsonFactory.Feature.INTERN_FIELD_NAMES);
    return mapper;
  }

  /** Resolves a class. */
  public JavaType typeOf(Class<?> type) {
    return inputs.extendedMapper().constructType(type);
  }

  /**
   * Returns the codec of a write or query.
   *
   * @param what names the type's use in an error
   * @throws IllegalArgumentException if the type cannot be read back
   */
  public Codec<Object> inputCodec(JavaType type, String what) {
    return codec(inputs, type, what, UnaryOperator.identity());
  }

  /**
   * Like {@link #inputCodec}, for a reply or event. It ignores unknown properties, because during a
   * rolling upgrade the value may come from a newer class.
   */
  public Codec<Object> outputCodec(JavaType type, String what) {
    if (this == Standard.INSTANCE && type.hasRawClass(Long.class)) {
      // The most common reply, which every member encodes: the same bytes without a generator.
      return Codec.of(
          value -> Buffer.buffer(value.toString().getBytes(US_ASCII)),
          bytes -> Long.valueOf(bytes.toString(US_ASCII)));
    }
    return codec(
        outputs,
        type,
        what,
        reader -> reader.without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES));
  }

  /**
   * Returns the JSON form of a state.
   *
   * @throws IllegalArgumentException if the type cannot be read back
   */
  public <S> StateJson<S> state(Class<S> type) {
    require(inputs.extendedMapper(), typeOf(type), "the state", true);
    return new StateJson<>(inputs.extendedMapper(), type);
  }

  private static Codec<Object> codec(
      JsonMapping<Object> family, JavaType type, String what, UnaryOperator<ObjectReader> adjust) {
    ObjectMapper mapper = family.extendedMapper();
    require(mapper, type, what, false);
    ObjectReader reader =
        adjust.apply(mapper.readerFor(type).with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS));
    Codec.Step<Buffer, Object> decoder = bytes -> reader.readValue(bytes.getBytes());
    if (LOSSLESS.contains(type.getRawClass())) {
      ObjectWriter writer = mapper.writerFor(type);
      return Codec.of(value -> Buffer.buffer(writer.writeValueAsBytes(value)), decoder);
    }
    JsonMapping<Object> checked = family.forType(type);
    return Codec.of(checked::encode, decoder);
  }

  private static void require(ObjectMapper mapper, JavaType type, String what, boolean isState) {
    String problem =
        new TypeCheck(mapper, isState).problem(type, type.getRawClass().getSimpleName());
    if (problem != null) {
      throw new IllegalArgumentException(
          format("%s cannot be read back from JSON: %s", what, problem));
    }
  }

  /** Returns an exception's message without the input that Jackson quotes. */
  public static String reason(Exception e) {
    return e instanceof JsonProcessingException json ? json.getOriginalMessage() : e.getMessage();
  }
}
