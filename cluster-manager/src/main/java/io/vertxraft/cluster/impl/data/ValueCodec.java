package io.vertxraft.cluster.impl.data;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.ClusterSerializable;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.impl.json.Redaction;
import java.io.IOException;
import java.util.List;

/**
 * Encodes the keys and values of maps as a tag byte and a body. The encoding is stored in the
 * group, so a tag must never change its meaning. Text has printable tags, because messages show
 * keys.
 */
public final class ValueCodec {
  private static final char STRING = '"';

  /** A string with an unpaired surrogate, which UTF-8 cannot represent. */
  private static final char UTF16_STRING = 'u';

  private static final char BOOLEAN = 'Z';
  private static final char BYTE = 'B';
  private static final char SHORT = 'S';
  private static final char CHARACTER = 'C';
  private static final char INTEGER = 'I';
  private static final char LONG = 'J';
  private static final char FLOAT = 'F';
  private static final char DOUBLE = 'D';
  private static final char BYTES = '[';
  private static final char BUFFER = 'b';
  private static final char JSON_OBJECT = 'o';
  private static final char JSON_ARRAY = 'a';
  private static final char CLUSTER_SERIALIZABLE = 'c';
  private static final char SERIALIZABLE = 'L';

  private final JavaSerialization serialization;

  /**
   * Creates a codec.
   *
   * @throws IllegalArgumentException if one of the class names or patterns is malformed
   */
  public ValueCodec(List<String> serializableClasses) {
    this.serialization = new JavaSerialization(serializableClasses);
  }

  /** Encodes an object, or throws a {@link CoordinationException}. */
  Bytes encode(Object object) {
    requireNonNull(object, "a key or value is null");
    try {
      Buffer scalar = encodeScalar(object);
      return Bytes.of(scalar == null ? encodeObject(object) : scalar);
    } catch (IOException | RuntimeException e) {
      throw new CoordinationException(
          Reason.INVALID, format("cannot encode a %s: %s", object.getClass().getName(), e), e);
    }
  }

  /** Encodes a value to be stored, and refuses one that this node could not read back. */
  Bytes encodeReadable(Object value) {
    Bytes bytes = encode(value);
    byte tag = tagOf(bytes);
    if (tag == SERIALIZABLE || tag == CLUSTER_SERIALIZABLE) {
      decode(bytes);
    }
    return bytes;
  }

  /** Returns whether no other encoding is read as the same value. */
  static boolean isExact(Bytes bytes) {
    return switch (tagOf(bytes)) {
      case JSON_OBJECT, JSON_ARRAY, CLUSTER_SERIALIZABLE, SERIALIZABLE -> false;
      default -> true;
    };
  }

  /** Returns whether reading a stored value yields an object with this encoding. */
  boolean isReadAs(Bytes stored, Bytes encoding) {
    try {
      Object read = decode(stored);
      return read != null && encode(read).equals(encoding);
    } catch (CoordinationException unreadable) {
      return false;
    }
  }

  private static byte tagOf(Bytes bytes) {
    return bytes.head(1).toBuffer().getByte(0);
  }

  private static Buffer tag(char tag) {
    return Buffer.buffer().appendByte((byte) tag);
  }

  private static Buffer encodeScalar(Object object) {
    if (object instanceof String text) {
      return encodeText(text);
    } else if (object instanceof Boolean flag) {
      return tag(BOOLEAN).appendByte((byte) (flag ? 1 : 0));
    } else if (object instanceof Byte number) {
      return tag(BYTE).appendByte(number);
    } else if (object instanceof Short number) {
      return tag(SHORT).appendShort(number);
    } else if (object instanceof Character character) {
      return tag(CHARACTER).appendUnsignedShort(character);
    } else if (object instanceof Integer number) {
      return tag(INTEGER).appendInt(number);
    } else if (object instanceof Long number) {
      return tag(LONG).appendLong(number);
    } else if (object instanceof Float number) {
      return tag(FLOAT).appendInt(Float.floatToIntBits(number));
    } else if (object instanceof Double number) {
      return tag(DOUBLE).appendLong(Double.doubleToLongBits(number));
    }
    return null;
  }

  private static Buffer encodeText(String text) {
    if (text.codePoints().noneMatch(point -> Character.getType(point) == Character.SURROGATE)) {
      return tag(STRING).appendString(text);
    }
    Buffer out = tag(UTF16_STRING);
    text.chars().forEach(out::appendUnsignedShort);
    return out;
  }

  private Buffer encodeObject(Object object) throws IOException {
    if (object instanceof byte[] bytes) {
      return tag(BYTES).appendBytes(bytes);
    } else if (object instanceof Buffer buffer) {
      return tag(BUFFER).appendBuffer(buffer);
    } else if (object.getClass() == JsonObject.class) {
      return tag(JSON_OBJECT).appendBuffer(((JsonObject) object).toBuffer());
    } else if (object.getClass() == JsonArray.class) {
      return tag(JSON_ARRAY).appendBuffer(((JsonArray) object).toBuffer());
    } else if (object instanceof ClusterSerializable custom) {
      byte[] className = custom.getClass().getName().getBytes(UTF_8);
      // Some implementations assume that their data starts at position 0.
      Buffer body = Buffer.buffer();
      custom.writeToBuffer(body);
      return tag(CLUSTER_SERIALIZABLE)
          .appendUnsignedShort(className.length)
          .appendBytes(className)
          .appendBuffer(body);
    }
    return tag(SERIALIZABLE).appendBytes(serialization.write(object));
  }

  /** Decodes an object, or null for null. Throws a {@link CoordinationException}. */
  Object decode(Bytes bytes) {
    if (bytes == null) {
      return null;
    }
    try {
      Buffer all = bytes.toBuffer();
      return decode((char) all.getByte(0), all.getBuffer(1, all.length()));
    } catch (CoordinationException e) {
      throw e;
    } catch (IOException | ReflectiveOperationException | RuntimeException e) {
      Exception cause = Redaction.of(e, Object.class);
      throw new CoordinationException(
          Reason.INVALID, "cannot decode a key or value: " + cause, cause);
    }
  }

  private Object decode(char tag, Buffer body) throws IOException, ReflectiveOperationException {
    return switch (tag) {
      case STRING -> body.toString(UTF_8);
      case UTF16_STRING -> java.nio.ByteBuffer.wrap(body.getBytes()).asCharBuffer().toString();
      case BOOLEAN -> body.getByte(0) != 0;
      case BYTE -> body.getByte(0);
      case SHORT -> body.getShort(0);
      case CHARACTER -> (char) body.getUnsignedShort(0);
      case INTEGER -> body.getInt(0);
      case LONG -> body.getLong(0);
      case FLOAT -> body.getFloat(0);
      case DOUBLE -> body.getDouble(0);
      case BYTES -> body.getBytes();
      case BUFFER -> body;
      case JSON_OBJECT -> new JsonObject(body);
      case JSON_ARRAY -> new JsonArray(body);
      case CLUSTER_SERIALIZABLE -> decodeCustom(body);
      case SERIALIZABLE -> serialization.read(body.getBytes());
      default ->
          throw new IOException(
              format("unknown tag %d: it was not written by an AsyncMap", (int) tag));
    };
  }

  private static Object decodeCustom(Buffer body) throws ReflectiveOperationException {
    int start = Short.BYTES + body.getUnsignedShort(0);
    // Checked before any code of the class runs.
    Class<? extends ClusterSerializable> type =
        JavaSerialization.load(body.getString(Short.BYTES, start))
            .asSubclass(ClusterSerializable.class);
    java.lang.reflect.Constructor<? extends ClusterSerializable> constructor =
        type.getDeclaredConstructor();
    constructor.trySetAccessible();
    ClusterSerializable object = constructor.newInstance();
    object.readFromBuffer(0, body.getBuffer(start, body.length()));
    return object;
  }
}
