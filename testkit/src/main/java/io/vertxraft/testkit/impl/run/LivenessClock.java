package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.SnapshotOptions;
import io.vertxraft.testkit.impl.oracle.Violation;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Waits for conditions in the liveness phase, with deadlines that progress extends. */
final class LivenessClock {
  private static final int ROUNDS_MAX = 50;

  /** Under load, a backlog that shrinks by fewer entries than this may be chance. */
  private static final int BACKLOG_NOISE = 50;

  /** A group that needs more operator interventions than this is making no progress. */
  private static final long HELPS_MAX = 100;

  /** This many terms in one wait indicate an election storm that will not end. */
  private static final long TERMS_MAX = 1_000;

  /** Longest backoff of a member after its disk failed to store a received snapshot. */
  private static final long PAUSE_AFTER_DISK_MS = 30_000;

  /** Longest backoff after no source could supply a snapshot. */
  private static final long PAUSE_AFTER_SOURCES_MS = 5_000;

  /** Number of unanswered requests to a source that has sent data before. */
  private static final int STALLS = 6;

  /** Progress credited for an operator's step; more than the step can set members back. */
  private static final long OPERATOR_STEP = 1L << 52;

  private final SimCluster cluster;
  private final Operator operator;
  private final SimulationPlan plan;
  private final long unitMs;
  private final long helpsBefore;
  private List<SimNode> core = List.of();
  private long mendedNanos;

  LivenessClock(RunContext run) {
    this.cluster = run.cluster();
    this.operator = run.operator();
    this.plan = run.plan();
    // Timeouts are randomized up to 1.5 times this value, on a clock that may run slow.
    this.unitMs = plan.electionTimeoutMsMax() * 2;
    this.helpsBefore = operator.steps();
  }

  /** Returns the unit of all deadlines: twice the longest election timeout, in milliseconds. */
  long unitMs() {
    return unitMs;
  }

  /** Records that these nodes are healthy from now on. Only their progress extends a deadline. */
  void mended(List<SimNode> nodes) {
    core = nodes;
    mendedNanos = cluster.world().loop().nowNanos();
    operator.careFor(nodes, unitMs);
  }

  /**
   * Returns whether a condition becomes true in time. Progress resets the deadline, because a
   * member far behind may have a slow disk and a tiny message limit. A member that needs a snapshot
   * gets extra time, see {@link #snapshotPatienceMs}.
   */
  boolean happens(BooleanSupplier condition, int within) {
    // Entries that clients write from now on must not pass for progress.
    long horizon = cluster.ledger().lastIndex();
    for (int round = 0; round < ROUNDS_MAX && !isHopeless(); round++) {
      long progress = progress(horizon);
      long backlog = backlog();
      long patienceMs =
          within * unitMs + (snapshotIsNeeded() ? snapshotPatienceMs() : 0) + repairPatienceMs();
      long term = highestTerm();
      if (cluster.runUntil(condition, patienceMs)) {
        return true;
      }
      long terms = highestTerm() - term;
      require(terms <= TERMS_MAX, format("no leader was stable for %d consecutive terms", terms));
      if (progress(horizon) <= progress && backlog() > backlog - BACKLOG_NOISE) {
        return false;
      }
    }
    return false;
  }

  private long highestTerm() {
    return cluster.nodes().stream()
        .mapToLong(node -> node.isRunning() ? node.term() : node.disk().hardState().term())
        .max()
        .orElse(0);
  }

  boolean isHopeless() {
    return operator.steps() - helpsBefore > HELPS_MAX;
  }

  /**
   * Returns the extra time for a member that needs a snapshot. It covers, once, a hanging disk call
   * from before the faults ended and the backoff after it. It always covers one request to each
   * permanently dead member, the wait until one of them is known to have stopped sending, and the
   * backoff after all sources failed.
   */
  private long snapshotPatienceMs() {
    SnapshotOptions options = plan.options().getSnapshots();
    long sinceMs = (cluster.world().loop().nowNanos() - mendedNanos) / 1_000_000;
    long forDiskMs = options.getReceiveTimeoutMs() + PAUSE_AFTER_DISK_MS - sinceMs;
    return Math.max(0, forDiskMs)
        + (plan.members() + STALLS) * options.getChunkTimeoutMs()
        + PAUSE_AFTER_SOURCES_MS;
  }

  /** Returns the extra time for a repair, which applies nothing while its source's save hangs. */
  private long repairPatienceMs() {
    boolean mayWait =
        plan.machines().stream().anyMatch(machine -> machine.saving().hangs() > 0)
            && core.stream()
                .anyMatch(
                    node -> node.isRunning() && node.runtime().core().eligibility().isIsolated());
    return mayWait ? plan.options().getSnapshots().getSaveTimeoutMs() : 0;
  }

  /** Returns whether the leader has compacted the next entry that a member of the core needs. */
  private boolean snapshotIsNeeded() {
    SimNode leader = cluster.leaderAmong(core);
    for (SimNode node : core) {
      if (leader != null && node.isRunning() && node.lastIndex() < leader.log().firstIndex() - 1) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns a number that rises as members of the core catch up, and as the operator resolves
   * commands that cannot be applied, which restarts members.
   */
  private long progress(long horizon) {
    long sum = operator.steps() * OPERATOR_STEP;
    for (SimNode node : core) {
      if (node.isRunning()) {
        sum +=
            Math.min(horizon, node.lastIndex())
                + Math.min(horizon, node.commitIndex())
                + Math.min(horizon, node.appliedIndex());
      }
    }
    return sum;
  }

  /** Returns how many entries the leader's members have still to apply, summed over them. */
  private long backlog() {
    SimNode leader = cluster.leaderAmong(core);
    long sum = 0;
    for (SimNode node : core) {
      if (leader != null && node.isRunning() && leader.configuration().isMember(node.nodeId())) {
        sum += leader.lastIndex() - node.appliedIndex();
      }
    }
    return sum;
  }

  /** Throws a liveness violation unless a condition holds. */
  void require(boolean holds, String what) {
    if (!holds) {
      throw violation("L2", what);
    }
  }

  /** Returns a violation that describes the state of all nodes. */
  Violation violation(String rule, String what) {
    SimNode leader = cluster.leader();
    String waitsFor = leader == null ? null : leader.runtime().core().leadership().membersWaitFor();
    return cluster.violation(
        rule,
        what + "; " + describe() + (waitsFor == null ? "" : "; the leader waits for " + waitsFor));
  }

  /** Describes what each member is waiting for. */
  private String describe() {
    StringBuilder text = new StringBuilder();
    for (SimNode node : cluster.nodes()) {
      text.append(text.length() == 0 ? "" : ", ").append(node.describe());
    }
    return text.toString();
  }
}
