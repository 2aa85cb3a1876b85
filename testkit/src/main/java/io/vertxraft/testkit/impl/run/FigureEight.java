package io.vertxraft.testkit.impl.run;

import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.testkit.impl.sim.MessageRule;
import io.vertxraft.testkit.impl.sim.SimNetwork;
import io.vertxraft.testkit.impl.sim.WorldMark;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Plays figure 8 of the Raft paper, whose steps random faults rarely line up. The first leader
 * commits entries of its old term in a later one, and saves a snapshot that ends among them. The
 * leader in between lacks these entries, although its last term is higher than theirs. The play
 * ends early if other faults keep a step from happening.
 */
final class FigureEight {
  private static final int PATIENCE_TIMEOUTS = 10;
  private static final int COMMANDS = 8;
  private static final long BATCH_MS = 200;

  private final RunContext run;
  private final SimCluster cluster;
  private final SimNetwork network;

  FigureEight(RunContext run) {
    this.run = run;
    this.cluster = run.cluster();
    this.network = cluster.network();
  }

  void play() {
    network.healAll();
    if (!happens(() -> cluster.leader() != null && cluster.leader().runtime().core().isReady())) {
      return;
    }
    SimNode first = cluster.leader();
    List<SimNode> others =
        first.configuration().voters().stream()
            .sorted()
            .map(cluster::node)
            .filter(node -> node != first)
            .toList();
    if (others.size() == 2) {
      network.isolate(first.nodeId());
      for (int i = 0; i < COMMANDS; i++) {
        run.commands().sendPlain(first);
      }
      SimNode second = electWithoutReplication(others);
      if (second != null) {
        SimNode third = others.get(others.get(0) == second ? 1 : 0);
        network.heal(first.nodeId(), third.nodeId());
        restartFromOldEntry(first, second, third);
      }
    }
  }

  /** Returns the new leader, partitioned and with an entry that no other member has, or null. */
  private SimNode electWithoutReplication(List<SimNode> candidates) {
    MessageRule unreplicated = network.drop(AppendEntries.class);
    happens(() -> cluster.leaderAmong(candidates) != null);
    SimNode leader = cluster.leaderAmong(candidates);
    if (leader != null) {
      happens(() -> leader.disk().log().lastTerm() == leader.disk().hardState().term());
      network.isolate(leader.nodeId());
    }
    unreplicated.stop();
    return leader;
  }

  private void restartFromOldEntry(SimNode first, SimNode second, SimNode third) {
    long commonIndex = third.log().lastIndex();
    first.deployment().batchMs(BATCH_MS);
    boolean isSaved = happens(() -> first.isRunning() && first.appliedIndex() > commonIndex);
    if (isSaved) {
      first.runtime().snapshot();
      isSaved = happens(() -> first.snapshots().newestIndex() > commonIndex);
    }
    first.deployment().batchMs(0);
    if (isSaved) {
      if (first.snapshots().published().get(0).manifest().lastTerm() < second.log().lastTerm()) {
        cluster.world().loop().reached(WorldMark.FIGURE_EIGHT);
      }
      network.isolate(third.nodeId());
      network.heal(first.nodeId(), second.nodeId());
      for (SimNode node : List.of(first, second)) {
        if (node.machine().isUp()) {
          node.machine().kill();
        }
        cluster.boot(node);
      }
    }
  }

  private boolean happens(BooleanSupplier condition) {
    return cluster.runUntil(
        condition, PATIENCE_TIMEOUTS * run.plan().options().getElectionTimeoutMs());
  }
}
