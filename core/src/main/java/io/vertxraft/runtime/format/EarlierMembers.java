package io.vertxraft.runtime.format;

import io.vertxraft.protocol.Origin;

/** Recognizes the members of a group that 0.0.1 has bootstrapped without an identity. */
public final class EarlierMembers {

  private EarlierMembers() {}

  /**
   * Returns whether a leader or candidate remains of a group without an identity, from which this
   * one was forced to continue.
   *
   * @param epoch the number of this group's forced recoveries
   */
  public static boolean isOfUnnamedPredecessor(Origin sender, Origin own, long epoch) {
    return sender.groupId() == 0 && own.groupId() != 0 && epoch > 0;
  }
}
