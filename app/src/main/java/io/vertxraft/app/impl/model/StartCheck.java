package io.vertxraft.app.impl.model;

import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.impl.state.ConvertingState.ConversionFailure;

/**
 * Checks once that a member's classes fit a transactional state: when it has replayed its log, or,
 * if no leader has declared types by then, at the first call. A wrong release that leads later
 * therefore stops no running member, unless the two cannot follow each other. Confined to the state
 * machine's context.
 */
final class StartCheck {
  private volatile boolean isReplayed;
  private volatile boolean isDone;

  /** Stops a member whose classes do not fit, if there is a problem. */
  static void requireFit(String problem) {
    if (problem != null) {
      throw new ConversionFailure(
          "the state does not fit this release, because " + problem + "; the data is unchanged",
          null);
    }
  }

  /** Notes the end of the replay; {@code rows} is null unless the state is transactional. */
  void replayed(ManagedState<?> rows) {
    run(rows);
    isReplayed = true;
  }

  /** Notes that a call has been applied, or a snapshot loaded. */
  void changed(ManagedState<?> rows) {
    if (isReplayed && !isDone) {
      run(rows);
    }
  }

  /** Notes that a leader's declarations have been applied, or loaded with a snapshot. */
  void declared(ManagedState<?> rows) {
    // The replay passes the declarations of all earlier releases.
    if (isReplayed && rows != null) {
      requireFit(rows.types().skippedStep());
    }
  }

  private void run(ManagedState<?> rows) {
    if (rows != null) {
      requireFit(rows.misfit());
      isDone = rows.types().areDeclared();
    }
  }

  boolean isReplayed() {
    return isReplayed;
  }

  /** Returns whether the classes have passed against declared types; any thread may ask. */
  boolean isDone() {
    return isDone;
  }
}
