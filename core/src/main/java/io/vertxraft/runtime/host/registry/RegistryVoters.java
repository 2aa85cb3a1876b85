package io.vertxraft.runtime.host.registry;

import io.vertxraft.Member;
import io.vertxraft.runtime.host.link.Roster;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.replica.HostParts;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Chooses the registry's voters. */
public final class RegistryVoters {
  private static final int VOTERS_MAX = 5;

  /** A voter is replaced after it has been down for this many election timeouts. */
  private static final int ABSENCE_TIMEOUTS = 30;

  private RegistryVoters() {}

  /**
   * Returns an odd number of nodes that are not decommissioned, ordered by id; or none.
   *
   * @param present the voters so far, which stay unless there is a reason
   */
  public static List<Member> choose(HostParts parts, Roster roster, Collection<String> present) {
    List<Member> candidates =
        parts.nodes().all().stream()
            .filter(node -> roster.state(node.getNodeId()) == Roster.State.ACTIVE)
            .filter(
                node ->
                    present.contains(node.getNodeId()) || parts.liveness().isUp(node.getNodeId()))
            .sorted(
                Comparator.comparing((Member node) -> isAbsent(parts, node.getNodeId()))
                    .thenComparing(node -> node.getPriority() == 0)
                    .thenComparing(node -> !present.contains(node.getNodeId()))
                    .thenComparing(node -> !parts.liveness().isUp(node.getNodeId()))
                    .thenComparing(node -> parts.liveness().isDraining(node.getNodeId())))
            .toList();
    int count = Math.min(VOTERS_MAX, Math.max(0, candidates.size() - 1) | 1);
    return candidates.stream()
        .limit(count)
        .sorted(Comparator.comparing(Member::getNodeId))
        .toList();
  }

  private static boolean isAbsent(HostParts parts, String nodeId) {
    PeerHost peer = parts.liveness().peer(nodeId);
    return peer != null
        && !peer.isUp()
        && parts.scheduler().nanoTime() - peer.since()
            >= ABSENCE_TIMEOUTS * parts.electionTimeoutNanos();
  }
}
