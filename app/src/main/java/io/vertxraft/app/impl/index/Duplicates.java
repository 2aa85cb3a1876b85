package io.vertxraft.app.impl.index;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonObject;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.StateIndex;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The refusals of indexes. They do not quote the value, which may be private. */
public final class Duplicates {
  private static final String PROPERTY = "uniqueIndex";

  /** The name is that of a field, which needs no escape. */
  private static final Pattern DETAIL = Pattern.compile("\\{\"" + PROPERTY + "\":\"([^\"]+)\"}");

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
   * Returns the index that has caused a failure, or null. An application may use the same kind for
   * its own refusals.
   */
  public static String indexOf(Throwable failure) {
    if (failure instanceof CompletionException || failure instanceof ExecutionException) {
      return indexOf(failure.getCause());
    } else if (failure instanceof CommandRefusedException refusal
        && refusal.kind().equals(StateIndex.DUPLICATE)) {
      Matcher detail = DETAIL.matcher(refusal.detail().toString(UTF_8));
      return detail.matches() ? detail.group(1) : null;
    }
    return null;
  }
}
