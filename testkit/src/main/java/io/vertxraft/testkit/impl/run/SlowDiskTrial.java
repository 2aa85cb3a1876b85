package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Checks Progress on Slow Disks (L8). While every fsync takes longer than the election timeout, a
 * leader keeps its term and commits, and a group without a leader elects one.
 */
final class SlowDiskTrial {
  private static final long NANOS_PER_MS = 1_000_000;
  private static final double LOAD = 3;

  /** The limits, in fsyncs. The first allows for several split votes. */
  private static final int ELECTS_WITHIN = 60;

  private static final int STEADY_FOR = 8;

  private final RunContext run;
  private final SimCluster cluster;
  private final LivenessClock clock;
  private final List<SimNode> core;
  private final long fsyncMs;

  /**
   * Creates a trial for members that have converged.
   *
   * @param timeouts the duration of an fsync, in election timeouts
   */
  SlowDiskTrial(RunContext run, LivenessClock clock, List<SimNode> core, long timeouts) {
    this.run = run;
    this.cluster = run.cluster();
    this.clock = clock;
    this.core = core;
    this.fsyncMs = timeouts * run.plan().electionTimeoutMsMax();
  }

  void play() {
    long nanos = fsyncMs * NANOS_PER_MS;
    core.forEach(node -> node.machine().disk().latency(nanos, nanos / 20));
    run.workload().start(LOAD);
    cluster.run(2 * fsyncMs);
    SimNode leader = awaitLeader();
    leader.machine().kill();
    cluster.boot(leader);
    requireSteady(awaitLeader());
    for (SimNode node : core) {
      long usual = run.plan().machines().get(cluster.nodes().indexOf(node)).diskNanos();
      node.machine().disk().latency(usual, NANOS_PER_MS);
    }
    cluster.run(2 * fsyncMs);
  }

  private SimNode awaitLeader() {
    BooleanSupplier isLed =
        () -> {
          SimNode leader = cluster.leaderAmong(core);
          return leader != null && !leader.isWitness() && leader.runtime().core().hasCommitted();
        };
    require(cluster.runUntil(isLed, ELECTS_WITHIN * fsyncMs), "no leader committed an entry");
    return cluster.leaderAmong(core);
  }

  private void requireSteady(SimNode leader) {
    long term = leader.term();
    long appended = leader.lastIndex();
    cluster.run(STEADY_FOR * fsyncMs);
    require(
        cluster.leaderAmong(core) == leader && leader.term() == term,
        leader.nodeId() + " lost its leadership");
    require(leader.commitIndex() >= appended, leader.nodeId() + " did not commit its entries");
  }

  private void require(boolean holds, String otherwise) {
    if (!holds) {
      throw clock.violation("L8", format("%s while each fsync took %d ms", otherwise, fsyncMs));
    }
  }
}
