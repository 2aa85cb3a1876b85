package io.vertxraft.consensus;

import io.vertxraft.protocol.Configuration;

/**
 * In which order the voters campaign when the leader of a term is gone. All of them notice it
 * within a few milliseconds, and if two asked at the same time, they would split the votes. So each
 * knows its place from what all know alike. It is another one in each group, or one member would
 * take over all groups that lose their leader together.
 */
record CampaignOrder(String groupId, long term) {
  /** How many others come before a member when the leader {@code gone} is gone. */
  int before(Configuration configuration, String nodeId, String gone) {
    return (int)
        configuration.members().stream()
            .filter(id -> configuration.isVoter(id) && !id.equals(gone) && !id.equals(nodeId))
            .filter(id -> isBefore(id, nodeId))
            .count();
  }

  /** Whether one member comes before another. */
  boolean isBefore(String one, String other) {
    int order = Long.compare(place(one), place(other));
    return order < 0 || (order == 0 && one.compareTo(other) < 0);
  }

  private long place(String nodeId) {
    return mixed(mixed(groupId.hashCode() + term) + nodeId.hashCode());
  }

  /** Spreads numbers that differ by one, as SplitMix64 does. */
  private static long mixed(long number) {
    long mixed = number * 0x9E3779B97F4A7C15L;
    mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 31);
  }
}
