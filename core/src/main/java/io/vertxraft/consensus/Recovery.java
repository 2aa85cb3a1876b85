package io.vertxraft.consensus;

import io.vertxraft.protocol.HardState;

/**
 * What a member comes up with.
 *
 * @param hardState term and vote
 * @param log the log, all of it durable
 * @param appliedIndex what the state machine holds is applied up to here; the index before the
 *     first entry for a state machine that begins anew
 * @param commitIndex what is known to be committed: what an earlier life applied, or put into a
 *     snapshot; at least {@code appliedIndex}, and at least the index before the log's first
 * @param damaged whether entries that the member may have confirmed are lost
 * @param incarnation of the member's directory; 0 if its storage has none, which then trusts that
 *     no disk is ever emptied or put back
 * @param groupId the identity of the group that the directory belongs to; 0 if it is not known
 * @param idleNanos for how long there certainly was no earlier life of the member
 * @param facts what else the storage has recorded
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
  /** The same without the numbers that tell directories and groups apart. */
  public Recovery(
      HardState hardState, LogView log, long appliedIndex, long commitIndex, boolean damaged) {
    this(hardState, log, appliedIndex, commitIndex, damaged, 0, 0, 0, DurableFacts.NONE);
  }

  /** A whole log and a state machine that begins anew. */
  public static Recovery of(HardState hardState, LogView log) {
    long before = log.firstIndex() - 1;
    return new Recovery(hardState, log, before, before, false);
  }
}
