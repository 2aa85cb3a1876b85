package io.vertxraft.app.impl.types;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonToken;
import io.vertxraft.impl.rows.InvalidData;
import io.vertxraft.impl.rows.RowFiles;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;

/**
 * The JSON of one value while it is written, within the limits of a row. It uses no generator of a
 * library, whose escapes could change with its version.
 */
public final class JsonText {
  /** Low enough for any thread's stack, which must not decide whether a write succeeds. */
  static final int DEPTH_MAX = 100;

  private byte[] bytes = new byte[128];
  private int length;
  private int depth;
  private boolean isLimited = true;

  /** Returns a text without a limit on its length, for JSON that is not stored as it is. */
  static JsonText unlimited() {
    JsonText text = new JsonText();
    text.isLimited = false;
    return text;
  }

  /**
   * Appends the value at a reader's current token, as this class would write it. Names must be
   * unique.
   */
  JsonText copy(JsonReader in) throws IOException {
    JsonToken first = in.currentToken();
    if (!first.isStructStart()) {
      return first == JsonToken.VALUE_STRING ? quote(in.text()) : append(in.text());
    }
    open(first.asString());
    Set<String> names = new HashSet<>();
    while (!in.nextToken().isStructEnd()) {
      next();
      if (first == JsonToken.START_OBJECT) {
        in.require(names.add(in.text()));
        quote(in.text()).append(":");
        in.nextToken();
      }
      copy(in);
    }
    close(in.currentToken().asString());
    return this;
  }

  /** Returns an empty text for an element of the next array, whose position is not known yet. */
  public JsonText nested() {
    JsonText nested = new JsonText();
    nested.depth = depth + 1;
    return nested;
  }

  public JsonText append(String token) {
    return append(token.getBytes(UTF_8));
  }

  /** Appends JSON that is already encoded. */
  JsonText append(byte[] utf8) {
    reserve(utf8.length);
    System.arraycopy(utf8, 0, bytes, length, utf8.length);
    length += utf8.length;
    return this;
  }

  /** Appends the low byte of a number. */
  JsonText append(int unit) {
    reserve(1);
    bytes[length++] = (byte) unit;
    return this;
  }

  public JsonText quote(String value) {
    reserve(value.length());
    append('"');
    int from = 0;
    for (int at; (at = nextToEscape(value, from)) < value.length(); from = at + 1) {
      char unit = value.charAt(at);
      append(value.substring(from, at)).append('\\');
      if (unit == '"' || unit == '\\') {
        append(unit);
      } else {
        append('u').append(HexFormat.of().toHexDigits(unit));
      }
    }
    return append(value.substring(from)).append('"');
  }

  /** Finds a quote, a backslash, a control character, half of a surrogate pair, or the end. */
  private static int nextToEscape(String value, int from) {
    for (int at = from; at < value.length(); at++) {
      char unit = value.charAt(at);
      if (unit < ' '
          || unit == '"'
          || unit == '\\'
          || (Character.isSurrogate(unit) && !isPaired(value, at))) {
        return at;
      }
    }
    return value.length();
  }

  private static boolean isPaired(String value, int at) {
    int high = Character.isHighSurrogate(value.charAt(at)) ? at : at - 1;
    return high >= 0 && Character.isSupplementaryCodePoint(value.codePointAt(high));
  }

  /** Begins an object or an array. */
  public JsonText open(String bracket) {
    if (++depth > DEPTH_MAX) {
      throw new InvalidData(
          format(
              "the value has more than %d levels: store its parts as rows that refer to each other"
                  + " by id",
              DEPTH_MAX));
    }
    return append(bracket.charAt(0));
  }

  /** Separates the next element from the one before, if there is one. */
  public JsonText next() {
    byte last = bytes[length - 1];
    return last == '{' || last == '[' ? this : append(',');
  }

  public void close(String bracket) {
    depth--;
    append(bracket.charAt(0));
  }

  public byte[] toBytes() {
    return Arrays.copyOf(bytes, length);
  }

  private void reserve(int more) {
    if (more > bytes.length - length) {
      grow((long) length + more);
    }
  }

  /** A limited text never gets more space than its limit, so only growing needs to check that. */
  private void grow(long needed) {
    if (isLimited) {
      requireFits(needed);
    }
    long space = Math.max(2L * bytes.length, needed + needed / 8);
    bytes =
        Arrays.copyOf(
            bytes, Math.toIntExact(isLimited ? Math.min(space, RowFiles.VALUE_BYTES_MAX) : space));
  }

  static void requireFits(long length) {
    if (length > RowFiles.VALUE_BYTES_MAX) {
      throw new InvalidData(
          format(
              "the value has more than %d bytes: split it into several rows, for example with a"
                  + " position in the key",
              RowFiles.VALUE_BYTES_MAX));
    }
  }

  @Override
  public String toString() {
    return new String(bytes, 0, length, UTF_8);
  }
}
