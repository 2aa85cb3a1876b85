package io.vertxraft.consensus;

import io.vertxraft.protocol.Configuration;

/**
 * The order in which voters campaign after the leader of a term has crashed. All voters detect the
 * crash within milliseconds, and simultaneous campaigns would split the vote, so each derives its
 * position from data that all share. The order differs per group; otherwise one node would win
 * every group that loses its leader at the same time.
 *
 * <p>In a collision, the later one yields. A member waits half a timeout after granting a pre-vote,
 * and a candidate retries early only if it is refused, so a slow disk prolongs an election without
 * restarting it.
 */
record CampaignOrder(String groupId, long term) {
  /** Returns the number of voters ahead of {@code nodeId}, excluding the leader {@code gone}. */
  int before(Configuration configuration, String nodeId, String gone) {
    return (int)
        configuration.members().stream()
            .filter(id -> configuration.isVoter(id) && !id.equals(gone) && !id.equals(nodeId))
            .filter(id -> isBefore(id, nodeId))
            .count();
  }

  /** Returns whether {@code one} campaigns before {@code other}. */
  boolean isBefore(String one, String other) {
    int order = Long.compare(place(one), place(other));
    return order < 0 || (order == 0 && one.compareTo(other) < 0);
  }

  private long place(String nodeId) {
    return mixed(mixed(groupId.hashCode() + term) + nodeId.hashCode());
  }

  /** Applies the SplitMix64 mixing function, which scatters consecutive numbers. */
  private static long mixed(long number) {
    long mixed = number * 0x9E3779B97F4A7C15L;
    mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 31);
  }
}
