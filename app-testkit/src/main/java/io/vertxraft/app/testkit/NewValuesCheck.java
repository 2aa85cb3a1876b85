package io.vertxraft.app.testkit;

import static io.vertxraft.app.testkit.ModelRelease.STATE;
import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.evolution.UnreadableValues;
import io.vertxraft.app.impl.schema.Schema;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Checks that the recorded release can read every row of the next one, which may have further
 * constants and subtypes, and wider numbers.
 *
 * @param before the kinds of the recorded state by path
 * @param script the recorded calls, with the next release
 */
record NewValuesCheck(Map<String, String> before, Replay.Script script) {
  private static final String REMEDY = "store it only in the release after this one";

  /**
   * Reports each problem with its name.
   *
   * @param possible receives each kind of value that the next release can store
   * @param stored receives those that a recorded call stores
   */
  void run(BiConsumer<String, String> possible, BiConsumer<String, String> stored) {
    List<String> paths =
        script.model().schema().kinds().keySet().stream().filter(this::isNew).toList();
    if (paths.isEmpty()) {
      return;
    }
    List<Replay.Result> results = Replay.of(script).results();
    for (String path : paths) {
      possible.accept(
          STATE + path,
          format(
              "the recorded release cannot read a row with %s: %s, and accept this problem if no"
                  + " handler of this one stores it",
              describe(path), REMEDY));
    }
    for (Replay.Result result : results) {
      for (String path : UnreadableValues.in(result.access(), before)) {
        if (paths.contains(path)) {
          stored.accept(
              "values of " + STATE + path,
              format(
                  "%s stores %s, which the recorded release cannot read: %s",
                  result.call(), describe(path), REMEDY));
        }
      }
    }
  }

  private boolean isNew(String path) {
    Map<String, String> after = script.model().schema().kinds();
    String recorded = before.get(path);
    return recorded != null
        ? !recorded.equals(after.get(path)) && Schema.holds(after.get(path), recorded)
        : path.matches(".*[(=][^.\\[]+") && UpgradeCheck.isOutermost(path, after, before);
  }

  private String describe(String path) {
    return before.containsKey(path)
        ? format("a number in %s that exceeds the type %s", path, before.get(path))
        : path;
  }
}
