package io.vertxraft.testkit.impl.run;

import io.vertxraft.NodeState;
import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.MembershipLog;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.testkit.impl.sim.SimClients;
import io.vertxraft.testkit.impl.sim.SimNetwork;
import java.util.List;

/** Gives the scenarios those parts of a simulated cluster that are not API. */
public final class Internals {
  private Internals() {}

  public static SimCluster clusterOn(String host, long seed, RaftOptions options) {
    return new SimCluster(seed, List.of(1, 1, 1), 3, options, id -> host);
  }

  public static void onEachSend(SimCluster cluster, SimNetwork.SendListener listener) {
    cluster.onEachSend(listener);
  }

  public static SimClients.Target target(SimCluster cluster, String nodeId) {
    return cluster.target(nodeId);
  }

  public static GroupIdentity identity(SimNode node) {
    return node.identity();
  }

  public static NodeState state(SimNode node) {
    return node.state();
  }

  public static MembershipLog memberships(SimNode node) {
    return node.memberships();
  }
}
