package io.vertxraft.app.impl.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A property in JSON whose value is false, 0 or empty.
 *
 * @param at the offset of the value in bytes
 */
record EmptyProperty(String name, Kind kind, int at) {
  private static final JsonFactory NAMES = JsonText.textFactory();

  enum Kind {
    FALSE,
    ZERO,
    /** The text that a {@code char} has by default. */
    ZERO_CHAR,
    /** A text, array or object without content, which no primitive type has. */
    EMPTY;

    /** Identifies a property by what a deserializer still knows after it has buffered it. */
    String keyOf(String name) {
      return name() + ' ' + name;
    }
  }

  String key() {
    return kind.keyOf(name);
  }

  /** Finds all of them, in their order, in valid JSON that has one character for each byte. */
  static List<EmptyProperty> in(String json) {
    List<EmptyProperty> found = new ArrayList<>();
    for (int start = json.indexOf('"'); start >= 0; ) {
      int end = endOfText(json, start);
      int colon = afterSpace(json, end);
      if (json.startsWith(":", colon)) {
        int at = afterSpace(json, colon + 1);
        Kind kind = at < json.length() ? kindAt(json, at) : null;
        if (kind != null) {
          found.add(new EmptyProperty(nameOf(json.substring(start, end)), kind, at));
        }
      }
      start = json.indexOf('"', end);
    }
    return found;
  }

  private static int endOfText(String json, int start) {
    int at = start + 1;
    while (at < json.length() && json.charAt(at) != '"') {
      at += json.charAt(at) == '\\' ? 2 : 1;
    }
    return at + 1;
  }

  private static int afterSpace(String json, int start) {
    int at = start;
    while (at < json.length() && json.charAt(at) <= ' ') {
      at++;
    }
    return at;
  }

  private static Kind kindAt(String json, int at) {
    return switch (json.charAt(at)) {
      case 'f' -> Kind.FALSE;
      case '0', '-' -> isZero(json, at) ? Kind.ZERO : null;
      case '"' ->
          json.startsWith("\"", at + 1)
              ? Kind.EMPTY
              : json.startsWith("\\u0000\"", at + 1) ? Kind.ZERO_CHAR : null;
      case '[' -> json.startsWith("]", afterSpace(json, at + 1)) ? Kind.EMPTY : null;
      case '{' -> json.startsWith("}", afterSpace(json, at + 1)) ? Kind.EMPTY : null;
      default -> null;
    };
  }

  /** An exponent does not matter. */
  private static boolean isZero(String json, int start) {
    int at = start;
    while (at < json.length() && "-0.".indexOf(json.charAt(at)) >= 0) {
      at++;
    }
    return at == json.length() || !Character.isDigit(json.charAt(at));
  }

  private static String nameOf(String quoted) {
    String text = new String(quoted.getBytes(ISO_8859_1), UTF_8);
    if (text.indexOf('\\') < 0) {
      return text.substring(1, text.length() - 1);
    }
    try (JsonParser in = NAMES.createParser(text)) {
      return in.nextTextValue();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
