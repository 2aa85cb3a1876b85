package io.vertxraft.cli.impl.output;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertxraft.impl.rows.KeyBytes;
import io.vertxraft.impl.rows.RowIndex;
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
    StringBuilder json = new StringBuilder("{\"container\":");
    scalar(container.name(), json);
    List<Object> parts = KeyBytes.parts(key);
    List<String> names = container.keyParts();
    if (names.isEmpty() ? parts.size() > 1 : parts.size() != names.size()) {
      throw new IllegalArgumentException(
          format(
              "a key of %s has %d parts instead of %d: use another snapshot or backup",
              container.name(), parts.size(), Math.max(1, names.size())));
    }
    if (!names.isEmpty()) {
      object(names, parts, "", 0, json.append(",\"key\":"));
    } else if (!parts.isEmpty()) {
      scalar(parts.get(0), json.append(",\"key\":"));
    }
    return printable(json.append(",\"value\":").append(new String(value, UTF_8)).append('}'));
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
  private static byte[] printable(StringBuilder json) {
    StringBuilder line = new StringBuilder(json.length() + 1);
    for (int i = 0, point; i < json.length(); i += Character.charCount(point)) {
      point = json.codePointAt(i);
      if (Character.isISOControl(point)
          || (point >= 0x2028 && point <= 0x202e)
          || (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE)) {
        line.append("\\u").append(HexFormat.of().toHexDigits((char) point));
      } else {
        line.appendCodePoint(point);
      }
    }
    return line.append('\n').toString().getBytes(UTF_8);
  }
}
