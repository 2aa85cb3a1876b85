package io.vertxraft.runtime.apply;

import io.vertxraft.consensus.RaftCore;
import io.vertxraft.impl.state.ConvertingState;

/**
 * Decides when a state's conversions are rehearsed: once, at the end of the replay. Confined to the
 * node's context.
 */
final class Rehearsal {
  private final RaftCore core;

  /** Null if there are no conversions, and after their rehearsal. */
  private ConvertingState pending;

  /** Creates the rehearsal of one run; {@code conversions} may be null. */
  Rehearsal(RaftCore core, ConvertingState conversions) {
    this.core = core;
    this.pending = conversions;
    core.rehearsalPending(conversions != null);
  }

  /**
   * Returns the conversions once, for the batch that ends the replay; otherwise null. They cannot
   * follow that batch: once it is applied, the leader counts this member for a version switch.
   */
  ConvertingState takeIfDue(long lastIndexOfBatch) {
    ConvertingState due = pending;
    if (due == null || !core.isReplayedAt(lastIndexOfBatch)) {
      return null;
    }
    end();
    return due;
  }

  /**
   * Returns whether the replay has ended without a batch that could carry the rehearsal: with a
   * snapshot, or before a leader confirmed the commit index. An idle group has no further batch.
   */
  boolean isOwed(long appliedIndex) {
    return pending != null && core.isReplayedAt(appliedIndex) && !core.witnesses().isLocal();
  }

  /** Returns the conversions of a rehearsal that is owed; it stays owed until {@link #end}. */
  ConvertingState conversions() {
    return pending;
  }

  void end() {
    pending = null;
    core.rehearsalPending(false);
  }
}
