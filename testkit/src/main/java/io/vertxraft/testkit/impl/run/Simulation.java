package io.vertxraft.testkit.impl.run;

import io.vertxraft.consensus.Probe;
import io.vertxraft.testkit.impl.Probes;
import io.vertxraft.testkit.impl.oracle.Violation;
import io.vertxraft.testkit.impl.run.SimulationPlan.Links;
import io.vertxraft.testkit.impl.run.SimulationPlan.Saving;
import io.vertxraft.testkit.impl.sim.ClientOperation.Outcome;
import io.vertxraft.testkit.impl.sim.LinkMode;
import io.vertxraft.testkit.impl.sim.SimLoop;
import io.vertxraft.testkit.impl.sim.WorldMark;
import io.vertxraft.testkit.run.Profile;
import java.util.List;

/**
 * One run of a {@link SimulationPlan}. Clients write while faults are injected, and all invariants
 * are checked after every step. Then a majority is repaired, and must serve requests and converge.
 */
public final class Simulation {
  /** The default limit on the fault phase, in virtual milliseconds. */
  public static final long DEFAULT_MS = 60_000;

  private static final int REPORT_LINES = 200;
  private static final long NANOS_PER_MS = 1_000_000;

  private final SimulationPlan plan;
  private final SimCluster cluster;
  private final RunProbe probe;
  private final Workload workload;
  private final Recording recording;
  private final MembershipHistory history;
  private final ForeignTraffic foreign;
  private final Succession origin;
  private final Coverage coverage = new Coverage();

  private Simulation(
      SimulationPlan plan,
      Application<?> application,
      boolean usesSessions,
      Recording recording,
      Succession origin) {
    this.plan = plan;
    this.origin = origin;
    this.recording = recording;
    this.cluster =
        new SimCluster(
                plan.seed(),
                plan.machines().stream().map(SimulationPlan.Machine::priority).toList(),
                plan.members(),
                plan.options())
            .witnesses(plan.witnesses());
    if (origin != null) {
      cluster.withoutBootstrap();
    }
    this.history = new MembershipHistory(cluster);
    this.foreign = new ForeignTraffic(cluster, history, plan.options());
    SimLoop loop = cluster.world().loop();
    this.probe =
        new RunProbe(
            loop.random("choices"),
            plan.choices(),
            cause ->
                loop.fail("SELF", "a member failed without an injected fault: " + cause, cause));
    if (recording != null) {
      recording.attach(cluster);
    }
    cluster.probes(this::probeOf);
    cluster.afterEachStep(this::checkNoError);
    cluster
        .clients()
        .keys(plan.load().keys(), origin == null ? 0 : origin.generation())
        .paddingMax(plan.load().paddingMax());
    // These clients send key-value commands, which an application's state machine does not know.
    if (application == null && plan.load().sessions()) {
      cluster.useSessions();
      if (plan.load().streams()) {
        cluster.clients().useStreams();
      }
    }
    List<SimNode> nodes = cluster.nodes();
    for (int i = 0; i < nodes.size(); i++) {
      nodes.get(i).machine().clock().setRate(plan.machines().get(i).clockRate());
      nodes.get(i).machine().disk().opensDamaged(true);
      nodes.get(i).machine().disk().latency(plan.machines().get(i).diskNanos(), NANOS_PER_MS);
      Saving saving = plan.machines().get(i).saving();
      nodes.get(i).machine().disk().nanosPerSnapshotByte(saving.nanosPerByte());
      nodes.get(i).saving(saving.pauseNanos(), saving.hangs());
      nodes.get(i).deployment().prepareFor(plan);
      nodes.get(i).database(plan.machines().get(i).databaseNanos());
    }
    configure(plan.links());
    this.workload =
        application == null
            ? newKeyValueWorkload()
            : newApplicationWorkload(application, usesSessions);
  }

  /** After a stack overflow, the probe may lack the stack to report it. */
  private void checkNoError(SimNode node) {
    if (node.failure() instanceof StackOverflowError) {
      throw cluster.violation(
          "SELF", node.nodeId() + " failed without an injected fault: " + node.failure());
    }
  }

  /** Returns the probe for a node's next life. */
  private Probe probeOf(SimNode node) {
    SimLoop loop = cluster.world().loop();
    return Probes.all(
        recording == null ? Probe.NONE : recording.probeOf(node),
        new VoteAnswers(what -> loop.fail("R-35", what, null)),
        foreign.probeOf(node),
        probe);
  }

  private Workload newKeyValueWorkload() {
    int version = plan.load().evaluatedFrom();
    return version < 0
        ? new KeyValueWorkload(cluster)
        : new EvaluationWorkload(cluster, cluster.evaluate(version));
  }

  private Workload newApplicationWorkload(Application<?> application, boolean usesSessions) {
    ApplicationWorkload clients = new ApplicationWorkload(cluster, application, usesSessions);
    cluster.stateMachines(clients::newStateMachine);
    return clients;
  }

  private void configure(Links links) {
    cluster
        .network()
        .eachLink(
            link ->
                link.delay(links.delayNanos())
                    .jitter(links.jitterNanos())
                    .mode(links.connections() ? LinkMode.CONNECTION : LinkMode.DATAGRAM)
                    .dropProbability(links.drop())
                    .duplicateProbability(links.duplicate())
                    .lateReplay(links.late(), links.lateMs() * NANOS_PER_MS)
                    .bytesPerSecond(links.bytesPerSecond()));
  }

  /**
   * Generates a plan from a seed and runs it.
   *
   * @param ms virtual duration of the fault phase; 0 to derive it from the seed
   */
  public static SimulationResult run(long seed, long ms) {
    return run(seed, Profile.DEFAULT, ms);
  }

  /** Generates a plan with the faults of a profile and runs it. */
  public static SimulationResult run(long seed, Profile profile, long ms) {
    return run(plan(seed, profile, ms));
  }

  /** Runs a plan. */
  public static SimulationResult run(SimulationPlan plan) {
    return new Simulation(plan, null, false, null, null).run();
  }

  /** Runs a plan with an application's state machine and commands instead of the built-in ones. */
  public static SimulationResult run(SimulationPlan plan, Application<?> application) {
    return run(plan, application, false);
  }

  /**
   * Runs an application whose commands may go through a session of the member that receives them.
   */
  public static SimulationResult run(
      SimulationPlan plan, Application<?> application, boolean usesSessions) {
    // Operations send key-value commands, which an application's state machine does not know.
    List<Fault> faults =
        plan.faults().stream().filter(fault -> !fault.kind().isOperation()).toList();
    return new Simulation(plan.withFaults(faults), application, usesSessions, null, null).run();
  }

  /**
   * Runs and records a plan. Recording does not affect the run, except that a specification check
   * omits the faults that the specification does not model.
   */
  public static SimulationResult run(SimulationPlan plan, Recording recording) {
    return new Simulation(recording.playable(plan), null, false, recording, null).run();
  }

  /**
   * Returns the plan for a seed.
   *
   * @param ms virtual duration of the fault phase; 0 to derive it from the seed
   */
  public static SimulationPlan plan(long seed, Profile profile, long ms) {
    return Swarm.draw(seed, profile, ms);
  }

  /** Returns the plan for a seed, with a group of {@code members}. */
  public static SimulationPlan plan(long seed, Profile profile, long ms, int members) {
    return Swarm.draw(seed, profile, ms, members);
  }

  private SimulationResult run() {
    if (!RollbackRun.plays(plan)) {
      return runWithOneHistory();
    }
    RollbackRun run = new RollbackRun(plan, cluster);
    try {
      run.run();
      return result(null, run.acknowledgements());
    } catch (Violation e) {
      return result(e, run.acknowledgements());
    }
  }

  private SimulationResult runWithOneHistory() {
    Violation violation = null;
    Succession succession = null;
    try {
      ChangeRequests changes = new ChangeRequests(cluster, history);
      RunContext run =
          new RunContext(
              plan,
              cluster,
              workload,
              new Operator(cluster),
              history,
              changes,
              new GuardedCommands(cluster, coverage, plan.options().isAutoFinalizeUpgrade()),
              origin);
      HealthyMembers.watch(cluster, plan);
      ReadyMembers.watch(cluster);
      if (origin != null) {
        run.commands().inherit(origin.formerCommands());
        origin.prepare(cluster, run.operator());
      }
      succession = new FaultInjector(run, foreign).run();
      if (succession == null) {
        probe.stopChoosing();
        new LivenessPhase(run).run();
      }
      changes.check();
      cluster.finish();
      workload.finish();
      if (recording != null) {
        recording.finish();
      }
    } catch (Violation e) {
      violation = e;
    }
    SimulationResult result = result(violation, workload.count(Outcome.APPLIED));
    return succession == null || violation != null
        ? result
        : result.followedBy(
            new Simulation(succession.plan(), null, false, recording, succession).run());
  }

  private SimulationResult result(Violation violation, long applied) {
    SimLoop loop = cluster.world().loop();
    probe.addTo(coverage);
    for (WorldMark mark : WorldMark.values()) {
      coverage.add(mark.name(), loop.count(mark));
    }
    return new SimulationResult(
        plan,
        violation == null ? null : violation.oracleId(),
        violation == null ? null : cluster.world().report(violation, REPORT_LINES),
        loop.traceHash(),
        loop.nowNanos() / NANOS_PER_MS,
        loop.executedEvents(),
        applied,
        workload.count(Outcome.REJECTED),
        workload.count(Outcome.UNKNOWN),
        coverage);
  }
}
