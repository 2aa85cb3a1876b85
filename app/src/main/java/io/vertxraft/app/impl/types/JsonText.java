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
    return append(utf8, 0, utf8.length);
  }

  private JsonText append(byte[] utf8, int from, int to) {
    reserve(to - from);
    System.arraycopy(utf8, from, bytes, length, to - from);
    length += to - from;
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
    for (int at = 0; at < value.length(); at++) {
      // UTF-8 cannot hold half of a surrogate pair.
      if (Character.isSurrogate(value.charAt(at)) && !isPaired(value, at)) {
        appendEscaped(value.substring(from, at)).escape(value.charAt(at));
        from = at + 1;
      }
    }
    return appendEscaped(value.substring(from)).append('"');
  }

  private JsonText appendEscaped(String text) {
    byte[] utf8 = text.getBytes(UTF_8);
    int from = 0;
    for (int at = 0; at < utf8.length; at++) {
      int unit = utf8[at] & 0xff;
      if (unit < ' ' || unit == '"' || unit == '\\') {
        append(utf8, from, at).escape((char) unit);
        from = at + 1;
      }
    }
    return append(utf8, from, utf8.length);
  }

  private void escape(char unit) {
    if (unit == '"' || unit == '\\') {
      append('\\').append(unit);
    } else {
      append('\\').append('u').append(HexFormat.of().toHexDigits(unit));
    }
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
