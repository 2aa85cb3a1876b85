package io.vertxraft.testkit.impl.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftOptions;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.testkit.oracle.Violation;
import io.vertxraft.testkit.sim.SimLoop;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs many groups on five hosts with clients, an operator and faults, all drawn from a seed. Then
 * the faults end, and every group must recover without client traffic and become quiescent.
 */
public final class HostSimulation {
  /** The usual number of groups. Fewer make a run faster, and their operations overlap more. */
  public static final int GROUPS = 50;

  private static final String PLAIN_NODE = "n6";

  /**
   * The outcome of a run.
   *
   * @param violation null if no invariant was violated
   * @param journal the faults and operations
   */
  public record Result(
      long seed,
      Violation violation,
      String traceHash,
      long virtualMs,
      long events,
      Map<HostMark, Long> marks,
      List<String> journal) {
    @Override
    public String toString() {
      return format(
          "seed %d: %s, trace %s, %d ms, %d events",
          seed,
          violation == null ? "ok" : "VIOLATION of " + violation.oracleId(),
          traceHash,
          virtualMs,
          events);
    }
  }

  private final SimRandom draw;
  private final boolean mixed;
  private final SimHosts hosts;
  private final HostRun run;

  private HostSimulation(long seed, int groups) {
    draw = new SimRandom(seed, "host plan");
    mixed = draw.chance(0.25);
    RaftHostOptions options = options();
    hosts = new SimHosts(seed, HostRun.NODES.size() + (mixed ? 1 : 0), options);
    run = new HostRun(hosts, options.getGroupDefaults().getElectionTimeoutMs(), groups);
    run.note(
        format(
            "election timeout %d ms, quiesceAfterMs %d, campaignsMax %d",
            run.electionTimeoutMs, options.effectiveQuiesceAfterMs(), options.getCampaignsMax()));
  }

  /**
   * Runs a seed.
   *
   * @param ms the duration of the faults; 0 derives it from the seed
   */
  public static Result run(long seed, int groups, long ms) {
    return run(seed, groups, ms, hosts -> {});
  }

  /** Runs a seed, and first lets {@code observer} attach to the trace or the traffic. */
  public static Result run(long seed, int groups, long ms, Consumer<SimHosts> observer) {
    HostSimulation simulation = new HostSimulation(seed, groups);
    observer.accept(simulation.hosts);
    Violation violation = null;
    try {
      simulation.play(ms);
    } catch (Violation e) {
      violation = e;
    }
    SimLoop loop = simulation.hosts.loop();
    return new Result(
        seed,
        violation,
        loop.traceHash(),
        simulation.hosts.nowMs(),
        loop.executedEvents(),
        simulation.run.marks,
        simulation.run.journal);
  }

  private RaftHostOptions options() {
    long timeoutMs = draw.between(200, 1_000);
    RaftOptions group =
        new RaftOptions()
            .setElectionTimeoutMs(timeoutMs)
            .setHeartbeatIntervalMs(draw.between(timeoutMs / 10, timeoutMs / 4))
            .setApplyTimeoutMs(5 * timeoutMs)
            .setReadTimeoutMs(5 * timeoutMs);
    if (draw.chance(0.5)) {
      group.setSnapshots(
          new SnapshotOptions()
              .setEntries(draw.between(3, 20))
              .setEntriesMin(1)
              .setRetainEntries(draw.between(0, 3))
              .setChunkTimeoutMs(timeoutMs));
    }
    if (draw.chance(0.3)) {
      group.setAppendEntriesMax((int) draw.between(1, 4));
    }
    RaftHostOptions options =
        new RaftHostOptions()
            .setGroupDefaults(group)
            .setEventLoops((int) draw.between(1, 3))
            .setBalanceLeaders(draw.chance(0.7));
    if (draw.chance(0.3)) {
      options.setQuiesceAfterMs(draw.between(timeoutMs / 4, 2 * timeoutMs));
    }
    return draw.chance(0.3) ? options.setCampaignsMax((int) draw.between(4, 16)) : options;
  }

  private void play(long ms) {
    long faultsMs = draw.between(10, 60) * run.electionTimeoutMs;
    boolean wipes = draw.chance(0.3);
    if (mixed) {
      bootstrapMixedGroup();
    }
    hosts.startAll();
    HostClients clients = new HostClients(run);
    HostOperator operator = new HostOperator(run, !wipes);
    HostFaults faults = new HostFaults(run, wipes);
    faults.start();
    operator.start(faults::disturb);
    clients.start();
    hosts.run(ms > 0 ? ms : faultsMs);
    run.turbulent = false;
    run.note("the faults end");
    faults.heal();
    operator.finish();
    new HostRecovery(run, clients).check();
    run.reachedIf(
        faults.wiped() != null && !faults.wiped().replicas().isEmpty(),
        HostMark.WIPED_NODE_REFILLED);
    hosts.finish();
  }

  /** Bootstraps a group of plain nodes, of which two then become hosts and adopt it. */
  private void bootstrapMixedGroup() {
    String[] members = {"n1", "n2", PLAIN_NODE};
    for (String nodeId : members) {
      hosts.host(nodeId).startPlain(HostRun.MIXED_GROUP, members);
    }
    hosts.require(() -> hosts.hasConverged(HostRun.MIXED_GROUP), 60_000, "plain nodes converge");
    hosts.run(run.electionTimeoutMs);
    hosts.host("n1").kill();
    hosts.host("n2").kill();
    run.groupIds.add(HostRun.MIXED_GROUP);
  }
}
