package io.vertxraft.tools.verification.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.Member;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftOptions;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.testkit.impl.oracle.Violation;
import io.vertxraft.testkit.impl.sim.SimLoop;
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
    /** Returns whether the run has violated the given invariant. */
    public boolean violates(String rule) {
      return violation != null && violation.oracleId().equals(rule);
    }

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
    RaftHostOptions options = options(HostPlan.electionTimeoutMs(seed));
    hosts = new SimHosts(seed, HostRun.NODES.size() + (mixed ? 1 : 0), options);
    run = new HostRun(hosts, options.getGroupDefaults().getElectionTimeoutMs(), groups);
    drawRepairs(new SimRandom(seed, "host repairs"));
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
    return run(HostPlan.draw(seed, groups, ms), hosts -> {});
  }

  /** Runs a plan, and first lets {@code observer} attach to the trace or the traffic. */
  public static Result run(HostPlan plan, Consumer<SimHosts> observer) {
    HostSimulation simulation = new HostSimulation(plan.seed(), plan.groups());
    observer.accept(simulation.hosts);
    Violation violation = null;
    try {
      simulation.play(plan);
    } catch (Violation e) {
      violation = e;
    }
    SimLoop loop = simulation.hosts.loop();
    return new Result(
        plan.seed(),
        violation,
        loop.traceHash(),
        simulation.hosts.nowMs(),
        loop.executedEvents(),
        simulation.run.marks,
        simulation.run.journal);
  }

  private RaftHostOptions options(long timeoutMs) {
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

  /** Lets half of the clusters repair themselves, sooner than many of their faults end. */
  private void drawRepairs(SimRandom random) {
    if (random.chance(0.5)) {
      long delayMs = random.between(3, 12) * run.electionTimeoutMs;
      String zones = random.chance(0.5) ? "aabbcc" : null;
      for (int i = 0; i < hosts.hosts().size(); i++) {
        RaftHostOptions options = hosts.hosts().get(i).options().setReplaceAfterMs(delayMs);
        options.setZone(zones == null ? null : zones.substring(i, i + 1));
      }
      run.note(format("replaceAfterMs %d, zones %s", delayMs, zones));
    }
  }

  private void play(HostPlan plan) {
    run.hasRegistry = !mixed && draw.chance(0.8);
    int wipes = draw.chance(0.4) ? (run.hasRegistry && draw.chance(0.6) ? 3 : 1) : 0;
    HostClients clients = new HostClients(run);
    HostOperator operator = new HostOperator(run, wipes > 0);
    HostFaults faults = new HostFaults(run, wipes);
    if (mixed) {
      bootstrapMixedGroup();
    } else if (!run.hasRegistry) {
      hosts.withoutRegistry();
    }
    if (!run.hasRegistry) {
      operator.storeEarlierGroups(run.groupIds.subList(0, plan.groups()));
    }
    if (run.hasRegistry && draw.chance(0.4)) {
      startWithLateNode(faults, draw.below(plan.ms()));
    } else {
      hosts.startAll();
    }
    faults.start();
    for (HostPlan.Step step : plan.steps()) {
      SimRandom random = new SimRandom(plan.seed(), "host step " + step.seed());
      run.later(
          step.atMs(),
          () -> {
            switch (step.kind()) {
              case CREATION ->
                  operator.create(
                      run.groupIds.get(Math.floorMod(step.seed(), plan.groups())), random);
              case OPERATION -> operator.operate(random);
              case FAULT -> faults.strike(random);
              case CALLS -> clients.burst(random);
            }
          });
    }
    hosts.run(plan.ms());

    run.turbulent = false;
    run.note("the faults end");
    faults.heal();
    HostRecovery recovery = new HostRecovery(run, clients);
    recovery.awaitRegistry();
    operator.restore();
    if (faults.wiped() != null) {
      hosts.run(30 * run.electionTimeoutMs);
      operator.discardLostGroups();
    }
    operator.finish();
    recovery.check();
    recovery.awaitRegistry();
    clients.requireLinearizable();
    run.reachedIf(
        faults.wiped() != null && !faults.wiped().replicas().isEmpty(),
        HostMark.WIPED_NODE_REFILLED);
    hosts.finish();
  }

  /** Starts all nodes but the last, which none of them lists, and which lists only one of them. */
  private void startWithLateNode(HostFaults faults, long delayMs) {
    int last = HostRun.NODES.size() - 1;
    SimHost late = hosts.hosts().get(last);
    List<Member> nodes = late.options().getNodes();
    for (SimHost host : hosts.hosts().subList(0, last)) {
      host.options().setNodes(nodes.subList(0, last));
      hosts.await(host.start());
    }
    late.options().setNodes(List.of(nodes.get((int) draw.below(last)), nodes.get(last)));
    run.later(
        delayMs,
        () -> {
          faults.restart(late);
          run.reached(HostMark.NODE_JOINED_WITH_A_PARTIAL_LIST);
        });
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
