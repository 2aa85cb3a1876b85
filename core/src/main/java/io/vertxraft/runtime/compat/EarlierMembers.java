package io.vertxraft.runtime.compat;

import io.vertxraft.consensus.MembershipRequest.Verdict;
import io.vertxraft.impl.release.Since;
import io.vertxraft.protocol.Origin;

/** Recognizes members of earlier releases, and answers in their terms. */
public final class EarlierMembers {
  /** The answer of a member that rejects the request whether its forwards are drained. */
  @Since("0.0.5")
  public static final boolean IS_DRAINED = true;

  private EarlierMembers() {}

  /**
   * Returns whether a member that has been heard lacks incarnations, and so membership changes.
   *
   * @param own this member's incarnation; 0 if its storage has none
   */
  @Since("0.0.2")
  public static boolean lacksIncarnation(long own, long theirs) {
    return own != 0 && theirs == 0;
  }

  /**
   * Returns whether a leader or candidate remains of a group without an identity, from which this
   * one was forced to continue.
   *
   * @param epoch the number of this group's forced recoveries
   */
  @Since("0.0.2")
  public static boolean isOfUnnamedPredecessor(Origin sender, Origin own, long epoch) {
    return sender.groupId() == 0 && own.groupId() != 0 && epoch > 0;
  }

  /** Returns the verdict that every release knows; a field of its own marks an ended change. */
  @Since("0.0.3")
  public static Verdict known(Verdict verdict) {
    return verdict == Verdict.ENDED ? Verdict.REFUSED : verdict;
  }
}
