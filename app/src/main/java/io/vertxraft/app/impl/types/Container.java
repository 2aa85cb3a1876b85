package io.vertxraft.app.impl.types;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.process.OutOfMemory;
import io.vertxraft.impl.rows.InvalidData;
import java.util.Arrays;
import java.util.List;

/**
 * A component of a state, with the encoding of its rows.
 *
 * @param keyType null for a single value, whose row has an empty key
 */
public record Container(String name, KeyType keyType, ValueType valueType) {
  private static final byte[] NO_KEY = {};

  public byte[] key(Object key) {
    try {
      return keyType == null ? NO_KEY : keyType.encode(key);
    } catch (IllegalArgumentException e) {
      throw InvalidData.reworded(
          e, format("invalid key for %s: %s", name, e.getMessage()), e.getCause());
    }
  }

  /**
   * Encodes a value, and checks that every later read of the row will succeed.
   *
   * @param newKey the key if the row is new, otherwise null
   */
  public byte[] value(byte[] newKey, Object value) {
    try {
      if (value == null) {
        throw new IllegalArgumentException("the value is null: call remove to delete a row");
      }
      byte[] bytes = valueType.encode(value);
      if (!Arrays.equals(bytes, valueType.encode(requireReadable(newKey, bytes)))) {
        throw unstable("value");
      }
      return bytes;
    } catch (RuntimeException e) {
      OutOfMemory.rethrowFrom(e);
      throw InvalidData.reworded(e, format("cannot store a row in %s: %s", name, reason(e)), e);
    }
  }

  /**
   * Checks that a row decodes, and that its key finds it. The value may now have another encoding.
   *
   * @param key null to check only the value
   * @return the value
   * @throws RuntimeException if it does not
   */
  public Object requireReadable(byte[] key, byte[] value) {
    if (key != null && !Arrays.equals(key, key(keyType == null ? null : keyType.decode(key)))) {
      throw unstable("key");
    }
    Object decoded = valueType.decode(value);
    if (decoded == null) {
      throw unstable("value");
    }
    return decoded;
  }

  private static IllegalArgumentException unstable(String part) {
    return new IllegalArgumentException(
        format(
            "the %s changes when it is read: a constructor or codec must keep what it is given",
            part));
  }

  public List<String> keyParts() {
    return keyType == null ? List.of() : keyType.partNames();
  }

  public static String reason(RuntimeException e) {
    return e.getClass() == IllegalArgumentException.class
            || e instanceof WrongKind
            || e instanceof InvalidData
        ? e.getMessage()
        : e.toString();
  }
}
