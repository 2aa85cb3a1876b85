package io.vertxraft.consensus;

import io.vertxraft.protocol.HardState;

/**
 * The state that a member recovers from storage at startup.
 *
 * @param hardState term and vote
 * @param log the log, all of it durable
 * @param appliedIndex the last index that the state machine contains; the index before the first
 *     entry for an empty state machine
 * @param commitIndex the last index known to be committed, because it was applied or included in a
 *     snapshot before the restart; at least {@code appliedIndex}, and at least the index before the
 *     log's first
 * @param damaged whether entries that the member may have acknowledged are lost
 * @param incarnation identifies the member's directory; 0 if the storage has none, in which case no
 *     disk may ever be emptied or restored
 * @param groupId the identity of the group that the directory belongs to; 0 if it is not known
 * @param idleNanos how long the member's previous instance is certain to have been stopped
 * @param facts other durable state
 */
public record Recovery(
    HardState hardState,
    LogView log,
    long appliedIndex,
    long commitIndex,
    boolean damaged,
    long incarnation,
    long groupId,
    long idleNanos,
    DurableFacts facts) {
  /** Creates a state without incarnation or group identity. */
  public Recovery(
      HardState hardState, LogView log, long appliedIndex, long commitIndex, boolean damaged) {
    this(hardState, log, appliedIndex, commitIndex, damaged, 0, 0, 0, DurableFacts.NONE);
  }

  /** Returns the state for an intact log and an empty state machine. */
  public static Recovery of(HardState hardState, LogView log) {
    long before = log.firstIndex() - 1;
    return new Recovery(hardState, log, before, before, false);
  }
}
