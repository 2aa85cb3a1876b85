package io.vertxraft.impl.quorum;

import io.vertxraft.RaftStatus;

/** Finds the leader that serves requests. A witness leads only to pass on its log. */
public final class ServingLeader {
  private ServingLeader() {}

  /** Returns the leader that a member knows; null if it knows none, or if that is a witness. */
  public static String of(RaftStatus status) {
    String leader = status.getLeaderId();
    boolean isWitness =
        status.getMembers().stream()
            .anyMatch(each -> each.isWitness() && each.getNodeId().equals(leader));
    return isWitness ? null : leader;
  }
}
