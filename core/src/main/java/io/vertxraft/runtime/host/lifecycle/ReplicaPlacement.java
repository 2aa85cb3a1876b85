package io.vertxraft.runtime.host.lifecycle;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftException.Rejected;
import io.vertxraft.impl.host.Placement;
import io.vertxraft.impl.host.Placement.Condition;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.replica.HostParts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Chooses the nodes of new groups. Confined to the host's context. */
final class ReplicaPlacement {

  /** After this many election timeouts, pings include the groups that were placed. */
  private static final int SETTLED_TIMEOUTS = 3;

  private final HostParts parts;

  /** The number of replicas that each node will have once the recent creations are done. */
  private final Map<String, Integer> expected = new TreeMap<>();

  private long placedAt;

  ReplicaPlacement(HostParts parts) {
    this.parts = parts;
  }

  /**
   * Returns the best nodes that are not drained, ordered by id. A minority may be down or have full
   * disks, if there are no others. At least one of them may lead, if there is such a node.
   *
   * @throws Rejected if there are too few
   */
  List<String> choose(int count) {
    long now = parts.scheduler().nanoTime();
    if (now - placedAt > SETTLED_TIMEOUTS * parts.electionTimeoutNanos()) {
      expected.clear();
    }
    placedAt = now;
    Placement placement = parts.conditions().placement();
    List<String> up = placement.nodes(Condition.AT_LIMIT);
    for (String id : up) {
      PeerHost peer = parts.liveness().peer(id);
      placement.addReplicas(
          id,
          expected.merge(id, peer == null ? parts.replicas().size() : peer.replicas(), Math::max));
    }
    List<String> usable =
        up.size() > count / 2 && up.size() < count ? placement.nodes(Condition.DOWN) : up;
    if (usable.size() < count) {
      String obstacles = placement.obstacles();
      throw new Rejected(
          Rejected.Reason.NODE_UNAVAILABLE,
          format(
              "the group needs %d nodes, but only %s can take a replica%s: add or start nodes, or lower replicaCount",
              count, usable, obstacles.isEmpty() ? "" : " (" + obstacles + ")"),
          null);
    }

    List<String> leaders = usable.stream().filter(placement::mayLead).toList();
    List<String> chosen = new ArrayList<>();
    while (chosen.size() < count) {
      boolean needsLeader =
          chosen.size() == count - 1 && !leaders.isEmpty() && Collections.disjoint(leaders, chosen);
      chosen.add(placement.choose(needsLeader ? leaders : usable, chosen, count));
    }
    if (2 * chosen.stream().filter(parts.liveness()::isDiskFull).count() >= count) {
      throw new Rejected(
          Rejected.Reason.STORAGE_FULL,
          format(
              "the group could not commit, because %s, or add nodes",
              parts.conditions().fullDisks(chosen::contains)),
          null);
    }
    chosen.forEach(id -> expected.merge(id, 1, Integer::sum));
    Collections.sort(chosen);
    return chosen;
  }
}
