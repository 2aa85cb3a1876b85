package io.vertxraft.consensus;

import io.vertxraft.protocol.CommitMark;

/**
 * Durable state of a member in addition to its log, term and vote.
 *
 * @param existingGroup the identity of the group that the node heard of while its log was empty,
 *     {@link BootstrapGuard#UNIDENTIFIED} if that group had none, or 0
 * @param promiseNanos the longest lease promise that the node may have made before this start; 0 if
 *     that was not recorded
 * @param fenced whether the node belongs to a second group, and must take no part in it
 * @param mark the stored commit mark
 */
public record DurableFacts(long existingGroup, long promiseNanos, boolean fenced, CommitMark mark) {
  /** Nothing is recorded. */
  public static final DurableFacts NONE = new DurableFacts(0, 0, false);

  /** Creates the facts of a storage without a commit mark. */
  public DurableFacts(long existingGroup, long promiseNanos, boolean fenced) {
    this(existingGroup, promiseNanos, fenced, CommitMark.NONE);
  }
}
