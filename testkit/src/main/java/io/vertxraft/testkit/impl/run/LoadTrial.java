package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Consistency;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftOptions;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.testkit.impl.sim.WorldMark;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks Service under Load (L6) with a rolling restart, after which all state machines and disks
 * are slow, and with leadership transfers to members that serve reads. Clients write steadily.
 */
final class LoadTrial {
  private static final int WITHIN = 20;

  /** High enough that something commits during every batch of a slow state machine. */
  private static final double LOAD = 80;

  private static final double DISK_FACTOR = 4;
  private static final int READS = 30;

  private final RunContext run;
  private final SimCluster cluster;
  private final LivenessClock clock;
  private final List<SimNode> core;

  LoadTrial(RunContext run, LivenessClock clock, List<SimNode> core) {
    this.run = run;
    this.cluster = run.cluster();
    this.clock = clock;
    this.core = core;
  }

  /**
   * Plays the trial on members that have converged.
   *
   * @return the time since which no member has restarted, in nanoseconds
   */
  long play(long batchMs) {
    cluster.network().eachLink(link -> link.ordered(true));
    endReadOnlyMode();
    run.workload().start(LOAD);
    core.forEach(node -> restartSlow(node, batchMs));
    core.forEach(this::requireService);
    long healthySince = cluster.world().loop().nowNanos();
    core.forEach(this::transferUnderReads);
    for (SimNode node : core) {
      node.deployment().batchMs(0);
      node.machine().disk().latencyFactor(1);
    }
    cluster.world().loop().reached(WorldMark.SERVED_UNDER_LOAD);
    return healthySince;
  }

  private void endReadOnlyMode() {
    for (int i = 0; i < WITHIN && run.commands().isReadOnly(); i++) {
      core.get(i % core.size()).runtime().submitReadOnly(false);
      cluster.run(clock.unitMs());
    }
    clock.require(!run.commands().isReadOnly(), "read-only mode could not be turned off");
  }

  /** With the default limits a slow member keeps up, because its batches grow. */
  private void restartSlow(SimNode node, long batchMs) {
    node.nextOptions()
        .setApplyEntriesMax(RaftOptions.DEFAULT_APPLY_ENTRIES_MAX)
        .setAppendEntriesMax(RaftOptions.DEFAULT_APPEND_ENTRIES_MAX)
        .setProposalsInFlightMax(100)
        .setForwardToLeader(true);
    node.deployment().batchMs(batchMs);
    node.machine().disk().latencyFactor(DISK_FACTOR);
    node.machine().kill();
    cluster.boot(node);
    requireService(node);
  }

  /** The operator may restart the member meanwhile, for a command that arrives late and fails. */
  private boolean becomesReady(SimNode node) {
    for (int life = 0; life < WITHIN; life++) {
      NodeRuntime asked = node.runtime();
      Future<Void> ready = asked.whenReady();
      clock.happens(() -> ready.succeeded() || node.runtime() != asked, WITHIN);
      if (node.runtime() == asked) {
        return ready.succeeded();
      }
    }
    return false;
  }

  private void requireService(SimNode node) {
    require(becomesReady(node), node.nodeId() + " did not become ready under load");
    Future<Buffer> read = null;
    for (int i = 0; i < WITHIN && (read == null || !read.succeeded()); i++) {
      cluster.run(i == 0 ? 0 : clock.unitMs());
      read = node.runtime().read(Consistency.LINEARIZABLE, GuardedCommands.query());
      clock.happens(read::isComplete, WITHIN);
    }
    require(
        read.succeeded(), format("%s served no read under load: %s", node.nodeId(), read.cause()));
  }

  /** The reads are so frequent that some wait for a ReadIndex request when the leader changes. */
  private void transferUnderReads(SimNode successor) {
    SimNode leader = cluster.leaderAmong(core);
    if (leader == null || leader == successor) {
      return;
    }
    Future<Void> transfer =
        successor.runtime().admin(leader.nodeId()).transferLeadership(successor.nodeId());
    List<Future<Buffer>> reads = new ArrayList<>();
    while (reads.size() < READS && !transfer.isComplete()) {
      reads.add(successor.runtime().read(Consistency.LINEARIZABLE, GuardedCommands.query()));
      cluster.run(1);
    }
    require(
        clock.happens(
            () -> transfer.isComplete() && reads.stream().allMatch(Future::isComplete), WITHIN),
        "a leadership transfer, or a read during it, did not end");
    for (Future<Buffer> read : reads) {
      require(
          !(read.cause() instanceof Rejected rejected
              && rejected.reason() == Rejected.Reason.TIMEOUT),
          format("a read on %s timed out after a leadership transfer", successor.nodeId()));
    }
    cluster.run(clock.unitMs());
  }

  private void require(boolean holds, String otherwise) {
    if (!holds) {
      throw clock.violation("L6", otherwise);
    }
  }
}
