package io.vertxraft.app.impl.types;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.vertxraft.impl.rows.InvalidData;
import io.vertxraft.impl.rows.RowFiles;
import java.io.IOException;
import java.util.HexFormat;

/**
 * The JSON of one value while it is written, within the limits of a row. It uses no generator of a
 * library, whose escapes could change with its version.
 */
public final class JsonText {
  /** Low enough for any thread's stack, which must not decide whether a write succeeds. */
  static final int DEPTH_MAX = 100;

  private final StringBuilder text = new StringBuilder(64);
  private int depth;
  private boolean isLimited = true;

  /** Returns a text without a limit on its length, for JSON that is not stored as it is. */
  static JsonText unlimited() {
    JsonText text = new JsonText();
    text.isLimited = false;
    return text;
  }

  /** Appends the value at a parser's current token, as this class has once written it. */
  JsonText copy(JsonParser in) throws IOException {
    JsonToken first = in.currentToken();
    if (!first.isStructStart()) {
      return first == JsonToken.VALUE_STRING ? quote(in.getText()) : append(in.getText());
    }
    open(first.asString());
    while (!in.nextToken().isStructEnd()) {
      next();
      if (first == JsonToken.START_OBJECT) {
        quote(in.currentName()).append(":");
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
    requireRoomFor(token);
    text.append(token);
    return this;
  }

  public JsonText quote(String value) {
    requireRoomFor(value);
    text.append('"');
    for (int i = 0, point; i < value.length(); i += Character.charCount(point)) {
      point = value.codePointAt(i);
      if (point == '"' || point == '\\') {
        text.append('\\').append((char) point);
      } else if (point < ' ' || (point >= 0xd800 && point <= 0xdfff)) {
        text.append("\\u").append(HexFormat.of().toHexDigits((char) point));
      } else {
        text.appendCodePoint(point);
      }
    }
    text.append('"');
    return this;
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
    return append(bracket);
  }

  /** Separates the next element from the one before, if there is one. */
  public JsonText next() {
    char last = text.charAt(text.length() - 1);
    return last == '{' || last == '[' ? this : append(",");
  }

  public void close(String bracket) {
    depth--;
    append(bracket);
  }

  public byte[] toBytes() {
    byte[] bytes = text.toString().getBytes(UTF_8);
    requireFits(bytes.length);
    return bytes;
  }

  private void requireRoomFor(String more) {
    if (isLimited) {
      requireFits((long) text.length() + more.length());
    }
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
    return text.toString();
  }
}
