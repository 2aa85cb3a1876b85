package io.vertxraft.impl.json;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.DatabindCodec;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

/**
 * Maps the values of one type to JSON and back. Both directions are pure functions and thread-safe.
 *
 * <p>Each direction tries the {@linkplain Mappers#extended() extended} mapper first and then the
 * application's own. So whatever the application's mapper reads or writes correctly by itself keeps
 * working, even where an extension conflicts with a custom serializer.
 *
 * @param <T> the values
 */
public final class JsonMapping<T> {
  /** Produces the bytes of a value. */
  @FunctionalInterface
  public interface Output {
    /** Writes a value with a writer that {@code mapper} has created. */
    byte[] write(ObjectMapper mapper, ObjectWriter writer, Object value) throws IOException;
  }

  private static final Output UNLIMITED =
      (mapper, writer, value) -> writer.writeValueAsBytes(value);

  private final Supplier<Mappers> mappers;
  private final JavaType type;

  /** Whether this is Vert.x's mapper, whose output earlier releases have written to logs. */
  private final boolean vertx;

  private JsonMapping(Supplier<Mappers> mappers, JavaType type, boolean vertx) {
    this.mappers = mappers;
    this.type = type;
    this.vertx = vertx;
  }

  /** Returns a mapping that follows the configuration of {@link DatabindCodec#mapper()}. */
  public static <T> JsonMapping<T> ofVertx(Type type) {
    return new JsonMapping<>(Mappers::ofVertx, DatabindCodec.mapper().constructType(type), true);
  }

  /** Returns a mapping with a mapper that is completely configured. */
  public static <T> JsonMapping<T> of(ObjectMapper mapper, Type type) {
    Mappers own = Mappers.of(mapper);
    return new JsonMapping<>(() -> own, mapper.constructType(type), false);
  }

  /** Returns a mapping of another type that shares this one's mapper. */
  public <U> JsonMapping<U> forType(Type other) {
    return new JsonMapping<>(mappers, extendedMapper().constructType(other), vertx);
  }

  /** Returns the mapper with {@code java.time}, sealed types and a stable order; do not modify. */
  public ObjectMapper extendedMapper() {
    return mappers.get().extended();
  }

  /** Returns the fields that hold the state of a class, without those that it excludes. */
  public List<Field> fieldsOf(Class<?> owner) {
    return new RoundTrip(mappers.get()).fieldsOf(owner);
  }

  /**
   * Encodes a value, and checks that decoding the result gives the same value.
   *
   * @throws IllegalArgumentException if it does not
   * @throws IOException if Jackson cannot serialize the value
   */
  public Buffer encode(T value) throws IOException {
    return encode(value, UNLIMITED);
  }

  /** Like {@link #encode(Object)}, through an output that may have limits. */
  public Buffer encode(T value, Output output) throws IOException {
    Mappers current = mappers.get();
    try {
      return checked(current, value, writeRedacted(current.extended(), value, output));
    } catch (IOException | RuntimeException first) {
      try {
        ObjectMapper original = current.original();
        return checked(current, value, output.write(original, original.writer(), value));
      } catch (IOException | RuntimeException second) {
        throw first;
      }
    }
  }

  /**
   * Returns whether a failure to encode has the form of a failed round-trip check. A model puts
   * that message into its reply, which members of all releases compare, so it must never change.
   */
  public static boolean isReplicated(Exception failure) {
    return failure.getMessage() != null && failure.getMessage().startsWith("$");
  }

  private byte[] writeRedacted(ObjectMapper mapper, T value, Output output) throws IOException {
    try {
      return output.write(mapper, writer(mapper), value);
    } catch (IOException e) {
      throw isReplicated(e) ? e : Redaction.of(e, type.getRawClass());
    }
  }

  /** The declared type is used only where it carries information that the value's class lacks. */
  private ObjectWriter writer(ObjectMapper mapper) {
    return type.hasGenericTypes() || type.isArrayType() || SealedTypes.isAbstractSealed(type)
        ? mapper.writerFor(type)
        : mapper.writer();
  }

  private Buffer checked(Mappers current, T value, byte[] json) throws IOException {
    Buffer bytes = Buffer.buffer(json);
    T received;
    try {
      received = decode(current, bytes);
    } catch (IOException | RuntimeException e) {
      Exception cause = Redaction.of(e, type.getRawClass(), true);
      throw new IllegalArgumentException(
          format("its JSON cannot be decoded as %s: %s", type.toCanonical(), cause.getMessage()),
          cause);
    }
    String difference = new RoundTrip(current).difference(type.getRawClass(), value, received);
    if (difference != null) {
      throw new IllegalArgumentException("$" + difference);
    }
    return bytes;
  }

  /**
   * Decodes a value.
   *
   * @throws IOException or a runtime exception if the bytes are not a value of the type
   */
  public T decode(Buffer bytes) throws IOException {
    try {
      return decode(mappers.get(), bytes);
    } catch (IOException e) {
      throw Redaction.of(e, type.getRawClass());
    } catch (RuntimeException e) {
      throw Redaction.of(e, type.getRawClass());
    }
  }

  private T decode(Mappers current, Buffer bytes) throws IOException {
    try {
      return decode(current.extended(), bytes);
    } catch (IOException | RuntimeException first) {
      try {
        return decode(current.original(), bytes);
      } catch (IOException | RuntimeException second) {
        throw first;
      }
    }
  }

  private T decode(ObjectMapper mapper, Buffer bytes) throws IOException {
    if (!vertx) {
      return read(mapper, bytes);
    }
    JsonToken first = firstToken(mapper, bytes);
    if (first != JsonToken.START_OBJECT) {
      T value = read(mapper, bytes);
      // Jackson also coerces scalars to objects and to null. Earlier releases skipped such
      // commands, and a replay must skip them again.
      if (value == null ? first == JsonToken.VALUE_NULL : !isWrittenAsObject(mapper, value)) {
        return value;
      }
    }
    return decodeObject(mapper, bytes);
  }

  @SuppressWarnings("unchecked") // the reader has the type
  private T read(ObjectMapper mapper, Buffer bytes) throws IOException {
    return (T)
        SurrogateReader.readValue(
            mapper.readerFor(type).with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS),
            bytes.getBytes());
  }

  /**
   * Decodes as earlier releases did, through a map in which fractions are doubles. Reading them
   * exactly would replay an old log to another state. Exact decimals are written as strings.
   */
  @SuppressWarnings("unchecked") // T is Object there
  private T decodeObject(ObjectMapper mapper, Buffer bytes) {
    JsonObject object = bytes.toJsonObject();
    return type.isJavaLangObject()
        ? (T) object.mapTo(Object.class)
        : mapper.convertValue(object.getMap(), type);
  }

  private static JsonToken firstToken(ObjectMapper mapper, Buffer bytes) throws IOException {
    if (bytes.length() > 0 && bytes.getByte(0) == '{') {
      return JsonToken.START_OBJECT;
    }
    try (JsonParser parser = mapper.createParser(bytes.getBytes())) {
      return parser.nextToken();
    }
  }

  private boolean isWrittenAsObject(ObjectMapper mapper, T value) throws IOException {
    boolean obviouslyNot =
        value instanceof String
            || value instanceof Number
            || value instanceof Boolean
            || value instanceof Collection
            || type.isArrayType();
    return !obviouslyNot
        && firstToken(mapper, Buffer.buffer(writer(mapper).writeValueAsBytes(value)))
            == JsonToken.START_OBJECT;
  }
}
