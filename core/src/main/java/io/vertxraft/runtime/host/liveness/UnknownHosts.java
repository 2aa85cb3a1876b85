package io.vertxraft.runtime.host.liveness;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.Member;
import io.vertxraft.runtime.host.link.HostFrame;
import io.vertxraft.runtime.host.link.KnownCluster;
import io.vertxraft.runtime.host.link.NodeDirectory;
import io.vertxraft.runtime.host.model.NodeMove;
import io.vertxraft.runtime.host.model.Roster;
import java.util.function.BooleanSupplier;

/**
 * Decides whether a host listens to a node that it does not know. Confined to the host's context.
 *
 * <p>Invariant (I38): until a host has the roster of a cluster, it takes a roster, a replica or an
 * address only from a node that its options name, or that such a node has listed. Afterwards the
 * cluster's identity keeps other clusters away, and an unknown id is a new node.
 */
public final class UnknownHosts {
  private final String self;
  private final NodeDirectory nodes;
  private final KnownCluster cluster;
  private final BooleanSupplier hasHistory;

  /** The last ignored node that has a cluster or replicas, or null. */
  private Member claimant;

  private boolean hasEmptyCaller;

  /**
   * Creates the filter of a host.
   *
   * @param hasHistory whether the host has or has had a replica
   */
  public UnknownHosts(
      String self, NodeDirectory nodes, KnownCluster cluster, BooleanSupplier hasHistory) {
    this.self = self;
    this.nodes = nodes;
    this.cluster = cluster;
    this.hasHistory = hasHistory;
  }

  /** Returns whether to accept any message of a node. */
  public boolean admits(String from) {
    Roster roster = cluster.roster();
    return nodes.get(from) != null || (roster.cluster() != 0 && !roster.nodes().isEmpty());
  }

  /** Returns whether to accept a frame, and remembers an ignored node that has data. */
  public boolean admits(String from, byte[] frame) {
    if (admits(from)) {
      return true;
    }
    Ping ping = frame[0] == HostFrame.PING ? Ping.decode(from, frame, null) : null;
    if (ping == null) {
      return false;
    }
    boolean hasCluster = ping.traits().cluster() != 0;
    // The groups of adopted plain nodes may have members that no option lists.
    if (!hasCluster && !cluster.isRestored() && hasHistory.getAsBoolean()) {
      return true;
    }
    if (hasCluster || ping.replicas() > 0) {
      claimant = ping.sender();
    } else {
      hasEmptyCaller = true;
    }
    return false;
  }

  /** Returns whether an empty node has called, which can join once this host has a cluster. */
  public boolean hasEmptyCaller() {
    return hasEmptyCaller;
  }

  /**
   * Returns why this host must not found a cluster, with the remedy; or null. It may have lost the
   * disk with which it belonged to the cluster of an ignored node.
   */
  public String obstacle() {
    return claimant == null || cluster.roster().cluster() != 0 || admits(claimant.getNodeId())
        ? null
        : format(
            "%s of an existing cluster calls this host, which ignores it because no listed node"
                + " knows it, and creates no cluster meanwhile: if %s belongs to that cluster, add"
                + " %1$s=%s to its option members (nodes of a RaftHost). Otherwise remove its address"
                + " from that cluster. Then restart %2$s",
            claimant.getNodeId(), self, NodeMove.address(claimant));
  }
}
