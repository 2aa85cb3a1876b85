package io.vertxraft.runtime.host.registry;

import io.vertxraft.Member;
import io.vertxraft.impl.host.Placement;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.replica.HostParts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Chooses the registry's voters. */
public final class RegistryVoters {
  private static final int VOTERS_MAX = 5;

  /** The fewest voters that tolerate a failure. */
  private static final int VOTERS_MIN = 3;

  /** A voter is replaced after it has been down for this many election timeouts. */
  private static final int ABSENCE_TIMEOUTS = 30;

  private RegistryVoters() {}

  /**
   * Returns an odd number of nodes that are not decommissioned, ordered by id; or none.
   *
   * @param present the voters so far, which stay unless there is a reason
   */
  public static List<Member> choose(HostParts parts, Roster roster, Collection<String> present) {
    List<String> active =
        parts.nodes().all().stream()
            .map(Member::getNodeId)
            .filter(id -> roster.state(id) == Roster.State.ACTIVE)
            .filter(id -> present.contains(id) || parts.liveness().isUp(id))
            .toList();
    // A node with a full disk could not install the snapshot that it needs to join.
    List<String> able =
        active.stream()
            .filter(id -> present.contains(id) || !parts.liveness().isDiskFull(id))
            .toList();
    List<String> candidates = able.size() < VOTERS_MIN ? active : able;
    if (candidates.isEmpty()) {
      return List.of();
    }
    Placement placement = parts.conditions().placement();
    List<String> voters =
        choose(
            parts,
            placement,
            candidates,
            present,
            Math.min(VOTERS_MAX, (candidates.size() - 1) | 1));
    if (voters.size() > VOTERS_MIN && placement.dependsOnZone(voters)) {
      List<String> fewer = choose(parts, placement, candidates, present, VOTERS_MIN);
      voters = placement.dependsOnZone(fewer) ? voters : fewer;
    }
    return voters.stream().sorted().map(parts.nodes()::get).toList();
  }

  private static List<String> choose(
      HostParts parts,
      Placement placement,
      List<String> candidates,
      Collection<String> present,
      int count) {
    Comparator<String> need =
        Comparator.comparing((String id) -> isAbsent(parts, id))
            .thenComparing(id -> !present.contains(id) && parts.liveness().isDiskFull(id));
    Comparator<String> mayLead =
        Comparator.comparing(id -> parts.nodes().get(id).getPriority() == 0);
    Comparator<String> preference =
        mayLead
            .thenComparing(id -> !present.contains(id))
            .thenComparing(id -> !parts.liveness().isUp(id))
            .thenComparing(placement::condition)
            .thenComparing(placement.byLoad());
    List<String> voters = new ArrayList<>();
    while (voters.size() < count) {
      voters.add(placement.choose(candidates, voters, count, need, preference));
    }
    return voters;
  }

  private static boolean isAbsent(HostParts parts, String nodeId) {
    PeerHost peer = parts.liveness().peer(nodeId);
    return peer != null
        && !peer.isUp()
        && parts.scheduler().nanoTime() - peer.since()
            >= ABSENCE_TIMEOUTS * parts.electionTimeoutNanos();
  }
}
