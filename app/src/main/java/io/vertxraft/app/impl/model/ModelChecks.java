package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.evolution.StoredTypes;
import io.vertxraft.app.impl.model.Registered.Kind;

/**
 * Checks the whole definition of a model before its first use. Each method throws {@link
 * IllegalArgumentException}.
 */
final class ModelChecks {
  private ModelChecks() {}

  /**
   * Any write can be scheduled. A handler that every member runs must get the same result in a
   * replay, so it cannot refuse one that would lose a value.
   */
  static void requireWholeWrites(Model<?> model) {
    for (Registered<?> each : model.all()) {
      String lost = each.kind() == Kind.WRITE ? each.encoding().losses().text() : null;
      if (lost != null) {
        throw new IllegalArgumentException(
            format("%s would lose data in its JSON when a handler schedules it: %s", each, lost));
      }
    }
  }

  static void requireComplete(Model<?> model) {
    if (!model.hasRows() && model.save() == null) {
      throw new IllegalArgumentException(
          "the model has no snapshots, so its log would grow without bound: call snapshots(save,"
              + " load), or create it with RaftModel.transactional");
    }
    for (Registered<?> write : model.all()) {
      if (write.since() > model.version()) {
        throw new IllegalArgumentException(
            format(
                "%s needs version %d, but the model has version %d: call version(%2$d)",
                write, write.since(), model.version()));
      }
    }
    if (model.conversion() != null) {
      requireSuccessor(model, model.conversion().earlier(), model.conversion().version());
    }
  }

  /** A write that the earlier model has accepted or scheduled may be applied after the switch. */
  private static void requireSuccessor(Model<?> model, Model<?> earlier, int switchVersion) {
    if (model.version() < switchVersion) {
      throw new IllegalArgumentException(
          format(
              "the state is converted at version %d, but the model has version %d: call version(%1$d)",
              switchVersion, model.version()));
    }
    if (!model.hasSessionEnd() && earlier.hasSessionEnd()) {
      throw new IllegalArgumentException(
          "the earlier model releases what a session holds when it ends: call onSessionEnd on this"
              + " model too, with an empty handler if it needs none");
    }
    String misfit =
        model.isTransactional()
            ? new StoredTypes(model.schema(), earlier.schema().kinds()).misfit(container -> true)
            : null;
    if (misfit != null) {
      throw new IllegalArgumentException("this model cannot take over the rows, because " + misfit);
    }
    for (Registered<?> each : earlier.all()) {
      if (each.kind() == Kind.WRITE && !model.has(Kind.WRITE, each.tag())) {
        throw new IllegalArgumentException(
            format(
                "the earlier model has %s, which the log or a timer may hold at the switch: register"
                    + " it in this model too",
                each));
      }
    }
  }
}
