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
    return write(token, false);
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
    return append('"').write(value, true).append('"');
  }

  private JsonText write(String text, boolean escapes) {
    for (int i = 0, point;
        (i = copyPlain(text, i)) < text.length();
        i += Character.charCount(point)) {
      point = text.codePointAt(i);
      if (escapes && (point == '"' || point == '\\')) {
        append('\\').append(point);
      } else if ((escapes && point < ' ') || (point >= 0xd800 && point <= 0xdfff)) {
        append('\\').append('u').append(HexFormat.of().toHexDigits((char) point));
      } else {
        encode(point);
      }
    }
    return this;
  }

  /** Copies the ASCII that needs no escape, and returns the position after it. */
  private int copyPlain(String text, int from) {
    reserve(text.length() - from);
    byte[] target = bytes;
    int offset = length - from;
    int at = from;
    for (; at < text.length(); at++) {
      char unit = text.charAt(at);
      if (unit < ' ' || unit >= 0x80 || unit == '"' || unit == '\\') {
        break;
      }
      target[offset + at] = (byte) unit;
    }
    length = offset + at;
    return at;
  }

  /** Appends the UTF-8 of a code point. */
  private void encode(int point) {
    int further = point < 0x80 ? 0 : point < 0x800 ? 1 : point < 0x10000 ? 2 : 3;
    append((further == 0 ? 0 : 0xff80 >> further) | (point >> (6 * further)));
    while (--further >= 0) {
      append(0x80 | ((point >> (6 * further)) & 0x3f));
    }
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
