package io.vertxraft.app.impl.managed;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Splits and joins the output of {@link JsonText}, leaving the text of each part as it is. */
final class JsonParts {
  private JsonParts() {}

  /** Returns the elements of an array, or the properties of an object with their names. */
  static List<String> elements(String json) {
    List<String> parts = new ArrayList<>();
    int from = 1;
    int depth = 0;
    for (int at = 1; at < json.length(); at++) {
      char next = json.charAt(at);
      if (next == '"') {
        at = endOfString(json, at);
      } else if (next == '{' || next == '[') {
        depth++;
      } else if (depth > 0 && (next == '}' || next == ']')) {
        depth--;
      } else if (depth == 0 && at > from && (next == ',' || at == json.length() - 1)) {
        parts.add(json.substring(from, at));
        from = at + 1;
      }
    }
    return parts;
  }

  private static int endOfString(String json, int quote) {
    int at = quote + 1;
    while (json.charAt(at) != '"') {
      at += json.charAt(at) == '\\' ? 2 : 1;
    }
    return at;
  }

  /** Returns the values of an object whose names are identifiers. */
  static SortedMap<String, String> properties(String json) {
    SortedMap<String, String> values = new TreeMap<>();
    for (String property : elements(json)) {
      int end = endOfString(property, 0);
      values.put(property.substring(1, end), property.substring(end + 2));
    }
    return values;
  }

  /** Reverses {@link #properties}. */
  static String object(SortedMap<String, String> values) {
    StringJoiner json = new StringJoiner(",", "{", "}");
    for (Map.Entry<String, String> each : values.entrySet()) {
      json.add('"' + each.getKey() + "\":" + each.getValue());
    }
    return json.toString();
  }
}
