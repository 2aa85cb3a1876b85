package io.vertxraft.scenarios.hosts;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.tools.verification.host.HostTraffic;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Collects the names and types of the fields in the JSON messages between hosts. */
final class CallShapes {
  /** The field that stands for the additions of a later release. */
  static final String LATER = "fieldOfALaterRelease";

  private static final byte CALL = 2;

  /** The objects whose keys are data. */
  private static final Set<String> MAPS =
      Set.of("groups", "refused", "overrides", "wakeUps", "attributes");

  /** The fields whose values are part of the format. */
  private static final Set<String> CONSTANTS = Set.of("kind", "stage", "type");

  private final Map<String, Set<String>> fields = new TreeMap<>();
  private final Map<List<Object>, String> kinds = new HashMap<>();

  /** Returns the JSON of a request or reply between hosts, or null for any other message. */
  static JsonObject decode(HostTraffic.Sent sent) {
    byte[] frame = sent.payload();
    return frame == null || frame[0] != CALL
        ? null
        : new JsonObject(Buffer.buffer(frame).slice(1, frame.length));
  }

  static byte[] encode(JsonObject message) {
    return Buffer.buffer().appendByte(CALL).appendBuffer(message.toBuffer()).getBytes();
  }

  /** Adds an unknown field to every object and every row within a value. */
  static void extend(String name, Object value) {
    if (value instanceof JsonObject object && !MAPS.contains(name)) {
      object.fieldNames().forEach(key -> extend(key, object.getValue(key)));
      object.put(LATER, JsonObject.of("values", JsonArray.of(1)));
    } else if (value instanceof JsonArray array) {
      for (Object element : array) {
        if (element instanceof JsonArray row) {
          row.add(LATER);
        } else {
          extend("", element);
        }
      }
    }
  }

  /**
   * Removes the fields of a recorded kind that are not recorded, and returns whether it had any.
   */
  boolean removeUnrecorded(HostTraffic.Sent sent, JsonObject message, Set<String> recorded) {
    String section = section(sent, message);
    String before = message.encode();
    if (recorded.contains(section)) {
      prune(section + " body", "body", message.getValue("body"), recorded);
      prune(section + " error", "error", message.getValue("error"), recorded);
    }
    return !message.encode().equals(before);
  }

  private static void prune(String path, String name, Object value, Set<String> recorded) {
    if (value instanceof JsonObject object && !MAPS.contains(name)) {
      for (String key : List.copyOf(object.fieldNames())) {
        if (object.getValue(key) != null && !isRecorded(path + "." + key, recorded)) {
          object.remove(key);
        }
        prune(path + "." + key, key, object.getValue(key), recorded);
      }
    } else if (value instanceof JsonArray array) {
      for (Object element : array) {
        while (element instanceof JsonArray row
            && !row.isEmpty()
            && !isRecorded(path + "[][" + (row.size() - 1) + "]", recorded)) {
          row.remove(row.size() - 1);
        }
        prune(path + "[]", "", element, recorded);
      }
    }
  }

  private static boolean isRecorded(String path, Set<String> recorded) {
    return recorded.stream()
        .anyMatch(line -> line.startsWith(path) && !Character.isLetter(line.charAt(path.length())));
  }

  private String section(HostTraffic.Sent sent, JsonObject message) {
    String kind = message.getString("kind");
    Long id = message.getLong("id");
    if (kind == null) {
      String asked = kinds.get(Arrays.asList(sent.to(), id));
      return message.containsKey("error") ? "failure of any request" : asked + " reply";
    }
    kinds.put(Arrays.asList(sent.from(), id), kind);
    return kind + " request";
  }

  void add(HostTraffic.Sent sent, JsonObject message) {
    String section = section(sent, message);
    Set<String> lines = fields.computeIfAbsent(section, key -> new TreeSet<>());
    for (String key : message.fieldNames()) {
      if (!key.equals("kind") && !key.equals("id")) {
        describe(key, key, message.getValue(key), lines);
      }
    }
  }

  private static void describe(String path, String name, Object value, Set<String> lines) {
    if (value instanceof JsonObject object) {
      for (String key : object.fieldNames()) {
        Object field = object.getValue(key);
        describe(path + "." + (MAPS.contains(name) ? "*" : key), key, field, lines);
      }
    } else if (value instanceof JsonArray array) {
      for (Object element : array) {
        if (element instanceof JsonArray row) {
          for (int i = 0; i < row.size(); i++) {
            describe(path + "[][" + i + "]", "", row.getValue(i), lines);
          }
        } else {
          describe(path + "[]", "", element, lines);
        }
      }
    } else if (value instanceof String text) {
      lines.add(path + (CONSTANTS.contains(name) ? " = " + text : ": string"));
    } else if (value != null) {
      lines.add(path + (value instanceof Number ? ": number" : ": boolean"));
    }
  }

  /** Returns the kinds of the requests. */
  Set<String> kinds() {
    Set<String> seen = new TreeSet<>();
    fields.keySet().forEach(section -> seen.add(section.split(" ", -1)[0]));
    return seen;
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    fields.forEach(
        (section, lines) -> {
          text.append(section).append('\n');
          lines.forEach(line -> text.append("  ").append(line).append('\n'));
        });
    return text.toString();
  }
}
