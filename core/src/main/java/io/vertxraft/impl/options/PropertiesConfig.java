package io.vertxraft.impl.options;

import static io.vertxraft.impl.text.Text.format;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses {@code key = value} lines. Unlike {@link Properties}, it reports repeated keys, removes
 * trailing comments and keeps the backslashes of Windows paths.
 */
final class PropertiesConfig {
  private static final Pattern COMMENT_LINE = Pattern.compile("(?U)\\s*(?:[#!;].*|//.*)?");
  private static final Pattern ENTRY =
      Pattern.compile("(?sU)(?:export\\s+)?((?:\\\\.|[^\\s=:])*+)\\s*[=:]?\\s*(.*)");
  private static final Pattern ASSIGNMENT = Pattern.compile("([\\w.-]+)\\s*[=:].*");
  private static final Pattern QUOTED = Pattern.compile("(?U)([\"'])(.*?)\\1\\s*(?:(?:#|//|;).*)?");
  private static final Pattern COMMENT = Pattern.compile("(?U)^#(?:\\s|$)|(?<!\\\\)\\s(?:#|//)");

  /** A semicolon separates the elements of a list, so it begins a comment only after a path. */
  private static final Pattern PATH_COMMENT = Pattern.compile("(?U)^#|(?<!\\\\)\\s(?:#|//|;)");

  /** The escapes that {@link Properties#store} writes into a path. */
  private static final Pattern ESCAPE = Pattern.compile("\\\\(?:[\\\\:=#! ]|u\\p{XDigit}{4})");

  private static final int LINE_CHARS_MAX = 32 * 1024;

  private PropertiesConfig() {}

  /** Returns the entries in file order; {@code isOption} recognizes the keys of options. */
  static List<ConfigEntry> parse(String text, Predicate<String> isOption) {
    Properties earlier = load(text);
    List<String> lines = text.lines().toList();
    List<ConfigEntry> entries = new ArrayList<>();
    for (int next = 0; next < lines.size(); ) {
      int number = next + 1;
      String line = lines.get(next++).stripLeading();
      if (COMMENT_LINE.matcher(line).matches()) {
        continue;
      }
      while (next < lines.size() && continues(line, lines.get(next), isOption)) {
        line = line.substring(0, line.length() - 1) + lines.get(next++).stripLeading();
        requireShort(line, number);
      }
      requireShort(line, number);
      Matcher entry = ENTRY.matcher(line);
      if (entry.matches()) {
        String key = unescape(entry.group(1));
        String value = unescape(bare(entry.group(2), COMMENT));
        String path = bare(entry.group(2), PATH_COMMENT);
        boolean isLiteral = ESCAPE.matcher(path).replaceAll("").contains("\\");
        String before = earlier.getProperty(key);
        entries.add(
            new ConfigEntry(
                number,
                key,
                value,
                isLiteral ? path : unescape(path),
                before == null ? null : unquoted(before.strip())));
      }
    }
    return entries;
  }

  /** A final backslash joins two lines, unless it ends a path such as {@code C:\data\}. */
  private static boolean continues(String line, String next, Predicate<String> isOption) {
    if (!line.replace("\\\\", "").endsWith("\\")) {
      return false;
    }
    Matcher assignment = ASSIGNMENT.matcher(next);
    boolean endsValue =
        COMMENT_LINE.matcher(next).matches()
            || (assignment.matches() && isOption.test(assignment.group(1)));
    return !endsValue || line.matches(".*,\\s*\\\\");
  }

  /** Returns a value without its quotes and trailing comment. */
  private static String bare(String value, Pattern comments) {
    Matcher quoted = QUOTED.matcher(value);
    if (quoted.matches()) {
      return quoted.group(2);
    }
    Matcher comment = comments.matcher(value);
    return (comment.find() ? value.substring(0, comment.start()) : value)
        .replaceFirst("(?U)(?<!\\s)\\s++$", "");
  }

  private static String unquoted(String value) {
    return value.matches("(?s)([\"']).*\\1") ? value.substring(1, value.length() - 1) : value;
  }

  private static String unescape(String text) {
    return text.contains("\\") ? load("k=" + text).getProperty("k", text) : text;
  }

  /** Returns no properties for text with a malformed Unicode escape. */
  private static Properties load(String text) {
    try {
      Properties properties = new Properties();
      properties.load(new StringReader(text));
      return properties;
    } catch (IOException | IllegalArgumentException e) {
      return new Properties();
    }
  }

  private static void requireShort(String line, int number) {
    if (line.length() > LINE_CHARS_MAX) {
      throw new IllegalArgumentException(
          format("line %d is longer than %d characters: shorten it", number, LINE_CHARS_MAX));
    }
  }
}
