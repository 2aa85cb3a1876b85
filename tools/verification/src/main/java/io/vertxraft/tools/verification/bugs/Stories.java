package io.vertxraft.tools.verification.bugs;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.Probe;
import io.vertxraft.protocol.PreVoteRequest;
import io.vertxraft.spi.StorageException;
import io.vertxraft.testkit.impl.oracle.Violation;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.MessageRule;
import io.vertxraft.testkit.impl.sim.SimCommand;
import io.vertxraft.testkit.impl.sim.SimCommand.Operation;
import io.vertxraft.testkit.impl.sim.SimLoop;
import java.util.ArrayList;
import java.util.List;

/** Invariant ids and helpers that the scenarios share. */
final class Stories {
  /** The product itself has found a contradiction and stops the member. */
  static final String SELF = "SELF";

  /** The group serves requests again. */
  static final String LIVENESS = "L2";

  /** No member deposes a leader that a majority can reach. */
  static final String STABILITY = "R-37";

  /** A repeated request gets the same answer. */
  static final String SAME_ANSWER = "R-35";

  /** A rejected command is not in the log. */
  static final String REJECTED_IS_ABSENT = "R-06";

  /** A command is in the log at most once. */
  static final String APPLIED_ONCE = "R-09";

  /** A read contains all that was acknowledged before it began. */
  static final String FRESH = "R-39";

  /** A member does not stop without a fault. */
  static final String RUNS_ON = "R-50";

  /** Logs of different origin are never mixed. */
  static final String KEPT_APART = "R-49";

  private static final long SEED = 1;
  private static final long PATIENCE_MS = 20_000;

  private Stories() {}

  /** Options with short timeouts. */
  static RaftOptions options() {
    return new RaftOptions()
        .setGroupId("sim")
        .setElectionTimeoutMs(200)
        .setHeartbeatIntervalMs(50)
        .setApplyTimeoutMs(5_000);
  }

  /** Returns three real nodes that are down. A failure without an injected fault is a violation. */
  static SimCluster watched(RaftOptions options) {
    SimCluster cluster = new SimCluster(SEED, 3, options);
    return cluster.probes(node -> new SelfWatch(cluster.world().loop()));
  }

  /** Reports every failure of a member that its disk did not cause. */
  private record SelfWatch(SimLoop loop) implements Probe {
    @Override
    public boolean failed(Throwable cause) {
      if (!(cause instanceof StorageException)) {
        loop.fail(SELF, "a member failed without an injected fault: " + cause, cause);
      }
      return true;
    }
  }

  /** A cluster of three real nodes that n1 leads. */
  static SimCluster ledByFirst(RaftOptions options) {
    SimCluster cluster = new SimCluster(SEED, 3, options);
    cluster.bootAll();
    letLead(cluster, "n1");
    // Waits until the log records each member's disk.
    cluster.run(200);
    return cluster;
  }

  /** Waits until the node leads a group in which the others do not campaign meanwhile. */
  static void letLead(SimCluster cluster, String nodeId) {
    List<MessageRule> quiet = new ArrayList<>();
    for (SimNode node : cluster.nodes()) {
      if (!node.nodeId().equals(nodeId)) {
        quiet.add(cluster.network().drop(PreVoteRequest.class).from(node.nodeId()));
      }
    }
    SimNode next = cluster.node(nodeId);
    boolean leads =
        cluster.runUntil(
            () -> next.isRunning() && next.isLeader() && next.runtime().core().isReady(),
            PATIENCE_MS);
    quiet.forEach(MessageRule::stop);
    require(leads, LIVENESS, nodeId + " does not become leader");
  }

  /** Reports a broken rule unless {@code holds}. */
  static void require(boolean holds, String rule, String what) {
    if (!holds) {
      throw new Violation(rule, what, SEED, 0, null);
    }
  }

  /** Writes as the first client. */
  static void write(SimCluster cluster, int count) {
    write(cluster, count, 1);
  }

  /** Writes as one client until the given number of commands is acknowledged. */
  static void write(SimCluster cluster, int count, int client) {
    int written = 0;
    for (int attempt = 0; written < count && attempt < 100 + count; attempt++) {
      SimNode leader = cluster.leader();
      if (leader == null) {
        cluster.run(100);
        continue;
      }
      Buffer command =
          new SimCommand(Operation.PUT, client, attempt + 1, 0, attempt, 0, 0).encode();
      Future<Buffer> put = leader.runtime().apply(command);
      cluster.runUntil(put::isComplete, PATIENCE_MS);
      written += put.succeeded() ? 1 : 0;
    }
    require(written == count, LIVENESS, "the group does not serve");
  }
}
