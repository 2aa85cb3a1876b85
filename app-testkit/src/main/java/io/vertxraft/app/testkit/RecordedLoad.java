package io.vertxraft.app.testkit;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.vertxraft.SnapshotReader;
import io.vertxraft.app.impl.json.Description;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads a new snapshot by the rules of a recorded release, of whose classes only the description is
 * left.
 *
 * <p>A description does not say which class recurs, or where a value on a later line belongs. A
 * value therefore has a list of possible paths, and is a problem only if it is one at all of them.
 * Properties that the new classes lack, such as placeholders, are skipped.
 */
final class RecordedLoad {
  private static final String STATE_FILE = "raft-app-state.json";
  private static final Map<String, Integer> BITS =
      Map.of("byte", Byte.SIZE, "short", Short.SIZE, "int", Integer.SIZE, "long", Long.SIZE);
  private static final JsonFactory PARSERS =
      JsonFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(Integer.MAX_VALUE)
                  .maxStringLength(Integer.MAX_VALUE)
                  .maxNameLength(Integer.MAX_VALUE)
                  .maxNumberLength(Integer.MAX_VALUE)
                  .build())
          .build();

  private final Map<String, String> before;
  private final Map<String, String> after;
  private final Description newer;
  private final Map<String, String> problems = new LinkedHashMap<>();

  /** The possible paths of each object and array that is open. */
  private final Deque<List<String>> open = new ArrayDeque<>();

  /**
   * Takes the kinds of both states by their JSON paths.
   *
   * @param newer the description in the snapshot; null unless it has a higher version
   */
  RecordedLoad(Map<String, String> before, Map<String, String> after, Description newer) {
    this.before = before;
    this.after = after;
    this.newer = newer;
  }

  /** Returns why the load would fail, by path. */
  Map<String, String> problems(Map<String, String> recorded, SnapshotReader snapshot) {
    String removed =
        newer == null
            ? null
            : new Description(new TreeMap<>(recorded), new TreeMap<>(), Map.of()).removedIn(newer);
    if (removed != null) {
      problems.put(removed, "it has no " + removed);
    }
    try (JsonParser json = PARSERS.createParser(snapshot.read(STATE_FILE).result().toString())) {
      for (List<String> root = List.of("");
          json.nextToken() != null;
          root = List.copyOf(after.keySet())) {
        value(json, root);
        while (!open.isEmpty()) {
          next(json);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return problems;
  }

  private void next(JsonParser json) throws IOException {
    JsonToken token = json.nextToken();
    if (token.isStructEnd()) {
      open.pop();
    } else if (token == JsonToken.FIELD_NAME) {
      String name = json.currentName();
      json.nextToken();
      property(json, name);
    } else if (!step("[*]").isEmpty()) {
      value(json, step("[*]"));
    } else if (!selectsSubtype(json)) {
      // A subtype that is written as an array of its name and its value.
      value(json, open.element().stream().filter(path -> path.endsWith(")")).toList());
    }
  }

  private void property(JsonParser json, String name) throws IOException {
    List<String> paths = step("." + name);
    if (paths.isEmpty() && !step("[key]").isEmpty()) {
      requireKnown(step("[key]=" + name));
      value(
          json, name.startsWith("@") && json.currentToken().isNumeric() ? List.of() : step("[*]"));
    } else if (paths.isEmpty()) {
      if (!selectsSubtype(json)) {
        value(json, requireKnown(step("(" + name + ")")));
      }
    } else if (open.element().stream().anyMatch(owner -> reads(owner, name))) {
      value(json, paths);
    } else if (newer == null) {
      problems.putIfAbsent(paths.get(0), "it has the unknown property " + paths.get(0));
      json.skipChildren();
    } else if (!newer.isInitial(name, json)) {
      problems.putIfAbsent(
          paths.get(0),
          format(
              "the new property %s has a value that is not known as its initial one",
              paths.get(0)));
    }
  }

  /** Returns whether the recorded class has a property, or has a form that is not described. */
  private boolean reads(String owner, String name) {
    return after.containsKey(owner + "." + name)
        && (before.containsKey(owner + "." + name) || !"object".equals(before.get(owner)));
  }

  /** Narrows the open value to a subtype if the current token names one. */
  private boolean selectsSubtype(JsonParser json) throws IOException {
    List<String> subtypes =
        json.currentToken() == JsonToken.VALUE_STRING
            ? step("(" + json.getText() + ")")
            : List.of();
    if (!subtypes.isEmpty()) {
      open.pop();
      open.push(expanded(requireKnown(subtypes)));
    }
    return !subtypes.isEmpty();
  }

  private void value(JsonParser json, List<String> paths) throws IOException {
    if (json.currentToken().isStructStart()) {
      open.push(expanded(paths));
    } else if (json.currentToken() != JsonToken.VALUE_NULL && !paths.isEmpty()) {
      requireKnown(extend(paths, "=" + json.getText()));
      int bits =
          json.currentToken() == JsonToken.VALUE_NUMBER_INT
              ? json.getBigIntegerValue().bitLength()
              : 0;
      if (paths.stream()
          .map(path -> BITS.get(before.getOrDefault(path, "")))
          .allMatch(size -> size != null && bits >= size)) {
        problems.putIfAbsent(
            paths.get(0),
            format(
                "%s is %s, which is no %s",
                paths.get(0), json.getText(), before.get(paths.get(0))));
      }
    }
  }

  /** Reports a constant or subtype of which the recorded release has only others. */
  private List<String> requireKnown(List<String> paths) {
    if (!paths.isEmpty() && paths.stream().allMatch(this::isUnknown)) {
      problems.putIfAbsent(paths.get(0), "it has the unknown value " + paths.get(0));
    }
    return paths;
  }

  private boolean isUnknown(String path) {
    String siblings = path.substring(0, Math.max(path.indexOf('='), path.lastIndexOf('(')) + 1);
    return !before.containsKey(path)
        && before.keySet().stream().anyMatch(each -> each.startsWith(siblings));
  }

  /** Replaces each path that recurs by those that contain it. */
  private List<String> expanded(List<String> paths) {
    return paths.stream()
        .flatMap(
            path ->
                "recursive".equals(after.get(path))
                    ? after.keySet().stream().filter(outer -> contains(outer, path))
                    : Stream.of(path))
        .distinct()
        .toList();
  }

  private static boolean contains(String outer, String path) {
    return path.length() > outer.length()
        && path.startsWith(outer)
        && ".[(".indexOf(path.charAt(outer.length())) >= 0;
  }

  private List<String> step(String step) {
    return extend(open.element(), step);
  }

  private List<String> extend(List<String> paths, String step) {
    return paths.stream().map(path -> path + step).filter(after::containsKey).toList();
  }
}
