package io.vertxraft.app.impl.managed;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonObject;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.StateIndex;

/** The refusals of indexes. They do not quote the value, which may be private. */
public final class Duplicates {
  private static final String PROPERTY = "uniqueIndex";

  private Duplicates() {}

  static CommandRefusedException ofPut(IndexDefinition index) {
    return of(
        index,
        format(
            "another row of %s has this value of the unique index %s", index.map(), index.name()));
  }

  static CommandRefusedException ofFind(IndexDefinition index) {
    return of(
        index,
        format(
            "several rows of %s have this value of the index %s: list them with withPrefix",
            index.map(), index.name()));
  }

  private static CommandRefusedException of(IndexDefinition index, String message) {
    return new CommandRefusedException(
        StateIndex.DUPLICATE, message, JsonObject.of(PROPERTY, index.name()).toBuffer());
  }

  /**
   * Returns whether a refusal is one of these. An application may use the same kind for its own.
   */
  public static boolean contains(CommandRefusedException refusal) {
    return refusal.kind().equals(StateIndex.DUPLICATE)
        && refusal.detail().toString(UTF_8).startsWith("{\"" + PROPERTY + "\":");
  }
}
