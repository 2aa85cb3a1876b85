package io.vertxraft.app.impl.managed;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.vertxraft.impl.rows.RowFiles;
import java.io.IOException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.SortedMap;
import java.util.function.BiFunction;

/**
 * The JSON of one value while it is written, within the limits of a row. It uses no generator of a
 * library, whose escapes could change with its version.
 */
final class JsonText {
  /** Low enough for any thread's stack, which must not decide whether a write succeeds. */
  static final int DEPTH_MAX = 100;

  private final StringBuilder text = new StringBuilder(64);
  private int depth;

  private final BiFunction<RecordType, Object, SortedMap<String, String>> unknown;

  JsonText() {
    this((type, record) -> Collections.emptySortedMap());
  }

  /** Creates a text whose records get further properties, each with its JSON. */
  JsonText(BiFunction<RecordType, Object, SortedMap<String, String>> unknown) {
    this.unknown = unknown;
  }

  SortedMap<String, String> unknownOf(RecordType type, Object record) {
    return unknown.apply(type, record);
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

  /** Returns an empty text at the same depth, for an element whose position is not known yet. */
  JsonText sibling() {
    JsonText sibling = new JsonText(unknown);
    sibling.depth = depth;
    return sibling;
  }

  JsonText append(String token) {
    requireFits((long) text.length() + token.length());
    text.append(token);
    return this;
  }

  JsonText quote(String value) {
    requireFits((long) text.length() + value.length());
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
  JsonText open(String bracket) {
    if (++depth > DEPTH_MAX) {
      throw new IllegalArgumentException(
          format(
              "the value has more than %d levels: store its parts as rows that refer to each other"
                  + " by id",
              DEPTH_MAX));
    }
    return append(bracket);
  }

  /** Separates the next element from the one before, if there is one. */
  JsonText next() {
    char last = text.charAt(text.length() - 1);
    return last == '{' || last == '[' ? this : append(",");
  }

  void close(String bracket) {
    depth--;
    append(bracket);
  }

  byte[] toBytes() {
    byte[] bytes = text.toString().getBytes(UTF_8);
    requireFits(bytes.length);
    return bytes;
  }

  static void requireFits(long length) {
    if (length > RowFiles.VALUE_BYTES_MAX) {
      throw new IllegalArgumentException(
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
