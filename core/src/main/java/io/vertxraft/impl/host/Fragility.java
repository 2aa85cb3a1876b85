package io.vertxraft.impl.host;

import io.vertxraft.GroupInfo;
import java.util.List;

/** Finds the groups whose voters are so placed that one failed node or zone ends their quorum. */
public final class Fragility {
  /** The fewest voters that tolerate a failure. A smaller cluster has no better placement. */
  private static final int TOLERANT_MIN = 3;

  private Fragility() {}

  /** Returns the weak point of a group, such as {@code has a single copy}, or null. */
  public static String of(GroupInfo group, Placement placement) {
    List<String> voters = group.quorum().nextVoters();
    if (voters.isEmpty() || placement.nodes(Placement.Condition.DRAINED).size() < TOLERANT_MIN) {
      return null;
    }
    if (voters.size() < TOLERANT_MIN) {
      return voters.size() == 1 ? "has a single copy" : "has only two voters";
    }
    return placement.dependsOnZone(voters) ? "depends on one zone" : null;
  }
}
