package io.vertxraft.runtime.host.reconciliation;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.Member;
import io.vertxraft.RegistryStatus;
import io.vertxraft.consensus.NodeLiveness;
import io.vertxraft.runtime.host.listing.Gaps;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.replica.HostParts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Decides which repairs are due after {@code replaceAfterMs}, and when they pause. Timers decide
 * only when a repair begins, so a wrong guess costs a copy, not data. Confined to the host's
 * context.
 */
final class Repairs {
  private final HostParts parts;
  private final Gaps gaps;
  private final Predicate<String> isListed;
  private final long delayNanos;

  /** When each node was last down as a part of a larger outage. */
  private final Map<String, Long> inOutageAt = new TreeMap<>();

  /** When this host last knew of no group that lacks a replica. */
  private long completeAt;

  /** Takes whether a group may have a node as a member. */
  Repairs(HostParts parts, Gaps gaps, Predicate<String> isListed) {
    this.parts = parts;
    this.gaps = gaps;
    this.isListed = isListed;
    this.delayNanos = TimeUnit.MILLISECONDS.toNanos(parts.options().getReplaceAfterMs());
    this.completeAt = parts.scheduler().nanoTime();
  }

  /** Runs once per election timeout. */
  void tick(long now) {
    if (delayNanos == 0) {
      return;
    }
    inOutageAt.keySet().removeIf(id -> !isDown(id));
    for (PeerHost peer : parts.liveness().peers()) {
      if (isDown(peer.nodeId()) && outage(peer.nodeId()) != null) {
        inOutageAt.put(peer.nodeId(), now);
      }
    }
    if (gaps.current().stream().noneMatch(gap -> gap.kind() == RegistryStatus.Kind.FEW_REPLICAS)) {
      completeAt = now;
    }
  }

  /** Returns the nodes to replace, and {@link Operation#ALL} if replicas are to be added. */
  List<String> due() {
    List<String> due = new ArrayList<>();
    parts.liveness().peers().stream().map(PeerHost::nodeId).filter(this::isDue).forEach(due::add);
    if (hasWaited(completeAt) && parts.roster().intent().isReconciled()) {
      due.add(Operation.ALL);
    }
    return due;
  }

  private boolean hasWaited(long since) {
    return delayNanos > 0 && parts.scheduler().nanoTime() - since >= delayNanos;
  }

  private boolean isDown(String nodeId) {
    PeerHost peer = parts.liveness().peer(nodeId);
    return peer != null && peer.state() == NodeLiveness.State.DOWN;
  }

  /** A node that is being decommissioned counts as draining, and has an operation of its own. */
  private boolean isDue(String nodeId) {
    return isDown(nodeId)
        && hasWaited(parts.liveness().peer(nodeId).since())
        && !parts.liveness().isDraining(nodeId)
        && !parts.roster().intent().drained().contains(nodeId);
  }

  /** Describes the larger outage that a node is a part of, or returns null. */
  private String outage(String nodeId) {
    List<String> nodes =
        parts.nodes().all().stream()
            .map(Member::getNodeId)
            .filter(id -> !parts.roster().excludes(id) && isListed.test(id))
            .toList();
    long down = nodes.stream().filter(this::isDown).count();
    if (2 * down >= nodes.size()) {
      return format("%d of %d nodes are down", down, nodes.size());
    }
    String zone = parts.nodes().zone(nodeId);
    List<String> ofZone =
        nodes.stream().filter(id -> zone != null && zone.equals(parts.nodes().zone(id))).toList();
    return ofZone.size() > 1 && ofZone.stream().allMatch(this::isDown)
        ? format("the whole zone %s is down", zone)
        : null;
  }

  /** Returns why no replica of a node may be replaced now, or null. */
  String hold(String nodeId) {
    if (!isDue(nodeId)) {
      return "the repair is ending";
    }
    if (!parts.roster().intent().isRecorded()) {
      return format(
          "the registry does not record drains yet: start or decommission %s, and then run 'raftctl finalize-upgrade'",
          nodeId);
    }
    String outage = outage(nodeId);
    if (outage != null) {
      return outage + ", so nothing is repaired: start the nodes, or decommission the lost ones";
    }
    return inOutageAt.containsKey(nodeId) && !hasWaited(inOutageAt.get(nodeId))
        ? "a larger outage has just ended, so the node gets replaceAfterMs again"
        : null;
  }
}
