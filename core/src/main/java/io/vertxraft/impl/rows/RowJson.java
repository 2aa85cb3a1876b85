package io.vertxraft.impl.rows;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.List;

/** Formats a row of a row state as a line of JSON. The value is copied without parsing it. */
public final class RowJson {
  private RowJson() {}

  /**
   * Returns the line in UTF-8, with its line feed.
   *
   * @throws IllegalArgumentException if the key is malformed
   */
  public static byte[] line(RowIndex.Container container, byte[] key, byte[] value) {
    String name = container.name();
    return line(name, key(name, container.keyParts(), key), new String(value, UTF_8));
  }

  /** Like the other form, from the JSON of the key and the value; each is left out if null. */
  public static byte[] line(String container, String key, String value) {
    StringBuilder json = new StringBuilder("{\"container\":");
    scalar(container, json);
    json.append(key == null ? "" : ",\"key\":" + key);
    json.append(value == null ? "" : ",\"value\":" + value);
    return (printable(json.append('}')) + "\n").getBytes(UTF_8);
  }

  /** Returns the {@link #printable} JSON of a key, or null for that of a single value. */
  public static String key(String container, List<String> names, byte[] key) {
    StringBuilder json = new StringBuilder();
    List<Object> parts = KeyBytes.parts(key);
    if (names.isEmpty() ? parts.size() > 1 : parts.size() != names.size()) {
      throw new IllegalArgumentException(
          format(
              "a key of %s has %d parts instead of %d: use another snapshot or backup",
              container, parts.size(), Math.max(1, names.size())));
    }
    if (!names.isEmpty()) {
      object(names, parts, "", 0, json);
    } else if (!parts.isEmpty()) {
      scalar(parts.get(0), json);
    }
    return parts.isEmpty() ? null : printable(json);
  }

  /** Writes the consecutive parts whose dotted names have a prefix; returns the next position. */
  private static int object(
      List<String> names, List<Object> parts, String prefix, int from, StringBuilder json) {
    json.append('{');
    int at = from;
    while (at < names.size() && names.get(at).startsWith(prefix)) {
      String name = names.get(at);
      int dot = name.indexOf('.', prefix.length());
      json.append(at == from ? "" : ",");
      scalar(name.substring(prefix.length(), dot < 0 ? name.length() : dot), json);
      json.append(':');
      if (dot < 0) {
        scalar(parts.get(at++), json);
      } else {
        at = object(names, parts, name.substring(0, dot + 1), at, json);
      }
    }
    json.append('}');
    return at;
  }

  private static void scalar(Object part, StringBuilder json) {
    // JSON has no number for NaN and the infinities.
    boolean isReal = part instanceof Double || part instanceof Float;
    boolean isNumber =
        part instanceof Number number && (!isReal || Double.isFinite(number.doubleValue()));
    if (isNumber || part instanceof Boolean) {
      json.append(part);
    } else {
      String text = part.toString().replace("\\", "\\\\").replace("\"", "\\\"");
      json.append('"').append(text).append('"');
    }
  }

  /**
   * Escapes the characters that UTF-8 cannot encode, that end a line or that control a terminal.
   * They occur only within strings.
   */
  public static String printable(CharSequence json) {
    StringBuilder line = new StringBuilder(json.length() + 1);
    for (int i = 0, point; i < json.length(); i += Character.charCount(point)) {
      point = Character.codePointAt(json, i);
      if (Character.isISOControl(point)
          || (point >= 0x2028 && point <= 0x202e)
          || (point >= 0x2066 && point <= 0x2069)
          || (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE)) {
        line.append("\\u").append(HexFormat.of().toHexDigits((char) point));
      } else {
        line.appendCodePoint(point);
      }
    }
    return line.toString();
  }
}
