package io.vertxraft.cli.impl.output;

import static io.vertxraft.impl.text.Text.format;
import static java.util.stream.Collectors.joining;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Formats the warnings that nodes advertise, and those of the console that has responded. */
final class Warnings {
  private static final int NODES_NAMED_MAX = 5;

  private Warnings() {}

  /** Returns the nodes that advertise a warning, such as {@code (on n1, n2)}. */
  static String origin(JsonObject warning) {
    JsonArray ids = warning.getJsonArray("nodeIds", new JsonArray());
    String named = ids.stream().limit(NODES_NAMED_MAX).map(PlainText::text).collect(joining(", "));
    return ids.size() > NODES_NAMED_MAX
        ? format("(on %s and %d more)", named, ids.size() - NODES_NAMED_MAX)
        : format("(on %s)", named);
  }

  /**
   * Returns the console's own warnings that are not printed anyway. A server advertises all of its
   * warnings as one text, but an older one, or an application's own console, does not.
   *
   * @param access the console's {@code access} object
   * @param printed objects whose {@code text} is printed
   */
  static List<String> remaining(JsonObject access, List<JsonObject> printed) {
    List<String> texts = printed.stream().map(one -> PlainText.text(one.getValue("text"))).toList();
    return access.getJsonArray("warnings", new JsonArray()).stream()
        .map(PlainText::text)
        .distinct()
        .filter(warning -> texts.stream().noneMatch(text -> text.contains(warning)))
        .toList();
  }
}
