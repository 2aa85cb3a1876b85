package io.vertxraft.app.impl.types;

import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.Map;

/** Maps the values of one type to canonical JSON, in which equal values have equal bytes. */
public interface ValueType {
  /** Writes a value that is not {@linkplain #isAbsent absent}. */
  void write(Object value, JsonText out);

  /** Reads a value from its first token, which is not null, to its last. */
  Object read(JsonReader in) throws IOException;

  /** Names the type in snapshots. A row can be loaded only as a type of the same kind. */
  String kind();

  /** Returns the types within this one, by the suffix of their path. */
  default Map<String, ValueType> parts() {
    return Map.of();
  }

  /** Returns the type as which this one is written: that of an optional's content, for example. */
  default ValueType writtenAs() {
    return this;
  }

  /** Returns whether a value can hold a record, and so an unknown component. */
  default boolean hasRecords() {
    return false;
  }

  /** Orders two values that are not null; 0 if the type has no natural order. */
  default int compare(Object one, Object other) {
    return 0;
  }

  /** Like {@link #compare}, with null first. */
  default int compareNullable(Object one, Object other) {
    Object first = one == null ? absent() : one;
    Object second = other == null ? absent() : other;
    return first == null || second == null
        ? Boolean.compare(first != null, second != null)
        : compare(first, second);
  }

  /** Returns the value that a record omits, and that a list writes as null. */
  default Object absent() {
    return null;
  }

  default boolean isAbsent(Object value) {
    return value == null || (absent() != null && absent().equals(value));
  }

  default void writeOrNull(Object value, JsonText out) {
    if (isAbsent(value)) {
      out.append("null");
    } else {
      write(value, out);
    }
  }

  default Object readOrAbsent(JsonReader in) throws IOException {
    return in.currentToken() == JsonToken.VALUE_NULL ? absent() : read(in);
  }

  /**
   * Encodes a whole value.
   *
   * @throws IllegalArgumentException if it exceeds a limit, or its codec fails
   */
  default byte[] encode(Object value) {
    JsonText out = new JsonText();
    writeOrNull(value, out);
    return out.toBytes();
  }

  /**
   * Decodes a whole value.
   *
   * @throws IllegalArgumentException if the bytes are no value of this type
   */
  default Object decode(byte[] bytes) {
    return decode(new JsonReader(bytes));
  }

  default Object decode(JsonReader in) {
    try {
      in.nextToken();
      Object value = readOrAbsent(in);
      expect(in.nextToken(), null);
      return value;
    } catch (IOException e) {
      throw new IllegalArgumentException("it is not valid JSON", e);
    }
  }

  /** Returns whether the classes of this type accept a value. */
  default boolean decodes(Json value) {
    try {
      decode(value.toBytes());
      return true;
    } catch (RuntimeException | AssertionError rejected) {
      return false;
    }
  }

  static void expect(JsonToken found, JsonToken expected) {
    if (found != expected) {
      throw new WrongKind(found, WrongKind.describe(expected));
    }
  }
}
