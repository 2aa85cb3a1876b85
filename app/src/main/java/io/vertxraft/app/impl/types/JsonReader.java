package io.vertxraft.app.impl.types;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Reads the tokens of a stored value, and accepts only JSON in UTF-8 as RFC 8259 defines it. It
 * works on the row's own bytes, because a scan creates one for each row, and a parser of a library
 * would set up buffers and a symbol table each time.
 */
public class JsonReader {
  /** Far above {@link JsonText#DEPTH_MAX}; keeps a corrupt row from overflowing the stack. */
  private static final int DEPTH_MAX = 1000;

  /** Reads eight bytes of a string at a time, with the first in the lowest bits. */
  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private static final long ONES = 0x0101010101010101L;
  private static final long HIGH_BITS = ONES << 7;

  private static final int REPLACEMENT = 0xfffd;

  private final byte[] bytes;
  private int at;

  /** The closing bracket of each open object and array. */
  private byte[] closers = new byte[8];

  private int depth;
  private JsonToken token;
  private int start;

  /** The text of the current token; null if that is its bytes, which are ASCII. */
  private String decoded;

  /** Has space for any further string; null until one has an escape. */
  private byte[] unescaped;

  /** Creates a reader that is before the first token. */
  public JsonReader(byte[] bytes) {
    this.bytes = bytes;
  }

  /** Returns the current token; null before the first and after the last. */
  public JsonToken currentToken() {
    return token;
  }

  /** Advances to the next token, and returns it. */
  public JsonToken nextToken() throws IOException {
    token = readToken();
    return token;
  }

  private JsonToken readToken() throws IOException {
    int first = skipSpaces();
    boolean isName = false;
    if (token == JsonToken.FIELD_NAME) {
      first = skipSeparator(':');
    } else if (depth > 0 && first == closers[depth - 1]) {
      depth--;
      start = at++;
      return first == '}' ? JsonToken.END_OBJECT : JsonToken.END_ARRAY;
    } else if (depth > 0) {
      first = token.isStructStart() ? first : skipSeparator(',');
      isName = closers[depth - 1] == '}';
    } else if (first < 0) {
      return null;
    }
    start = at;
    decoded = null;
    if (first == '"') {
      readString();
      require(!isName || decoded == null || isValidName(decoded));
      return isName ? JsonToken.FIELD_NAME : JsonToken.VALUE_STRING;
    }
    require(!isName);
    return switch (first) {
      case '{' -> open('}', JsonToken.START_OBJECT);
      case '[' -> open(']', JsonToken.START_ARRAY);
      case 't' -> readWord(JsonToken.VALUE_TRUE);
      case 'f' -> readWord(JsonToken.VALUE_FALSE);
      case 'n' -> readWord(JsonToken.VALUE_NULL);
      default -> readNumber();
    };
  }

  /** Returns false for half of a surrogate pair, which earlier releases may not read in a name. */
  static boolean isValidName(String name) {
    return name.codePoints().noneMatch(point -> Character.getType(point) == Character.SURROGATE);
  }

  /** Advances from the start of an object or array to its end; stays at any other token. */
  public void skipChildren() throws IOException {
    for (int outer = token.isStructStart() ? depth - 1 : depth; depth > outer; ) {
      nextToken();
    }
  }

  /**
   * Passes the next name of the current object if that has exactly these bytes, with its quotes, so
   * that the next token is its value. Otherwise returns false and stays.
   */
  boolean takesName(byte[] quoted) {
    int from = token == JsonToken.START_OBJECT ? at : at + 1;
    int to = from + quoted.length;
    if (to > bytes.length
        || (from > at && bytes[at] != ',')
        || !Arrays.equals(bytes, from, to, quoted, 0, quoted.length)) {
      return false;
    }
    at = to;
    token = JsonToken.FIELD_NAME;
    return true;
  }

  /** Returns the current name or scalar, without quotes and escapes. */
  public String text() {
    int quotes = bytes[start] == '"' ? 1 : 0;
    return decoded != null
        ? decoded
        : new String(bytes, start + quotes, at - start - 2 * quotes, ISO_8859_1);
  }

  /** Returns the offset of the current token's first byte. */
  int start() {
    return start;
  }

  /** Returns the offset after the current token's last byte. */
  int end() {
    return at;
  }

  private int peek() {
    return at < bytes.length ? bytes[at] & 0xff : -1;
  }

  private int take() throws IOException {
    require(at < bytes.length);
    return bytes[at++] & 0xff;
  }

  private boolean takes(char expected) {
    boolean isNext = peek() == expected;
    at += isNext ? 1 : 0;
    return isNext;
  }

  private int skipSpaces() {
    int next;
    while ((next = peek()) <= ' '
        && (next == ' ' || next == '\n' || next == '\r' || next == '\t')) {
      at++;
    }
    return next;
  }

  private int skipSeparator(char separator) throws IOException {
    require(takes(separator));
    return skipSpaces();
  }

  private JsonToken open(char closer, JsonToken opened) throws IOException {
    require(depth < DEPTH_MAX);
    if (depth == closers.length) {
      closers = Arrays.copyOf(closers, 2 * depth);
    }
    closers[depth++] = (byte) closer;
    at++;
    return opened;
  }

  private JsonToken readWord(JsonToken word) throws IOException {
    for (char letter : word.asCharArray()) {
      require(takes(letter));
    }
    return ended(word);
  }

  private JsonToken readNumber() throws IOException {
    takes('-');
    if (!takes('0')) {
      readDigits();
    }
    int endOfWhole = at;
    if (takes('.')) {
      readDigits();
    }
    if (takes('e') || takes('E')) {
      at += peek() == '+' || peek() == '-' ? 1 : 0;
      readDigits();
    }
    return ended(at == endOfWhole ? JsonToken.VALUE_NUMBER_INT : JsonToken.VALUE_NUMBER_FLOAT);
  }

  private void readDigits() throws IOException {
    int from = at;
    while (peek() >= '0' && peek() <= '9') {
      at++;
    }
    require(at > from);
  }

  /** Rejects {@code 01} or {@code nullx} before a type converts its first part. */
  private JsonToken ended(JsonToken scalar) throws IOException {
    int next = peek();
    require(next <= ' ' || next == ',' || next == '}' || next == ']');
    return scalar;
  }

  private void readString() throws IOException {
    int from = ++at;
    boolean isAscii = skipUnescaped();
    if (takes('"')) {
      decoded = isAscii ? null : decode(bytes, from, at - 1);
    } else {
      decoded = unescape(from);
    }
  }

  /**
   * Advances to a quote, a backslash or a control character. Returns true only if all bytes before
   * it are ASCII.
   */
  private boolean skipUnescaped() {
    long seen = 0;
    for (; at <= bytes.length - Long.BYTES; at += Long.BYTES) {
      long word = (long) WORDS.get(bytes, at);
      seen |= word;
      // Each subtraction sets the high bit of the first byte that is below its operand.
      long quotes = (word ^ (ONES * '"')) - ONES;
      long backslashes = (word ^ (ONES * '\\')) - ONES;
      long found = ((word - ONES * ' ') | quotes | backslashes) & ~word & HIGH_BITS;
      if (found != 0) {
        at += Long.numberOfTrailingZeros(found) / Byte.SIZE;
        return (seen & HIGH_BITS) == 0;
      }
    }
    for (int next; (next = peek()) >= ' ' && next != '"' && next != '\\'; at++) {
      seen |= next;
    }
    return (seen & HIGH_BITS) == 0;
  }

  /** Reads the rest of a string from its first escape. */
  private String unescape(int begin) throws IOException {
    unescaped = unescaped == null ? new byte[bytes.length - begin] : unescaped;
    StringBuilder before = new StringBuilder(0);
    int length = 0;
    for (int from = begin; ; skipUnescaped()) {
      System.arraycopy(bytes, from, unescaped, length, at - from);
      length += at - from;
      if (takes('"')) {
        String rest = decode(unescaped, 0, length);
        return before.isEmpty() ? rest : before + rest;
      }
      require(takes('\\'));
      char unit = readEscape();
      if (unit < 0x80) {
        unescaped[length++] = (byte) unit;
      } else {
        // It may be half of a surrogate pair, which UTF-8 cannot hold.
        before.append(decode(unescaped, 0, length)).append(unit);
        length = 0;
      }
      from = at;
    }
  }

  private String decode(byte[] utf8, int from, int to) throws IOException {
    String text = new String(utf8, from, to - from, UTF_8);
    // Malformed bytes become that character, which a text may also contain.
    require(
        text.indexOf(REPLACEMENT) < 0
            || Arrays.equals(text.getBytes(UTF_8), Arrays.copyOfRange(utf8, from, to)));
    return text;
  }

  private char readEscape() throws IOException {
    if (!takes('u')) {
      int known = "\"\\/bfnrt".indexOf(take());
      require(known >= 0);
      return "\"\\/\b\f\n\r\t".charAt(known);
    }
    int unit = 0;
    for (int i = 0; i < 4; i++) {
      require(HexFormat.isHexDigit(peek()));
      unit = (unit << 4) | HexFormat.fromHexDigit(take());
    }
    return (char) unit;
  }

  /** Reports invalid JSON at the current offset, without quoting it. */
  void require(boolean isValid) throws IOException {
    if (!isValid) {
      throw new IOException(format("invalid JSON at byte %d of %d", at, bytes.length));
    }
  }
}
