package io.vertxraft.app.impl.json;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat.Shape;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.io.NumberOutput;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.jackson.VertxModule;
import io.vertxraft.Codec;
import io.vertxraft.app.impl.browse.Form;
import io.vertxraft.app.impl.json.Containers.Use;
import io.vertxraft.app.impl.types.StoredClass;
import io.vertxraft.impl.json.JsonMapping;
import io.vertxraft.impl.json.Redaction;
import io.vertxraft.impl.json.SurrogateReader;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** The JSON mappers of a model. Immutable and thread-safe. */
public final class JsonFormat {
  /** Values that always arrive unchanged, so that encoding need not decode them again. */
  private static final Set<Class<?>> LOSSLESS =
      Set.of(Long.class, Integer.class, Boolean.class, String.class, Void.class);

  /** A larger reply is encoded on a worker thread. */
  private static final int SMALL_OBJECTS_MAX = 2_000;

  private static final class Standard {
    static final JsonFormat INSTANCE =
        new JsonFormat(new ObjectMapper().registerModule(new VertxModule()));
  }

  private final ObjectMapper base;

  /** The classes whose annotations are overridden; see {@link #withStored}. */
  private final Map<Class<?>, StoredClass> stored;

  /** For values that may become part of the state, which must iterate alike on every member. */
  private final JsonMapping<Object> inputs;

  /** For values that leave the state, whose containers keep the order that a handler gave them. */
  private final JsonMapping<Object> outputs;

  private final ValueWalk inputWalk;
  private final ValueWalk outputWalk;

  /** The mappings that few models need, or that need not delay the first one. */
  private final Map<String, JsonMapping<Object>> others = new ConcurrentHashMap<>();

  private final WriteLimits limits = new WriteLimits();
  private final EmptyValues emptyValues = new EmptyValues(this::withoutPrimitives);

  private ObjectReader sortingReader;
  private WriteContent content;

  /** Derives the mappers from one that is not modified. */
  public JsonFormat(ObjectMapper mapper) {
    this(mapper, Map.of());
  }

  private JsonFormat(ObjectMapper mapper, Map<Class<?>, StoredClass> stored) {
    this.stored = stored;
    this.base = byFields(mapper);
    this.inputs =
        mapping(
            strict(current(StoredAnnotations.writingUnset(base.copy(), stored)))
                .addHandler(new UnsetProperties(stored)),
            new Containers(Use.INPUT));
    this.outputs = mapping(current(base.copy()).registerModule(sortedProperties()), orderedSets());
    this.inputWalk = new ValueWalk(inputs);
    this.outputWalk = new ValueWalk(outputs);
  }

  /** Returns the format that knows the types of the JDK and Vert.x. */
  public static JsonFormat standard() {
    return Standard.INSTANCE;
  }

  private static JsonMapping<Object> mapping(ObjectMapper mapper, SimpleModule containers) {
    return JsonMapping.of(mapper.registerModule(containers), Object.class);
  }

  @SuppressWarnings("deprecation") // the builder cannot change the factory of an existing mapper
  private static ObjectMapper byFields(ObjectMapper application) {
    ObjectMapper mapper =
        application
            .copy()
            .setVisibility(PropertyAccessor.FIELD, Visibility.ANY)
            .setVisibility(PropertyAccessor.GETTER, Visibility.NONE)
            .setVisibility(PropertyAccessor.IS_GETTER, Visibility.NONE)
            .setVisibility(PropertyAccessor.SETTER, Visibility.NONE)
            .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS);
    mapper
        .getFactory()
        .setStreamReadConstraints(JsonText.UNLIMITED)
        .enable(StreamReadFeature.USE_FAST_BIG_NUMBER_PARSER.mappedFeature())
        // The symbol table's seed differs between members, and so would this failure.
        .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
        .disable(JsonFactory.Feature.INTERN_FIELD_NAMES);
    mapper.setAnnotationIntrospectors(
        AnnotationIntrospector.pair(
            mapper.getSerializationConfig().getAnnotationIntrospector(), new KotlinData()),
        AnnotationIntrospector.pair(
            mapper.getDeserializationConfig().getAnnotationIntrospector(),
            AnnotationIntrospector.pair(new KotlinData(), new BuilderMethods())));
    if (mapper.findMixInClassFor(BitSet.class) == null) {
      mapper.addMixIn(BitSet.class, Bits.class);
    }
    return mapper.registerModule(new ValueKeys(mapper.registerModule(new Optionals()).copy()));
  }

  /** Maps a {@code BitSet} to its words, unless the application has a serializer for it. */
  @JsonAutoDetect(fieldVisibility = Visibility.NONE, creatorVisibility = Visibility.NONE)
  abstract static class Bits {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static BitSet valueOf(long[] words) {
      return BitSet.valueOf(words);
    }

    @JsonValue
    abstract long[] toLongArray();
  }

  /**
   * Adds what format version 0 lacks: singletons, and floating-point numbers that are written alike
   * on every JDK, although their {@code toString} changed in JDK 19.
   */
  private static ObjectMapper current(ObjectMapper mapper) {
    mapper.getFactory().enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER.mappedFeature());
    JsonSerializer<Number> keys =
        new JsonSerializer<>() {
          @Override
          public void serialize(Number key, JsonGenerator out, SerializerProvider provider)
              throws IOException {
            out.writeFieldName(
                key instanceof Float
                    ? NumberOutput.toString(key.floatValue(), true)
                    : NumberOutput.toString(key.doubleValue(), true));
          }
        };
    return mapper.registerModules(
        new Singletons(),
        new SimpleModule("vertx-raft-numbers")
            .addKeySerializer(Float.class, keys)
            .addKeySerializer(Double.class, keys));
  }

  /** Turns off the settings with which an application's mapper would drop or replace data. */
  private static ObjectMapper strict(ObjectMapper mapper) {
    return mapper
        .enable(
            DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
            DeserializationFeature.FAIL_ON_INVALID_SUBTYPE)
        .disable(
            DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL,
            DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE,
            DeserializationFeature.ACCEPT_FLOAT_AS_INT)
        .clearProblemHandlers();
  }

  private static SimpleModule orderedSets() {
    return new SimpleModule("vertx-raft-sets")
        .addAbstractTypeMapping(Set.class, LinkedHashSet.class);
  }

  /** Members compare the bytes of replies, which must not depend on the order of fields. */
  @SuppressWarnings("serial")
  private static SimpleModule sortedProperties() {
    return new SimpleModule("vertx-raft-sorted-properties")
        .setSerializerModifier(
            new BeanSerializerModifier() {
              @Override
              public List<BeanPropertyWriter> orderProperties(
                  SerializationConfig config,
                  BeanDescription bean,
                  List<BeanPropertyWriter> properties) {
                List<BeanPropertyWriter> sorted = new ArrayList<>(properties);
                // The order of a class that is written as an array identifies its properties.
                if (bean.findExpectedFormat().getShape() != Shape.ARRAY) {
                  sorted.sort(Comparator.comparing(BeanPropertyWriter::getName));
                }
                return sorted;
              }
            });
  }

  /** Returns a format that has further mappings. */
  JsonFormat with(List<SimpleModule> modules) {
    return new JsonFormat(base.copy().registerModules(modules), stored);
  }

  /** Returns a format that has exactly the components of these classes, whatever their settings. */
  JsonFormat withStored(Map<Class<?>, StoredClass> classes) {
    return new JsonFormat(StoredAnnotations.addTo(base.copy(), classes), classes);
  }

  /** Returns the fields of a class that a write does not exclude. */
  List<Field> fieldsOf(Class<?> type) {
    return inputs.fieldsOf(type);
  }

  /** Passes each record or other object with fields in a write to a consumer. */
  void forEachObject(Object write, Consumer<Object> consumer) {
    inputWalk.forEachObject(write, consumer);
  }

  /** Returns the mapper of writes and queries, or that of replies and events; do not modify. */
  ObjectMapper mapper(boolean isInput) {
    return (isInput ? inputs : outputs).extendedMapper();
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
    Codec<Object> plain = codec(inputs, type, what);
    Codec.Step<Buffer, Object> sorting =
        redacted(type, bytes -> SortedInputs.read(sortingReader().forType(type), bytes.getBytes()));
    return Codec.of(
        value -> emptyValues.mark(value, plain.encode(value)),
        bytes ->
            UnsetProperties.decode(bytes, SortedInputs.hasMarks(bytes) ? sorting : plain::decode));
  }

  /** Returns the encoder of a caller's write, given a size limit; see {@link WriteLimits}. */
  public IntFunction<Codec.Step<Object, Buffer>> limitedEncoder(JavaType type) {
    JsonMapping<Object> checked = inputs.forType(type);
    return bytesMax ->
        value -> emptyValues.mark(value, checked.encode(value, limits.output(bytesMax)));
  }

  private ObjectMapper withoutPrimitives() {
    return others
        .computeIfAbsent(
            "without primitives",
            name ->
                mapping(
                    current(StoredAnnotations.writingUnset(base.copy(), stored)),
                    EmptyValues.withoutPrimitives()))
        .extendedMapper();
  }

  /** Returns a text that is equal for equal writes; see {@link WriteContent}. */
  public String contentOf(Object write, boolean isExact) {
    return content().of(write, isExact);
  }

  private synchronized WriteContent content() {
    if (content == null) {
      ObjectMapper all = current(StoredAnnotations.writingUnset(base.copy(), stored));
      content =
          new WriteContent(
              mapping(all.registerModule(sortedProperties()), new Containers(Use.CONTENT))
                  .extendedMapper());
    }
    return content;
  }

  /** Removes values and map keys from the failures of a decoder. */
  private static Codec.Step<Buffer, Object> redacted(
      JavaType type, Codec.Step<Buffer, Object> decoder) {
    return bytes -> {
      try {
        return decoder.apply(bytes);
      } catch (IOException | RuntimeException e) {
        throw Redaction.of(e, type.getRawClass());
      }
    };
  }

  private synchronized ObjectReader sortingReader() {
    if (sortingReader == null) {
      SimpleModule module =
          new SimpleModule("vertx-raft-sorted")
              .setDeserializerModifier(new OrderedContainers(true));
      sortingReader =
          SortedInputs.extend(inputs.extendedMapper().copy().registerModule(module))
              .reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    }
    return sortingReader;
  }

  /**
   * Like {@link #inputCodec}, for a reply or event. During a rolling upgrade the value may come
   * from another class; see {@link RenamedProperties}.
   */
  public Codec<Object> outputCodec(JavaType type, String what) {
    if (this == Standard.INSTANCE && type.hasRawClass(Long.class)) {
      // The most common reply, which every member encodes: the same bytes without a generator.
      return Codec.of(
          value -> Buffer.buffer(value.toString().getBytes(US_ASCII)),
          redacted(type, bytes -> Long.valueOf(bytes.toString(US_ASCII))));
    }
    // Members compare the encoded replies, so only a caller's decoding looks at the order.
    ObjectMapper receiver =
        others
            .computeIfAbsent(
                "received",
                name ->
                    mapping(
                        current(base.copy())
                            .registerModule(KotlinData.defaults())
                            .registerModule(
                                new SimpleModule("vertx-raft-unknown")
                                    .setDeserializerModifier(
                                        new RenamedProperties.ReportingUnknown())),
                        orderedSets().setDeserializerModifier(new OrderedContainers(false))))
            .extendedMapper();
    Codec<Object> written = codec(outputs, type, what);
    RenamedProperties reader = new RenamedProperties(receiver, outputs.extendedMapper(), type);
    return Codec.of(written::encode, redacted(type, bytes -> reader.read(bytes.getBytes())));
  }

  /**
   * Returns the codec with which format version 0 has encoded and decoded a value. Members of that
   * version may be running, and its log entries must replay as they did.
   */
  public Codec<Object> legacyCodec(JavaType type, boolean isInput, String what) {
    Map<JavaType, Codec<Object>> once = new ConcurrentHashMap<>(1);
    Function<JavaType, Codec<Object>> create = first -> codec(legacyMapping(isInput), type, what);
    Supplier<Codec<Object>> codec = () -> once.computeIfAbsent(type, create);
    return Codec.of(value -> codec.get().encode(value), bytes -> codec.get().decode(bytes));
  }

  private JsonMapping<Object> legacyMapping(boolean isInput) {
    return others.computeIfAbsent(
        isInput ? "inputs" : "outputs",
        name ->
            mapping(
                base.copy().addHandler(new UnsetProperties(stored)),
                isInput ? new Containers(Use.LEGACY_INPUT) : orderedSets()));
  }

  /** Returns the form in which an operator types a write or query. */
  public Form formOf(JavaType type) {
    ObjectMapper mapper = inputs.extendedMapper();
    return Form.ofCall(
        mapper,
        type,
        each -> TypeCheck.subtypesOf(mapper.getDeserializationConfig(), each).values());
  }

  /** Returns the members and annotations of a class as the mapper sees them. */
  public AnnotatedClass introspect(Class<?> type) {
    return base.getSerializationConfig().introspectClassAnnotations(type).getClassInfo();
  }

  /** Describes the JSON of a write, query, reply or event. */
  public Description describe(JavaType type) {
    return new Description.Builder(inputs.extendedMapper(), type).description();
  }

  /**
   * Returns the fields that the JSON of a write or query omits.
   *
   * @param inRows the classes whose ignored fields are not derived, because a row holds them
   */
  public Losses lossesOf(JavaType type, Set<Class<?>> inRows) {
    return new Losses(
        inputs, inputWalk, new Description.Builder(inputs.extendedMapper(), type), inRows);
  }

  /** Returns whether encoding a reply would keep an event loop busy for long. Takes little time. */
  public boolean isLarge(Object reply) {
    return !(reply instanceof Number || reply instanceof Boolean)
        && outputWalk.exceeds(reply, SMALL_OBJECTS_MAX);
  }

  private static Codec<Object> codec(JsonMapping<Object> family, JavaType type, String what) {
    ObjectMapper mapper = family.extendedMapper();
    require(mapper, type, what);
    ObjectReader reader =
        mapper.readerFor(type).with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    Codec.Step<Buffer, Object> decoder =
        redacted(type, bytes -> SurrogateReader.readValue(reader, bytes.getBytes()));
    if (LOSSLESS.contains(type.getRawClass())) {
      ObjectWriter writer = mapper.writerFor(type);
      return Codec.of(value -> Buffer.buffer(writer.writeValueAsBytes(value)), decoder);
    }
    JsonMapping<Object> checked = family.forType(type);
    return Codec.of(checked::encode, decoder);
  }

  private static void require(ObjectMapper mapper, JavaType type, String what) {
    String problem = new TypeCheck(mapper).problem(type, type.getRawClass().getSimpleName());
    if (problem != null) {
      throw new IllegalArgumentException(
          format("%s cannot be read back from JSON: %s", what, problem));
    }
  }

  /** Returns an exception's message without the location and path that Jackson appends. */
  public static String reason(Exception e) {
    return e instanceof JsonProcessingException json ? json.getOriginalMessage() : e.getMessage();
  }
}
