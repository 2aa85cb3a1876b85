package io.vertxraft.coordination.sim;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.vertxraft.RaftOptions;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.host.Voter;
import io.vertxraft.testkit.impl.oracle.Violation;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.sim.NodeClock;
import io.vertxraft.testkit.sim.SimRandom;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;

/**
 * One simulated run, which its seed determines: real voters and real clients under faults, with
 * each {@link Rule} checked at every step that can violate it. The faults then end, and the group
 * must serve all clients again.
 */
public final class CoordinationWorkload {
  private static final long FAULTS_MS = 20_000;
  private static final long SETTLE_MS_MAX = 60_000;
  private static final int TRACE_LINES = 30;

  /**
   * The outcome of a run.
   *
   * @param rule the id of the violated invariant, or null, like {@code report}
   */
  record Result(String rule, String report, String traceHash, Map<Mark, Long> marks) {}

  private final Run run;
  private final Oracles oracles;
  private final boolean largeValues;

  private CoordinationWorkload(long seed) {
    SimRandom random = new SimRandom(seed, "plan");
    int voters = random.chance(0.2) ? 1 : 3;
    largeValues = seed % 8 == 0;
    RaftOptions options =
        new RaftOptions()
            .setElectionTimeoutMs(Run.ELECTION_TIMEOUT_MS)
            .setHeartbeatIntervalMs(Run.ELECTION_TIMEOUT_MS / 4);
    options
        .getSnapshots()
        .setEntries(random.between(30, 300))
        .setRetainEntries(10)
        .setRetainBytes(0);
    options.getSessions().setCountMax(random.chance(0.3) ? Run.CLIENTS : 100);
    run = new Run(new SimCluster(seed, 2 * voters, voters, Voter.raftOptions(options)));
    oracles = new Oracles(run);
    long eventBytesMax = random.chance(0.4) && !largeValues ? 4_096 : 1 << 20;
    run.cluster.stateMachines(nodeId -> oracles.replay.member(nodeId, eventBytesMax));
    long jitterNanos = Run.nanos(random.between(1, 5));
    run.cluster.network().eachLink(link -> link.jitter(jitterNanos));
  }

  static Result run(long seed) {
    return new CoordinationWorkload(seed).run();
  }

  /** Returns the id of the invariant that a seed violates, or null. For other class loaders. */
  public static String violatedRule(long seed) {
    return run(seed).rule();
  }

  private Result run() {
    try {
      Faults faults = new Faults(run, oracles, this::startClient);
      faults.boot(run.voters);
      for (int i = 0; i < Run.CLIENTS; i++) {
        startClient();
      }
      oracles.runFor(1_500);
      faults.inject(FAULTS_MS);
      settle();
      oracles.checkHistories();
      run.cluster.finish();
      // Throws a violation that was reported after the last step.
      oracles.runFor(0);
      return new Result(null, null, run.loop.traceHash(), run.marks);
    } catch (Violation violation) {
      String report = run.cluster.world().report(violation, TRACE_LINES);
      if (violation.getCause() != null) {
        StringWriter trace = new StringWriter();
        violation.getCause().printStackTrace(new PrintWriter(trace));
        report += System.lineSeparator() + trace;
      }
      return new Result(violation.oracleId(), report, run.loop.traceHash(), run.marks);
    }
  }

  private void startClient() {
    new SimClient(run, oracles).start(largeValues);
  }

  private void settle() {
    run.loaded = false;
    long wallMs = NodeClock.WALL_START_MS + NANOSECONDS.toMillis(run.now());
    for (long ms = 0; ms < SETTLE_MS_MAX && unfinished(wallMs) != null; ms += 100) {
      oracles.runFor(100);
    }
    String unfinished = unfinished(wallMs);
    run.check(unfinished == null, Rule.LIVENESS, "%s after the faults have ended", unfinished);
  }

  /** Returns what has yet to happen after the load has ended at a wall-clock time, or null. */
  private String unfinished(long wallMs) {
    for (SimClient client : run.liveClients()) {
      if (client.unfinished() != null) {
        return client.unfinished();
      }
    }
    for (LockKind kind : CampaignUser.KINDS) {
      if (!oracles.locks.hasCandidate(LockOracle.resource(kind, CampaignUser.NAME))) {
        return "nobody runs the " + kind.word();
      }
    }
    for (JobUser job : JobUser.ALL) {
      if (oracles.jobs.lastDoneMs(job.name()) < wallMs) {
        return "job " + job.name() + " does not run";
      }
    }
    if (oracles.replay.query(new Query.Holders(Run.CLUSTER, null)).stream()
        .anyMatch(holder -> holder.kind() == LockKind.LOCK)) {
      return "a lock is not free";
    }
    return oracles.maps.newest(MapOracle.EXPIRING).isEmpty() ? null : "an entry does not expire";
  }
}
