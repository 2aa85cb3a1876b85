package io.vertxraft.runtime.host.balancing;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.DrainReport;
import io.vertxraft.DrainReport.Kind;
import io.vertxraft.DrainReport.Step;
import io.vertxraft.Member;
import io.vertxraft.consensus.NodeLiveness;
import io.vertxraft.logging.Logs;
import io.vertxraft.runtime.host.listing.GroupCensus;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.registry.Registry;
import io.vertxraft.runtime.host.replica.HostParts;
import java.lang.System.Logger;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Rebuilds the replicas of nodes that have been down for {@code replaceAfterMs}. Only the
 * registry's leader does so, and it stores nothing: its successor plans from the groups as they
 * are. Confined to the host's context.
 *
 * <p>Invariant: a repair makes only ordinary moves, each by the group's own quorum. It keeps the
 * number of voters, makes no group more dependent on a zone, and moves nothing off a node that is
 * recorded as drained. Timers decide only when it begins, so a wrong guess costs a copy, not data.
 */
final class Repairs {
  private static final Logger LOG = Logs.of(Repairs.class);

  private final HostParts parts;
  private final Registry registry;
  private final GroupCensus census;
  private final Function<Step, Future<Void>> move;
  private final long delayNanos;
  private final Map<String, Relocation> movers = new TreeMap<>();

  /** When each node was last down as a part of a larger outage. */
  private final Map<String, Long> inOutageAt = new TreeMap<>();

  Repairs(
      HostParts parts, Registry registry, GroupCensus census, Function<Step, Future<Void>> move) {
    this.parts = parts;
    this.registry = registry;
    this.census = census;
    this.move = move;
    this.delayNanos = TimeUnit.MILLISECONDS.toNanos(parts.options().getReplaceAfterMs());
  }

  /** Runs once per election timeout. */
  void tick(long now) {
    if (delayNanos == 0) {
      return;
    }
    inOutageAt.keySet().removeIf(id -> !isDown(id));
    List.copyOf(movers.keySet()).stream()
        .filter(id -> !isDue(id, now))
        .forEach(id -> movers.remove(id).stop());
    for (PeerHost peer : parts.liveness().peers()) {
      String id = peer.nodeId();
      if (isDown(id) && outage(id) != null) {
        inOutageAt.put(id, now);
      }
      if (!movers.containsKey(id) && isDue(id, now)) {
        begin(id);
      }
    }
  }

  private void begin(String nodeId) {
    LOG.log(
        Logger.Level.INFO,
        () ->
            format(
                "host '%s': %s has been down for replaceAfterMs = %d, and is due for a repair",
                parts.nodeId(), nodeId, parts.options().getReplaceAfterMs()));
    Relocation mover = new Relocation(parts, census, move, Kind.REPAIR, nodeId, new Limits(nodeId));
    movers.put(nodeId, mover);
    Future<Void> unused = mover.start();
  }

  private boolean isDown(String nodeId) {
    PeerHost peer = parts.liveness().peer(nodeId);
    return peer != null && peer.state() == NodeLiveness.State.DOWN;
  }

  /** A node that is being decommissioned counts as draining, and has a mover of its own. */
  private boolean isDue(String nodeId, long now) {
    return registry.leads()
        && isDown(nodeId)
        && now - parts.liveness().peer(nodeId).since() >= delayNanos
        && !parts.liveness().isDraining(nodeId)
        && !parts.roster().intent().drained().contains(nodeId);
  }

  /** Describes the larger outage that a node is a part of, or returns null. */
  private String outage(String nodeId) {
    List<String> nodes =
        parts.nodes().all().stream()
            .map(Member::getNodeId)
            .filter(id -> !parts.roster().excludes(id))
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

  /** Returns the repairs that have or have had something to do. */
  List<DrainReport> reports() {
    return movers.values().stream()
        .map(mover -> mover.report(false))
        .filter(report -> report.done() + report.remaining() > 0)
        .toList();
  }

  void close() {
    movers.values().forEach(Relocation::stop);
  }

  private final class Limits implements Relocation.Brake {
    private final String nodeId;

    Limits(String nodeId) {
      this.nodeId = nodeId;
    }

    @Override
    public String hold() {
      long now = parts.scheduler().nanoTime();
      if (!isDue(nodeId, now)) {
        return "the repair is ending";
      }
      if (!parts.roster().intent().isRecorded()) {
        return "the registry does not record drains yet: run 'raftctl finalize-upgrade'";
      }
      String outage = outage(nodeId);
      if (outage != null) {
        return outage + ", so nothing is repaired: start the nodes, or decommission the lost ones";
      }
      return inOutageAt.containsKey(nodeId) && now - inOutageAt.get(nodeId) < delayNanos
          ? "a larger outage has just ended, so the node gets replaceAfterMs again"
          : null;
    }

    @Override
    public int otherMoves() {
      return movers.entrySet().stream()
          .filter(each -> !each.getKey().equals(nodeId))
          .mapToInt(each -> each.getValue().moves())
          .sum();
    }
  }
}
