package io.vertxraft.runtime.host.liveness;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.Member;
import io.vertxraft.runtime.host.link.HostFrame;
import io.vertxraft.runtime.host.link.KnownCluster;
import io.vertxraft.runtime.host.link.NodeDirectory;
import io.vertxraft.runtime.host.model.NodeMove;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.spi.RaftScheduler;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Decides whether a host listens to a node that it does not know. Confined to the host's context.
 *
 * <p>Invariant (I38): until a host has the roster of a cluster, it takes a roster, a replica or an
 * address only from a node that its options name, or that such a node has listed. Afterwards the
 * cluster's identity keeps other clusters away, and an unknown id is a new node.
 */
public final class UnknownHosts {
  /** A caller is forgotten after so many of its election timeouts without a ping. */
  private static final int QUIET_TIMEOUTS = 2;

  /** The last ping of an ignored node that is empty. */
  private record Caller(Member node, byte[] ping, long expiresAt) {}

  private final String self;
  private final RaftScheduler scheduler;
  private final NodeDirectory nodes;
  private final KnownCluster cluster;
  private final BooleanSupplier hasHistory;

  /** The last ignored node that has a cluster or replicas, or null. */
  private Member claimant;

  private final Map<String, Caller> callers = new TreeMap<>();

  /**
   * Creates the filter of a host.
   *
   * @param hasHistory whether the host has or has had a replica
   */
  public UnknownHosts(
      String self,
      RaftScheduler scheduler,
      NodeDirectory nodes,
      KnownCluster cluster,
      BooleanSupplier hasHistory) {
    this.self = self;
    this.scheduler = scheduler;
    this.nodes = nodes;
    this.cluster = cluster;
    this.hasHistory = hasHistory;
  }

  /** Returns whether to accept any message of a node. */
  public boolean admits(String from) {
    Roster roster = cluster.roster();
    return nodes.get(from) != null || (roster.cluster() != 0 && !roster.nodes().isEmpty());
  }

  /** Returns whether to accept a frame, and remembers the sender of an ignored ping. */
  public boolean admits(String from, byte[] frame) {
    if (admits(from)) {
      callers.remove(from);
      return true;
    }
    Ping ping = frame[0] == HostFrame.PING ? Ping.decode(from, frame, null) : null;
    if (ping == null) {
      return false;
    }
    callers.remove(from);
    boolean hasCluster = ping.traits().cluster() != 0;
    // The groups of adopted plain nodes may have members that no option lists.
    if (!hasCluster && !cluster.isRestored() && hasHistory.getAsBoolean()) {
      return true;
    }
    if (hasCluster || ping.replicas() > 0) {
      claimant = ping.sender();
    } else if (waiting().size() < NodeDirectory.NODES_MAX) {
      long quietNanos = QUIET_TIMEOUTS * TimeUnit.MILLISECONDS.toNanos(ping.electionTimeoutMs());
      callers.put(from, new Caller(ping.sender(), frame, scheduler.nanoTime() + quietNanos));
    }
    return false;
  }

  private List<Caller> waiting() {
    long now = scheduler.nanoTime();
    callers.values().removeIf(caller -> now - caller.expiresAt() > 0);
    return List.copyOf(callers.values());
  }

  /**
   * Delivers the ignored pings of empty nodes that are admitted by now, as a slow network could.
   * The first group of a new cluster would otherwise be placed without those nodes.
   */
  public void release(BiConsumer<String, byte[]> receiver) {
    for (Caller caller : waiting()) {
      String id = caller.node().getNodeId();
      if (admits(id)) {
        callers.remove(id);
        receiver.accept(id, caller.ping());
      }
    }
  }

  /** Adds the ignored empty nodes to the reason why this host has no cluster, which may be null. */
  public String explain(String reason) {
    String ignored =
        waiting().stream()
            .map(Caller::node)
            .filter(node -> !admits(node.getNodeId()))
            .map(node -> node.getNodeId() + "=" + NodeMove.address(node))
            .collect(Collectors.joining(","));
    if (ignored.isEmpty()) {
      return reason;
    }
    return format(
        "%s%s ignores the calls of unlisted nodes until it has a cluster: if they belong to the same"
            + " deployment, add %s to its option members (nodes of a RaftHost), and restart it",
        reason == null ? "" : reason + ". ", self, ignored);
  }

  /** Returns whether an empty node is calling, which can join once this host has a cluster. */
  public boolean hasEmptyCaller() {
    return !waiting().isEmpty();
  }

  /** Returns the id of an ignored node that may hold groups, or none. */
  public List<String> claimants() {
    return claimant == null || cluster.roster().cluster() != 0 || admits(claimant.getNodeId())
        ? List.of()
        : List.of(claimant.getNodeId());
  }

  /**
   * Returns why this host must neither found a cluster nor answer for one, with the remedy; or
   * null. It may have lost the disk with which it belonged to the cluster of an ignored node.
   */
  public String obstacle() {
    return claimants().isEmpty()
        ? null
        : format(
            "%s of an existing cluster calls this host, which ignores it because no listed node"
                + " knows it, and creates no cluster meanwhile: if %s belongs to that cluster, add"
                + " %1$s=%s to its option members (nodes of a RaftHost). Otherwise remove its address"
                + " from that cluster. Then restart %2$s",
            claimant.getNodeId(), self, NodeMove.address(claimant));
  }
}
