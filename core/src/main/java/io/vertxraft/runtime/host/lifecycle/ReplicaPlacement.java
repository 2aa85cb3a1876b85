package io.vertxraft.runtime.host.lifecycle;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.Member;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.replica.HostParts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Chooses the nodes of new groups. Confined to the host's context. */
final class ReplicaPlacement {
  private static final int DEFAULT_COUNT = 3;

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
   * Returns the nodes with the fewest replicas that are up and not drained, ordered by id. At least
   * one of them may lead, if there is such a node.
   *
   * @param replicaCount see {@link GroupOptions#getReplicaCount()}
   * @param mayBeDown whether a minority may be down, if too few nodes are up
   * @throws Rejected if there are too few
   */
  List<String> choose(int replicaCount, boolean mayBeDown) {
    long now = parts.scheduler().nanoTime();
    if (now - placedAt > SETTLED_TIMEOUTS * parts.electionTimeoutNanos()) {
      expected.clear();
    }
    placedAt = now;
    List<String> usable = new ArrayList<>();
    List<String> obstacles = new ArrayList<>();
    for (Member node : parts.nodes().all()) {
      String id = node.getNodeId();
      if (!parts.liveness().isUp(id) || parts.liveness().isDraining(id)) {
        obstacles.add(id + (parts.liveness().isUp(id) ? " is drained" : " is down"));
      } else {
        usable.add(id);
        PeerHost peer = parts.liveness().peer(id);
        expected.merge(id, peer == null ? parts.replicas().size() : peer.replicas(), Math::max);
      }
    }
    int count =
        replicaCount > 0 ? replicaCount : Math.min(DEFAULT_COUNT, parts.nodes().all().size());
    usable.sort(Comparator.comparing(expected::get));
    if (mayBeDown && usable.size() > count / 2 && usable.size() < count) {
      parts.liveness().peers().stream()
          .map(PeerHost::nodeId)
          .filter(id -> !parts.liveness().isUp(id) && !parts.liveness().isDraining(id))
          .forEach(usable::add);
    }
    if (usable.size() < count) {
      throw new Rejected(
          Rejected.Reason.NODE_UNAVAILABLE,
          format(
              "the group needs %d nodes, but only %s can take a replica%s: add or start nodes, or lower replicaCount",
              count, usable, obstacles.isEmpty() ? "" : " (" + String.join(", ", obstacles) + ")"),
          null);
    }

    List<String> chosen = new ArrayList<>(usable.subList(0, count));
    if (chosen.stream().noneMatch(this::mayLead)) {
      usable.stream().filter(this::mayLead).findFirst().ifPresent(id -> chosen.set(count - 1, id));
    }
    chosen.forEach(id -> expected.merge(id, 1, Integer::sum));
    Collections.sort(chosen);
    return chosen;
  }

  private boolean mayLead(String nodeId) {
    return parts.nodes().get(nodeId).getPriority() > 0;
  }
}
