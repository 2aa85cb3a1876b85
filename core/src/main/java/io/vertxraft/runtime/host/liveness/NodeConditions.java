package io.vertxraft.runtime.host.liveness;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.Member;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.impl.host.Placement;
import io.vertxraft.impl.host.Placement.Condition;
import io.vertxraft.runtime.host.link.NodeDirectory;
import io.vertxraft.spi.RaftScheduler;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/** Gathers what a {@link Placement} needs to know of the nodes. Confined to the host's context. */
public final class NodeConditions {
  /** How long a failure counts, in election timeouts. */
  private static final int FAILURE_TIMEOUTS = 120;

  private final RaftHostOptions options;
  private final RaftScheduler scheduler;
  private final NodeDirectory nodes;
  private final HostLiveness liveness;

  /** When each node has last failed to take a replica, oldest first. */
  private final Map<String, Long> failures = new LinkedHashMap<>();

  public NodeConditions(
      RaftHostOptions options,
      RaftScheduler scheduler,
      NodeDirectory nodes,
      HostLiveness liveness) {
    this.options = options;
    this.scheduler = scheduler;
    this.nodes = nodes;
    this.liveness = liveness;
  }

  /** Records whether a node has taken the replica for which it was chosen. */
  public void tried(String nodeId, boolean hasSucceeded) {
    failures.remove(nodeId);
    if (!hasSucceeded) {
      failures.put(nodeId, scheduler.nanoTime());
    }
  }

  /** Returns a placement on all known nodes, with the limits that their pings state. */
  public Placement placement() {
    return placement(
        id -> liveness.peer(id) == null ? options.getGroupsMax() : liveness.peer(id).groupsMax());
  }

  /**
   * Returns a placement on all known nodes.
   *
   * @param groupsMax returns a node's limit, or null if the node is to count as down
   */
  public Placement placement(Function<String, Integer> groupsMax) {
    long timeout = TimeUnit.MILLISECONDS.toNanos(options.getGroupDefaults().getElectionTimeoutMs());
    failures.values().removeIf(at -> scheduler.nanoTime() - at > FAILURE_TIMEOUTS * timeout);
    List<String> failed = List.copyOf(failures.keySet());
    Map<String, Placement.Node> found = new TreeMap<>();
    for (Member node : nodes.all()) {
      String id = node.getNodeId();
      Integer limit = groupsMax.apply(id);
      found.put(
          id,
          new Placement.Node(
              limit == null ? Condition.DOWN : condition(id),
              nodes.zone(id),
              limit == null ? 0 : limit,
              failed.indexOf(id) + 1,
              node.getPriority() > 0));
    }
    return new Placement(found);
  }

  private Condition condition(String nodeId) {
    if (liveness.isDraining(nodeId)) {
      return Condition.DRAINED;
    }
    if (!liveness.isUp(nodeId)) {
      return Condition.DOWN;
    }
    return liveness.isDiskFull(nodeId) ? Condition.DISK_FULL : Condition.READY;
  }

  /** Names the full disks among some nodes, with the remedy; null if there are none. */
  public String fullDisks(Predicate<String> among) {
    List<String> full =
        nodes.all().stream()
            .map(Member::getNodeId)
            .filter(among)
            .filter(liveness::isDiskFull)
            .toList();
    return full.isEmpty()
        ? null
        : format("the disk is full on %s: free some space there", String.join(", ", full));
  }
}
