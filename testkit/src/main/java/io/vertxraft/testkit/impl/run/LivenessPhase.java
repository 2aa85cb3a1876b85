package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.Bootstrap;
import io.vertxraft.DivergenceAction;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.testkit.impl.oracle.Violation;
import io.vertxraft.testkit.impl.run.SimulationPlan.Ending;
import io.vertxraft.testkit.impl.sim.ClientOperation.Outcome;
import io.vertxraft.testkit.impl.sim.WorldMark;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Checks liveness after the faults have ended. Clients keep writing, and every pending membership
 * change must end. A random majority of the initial members, the core, is then made healthy, while
 * the others stay broken permanently. The core must serve within 40 election timeouts, converge
 * within 120, and then keep its leader. Times are in election timeouts.
 *
 * <p>Liveness is not required once fewer than a majority of the voters still have the disks that
 * the configuration records for them. Safety is still checked in such runs.
 */
final class LivenessPhase {
  private static final int SERVES_WITHIN = 20;
  private static final int CONVERGES_WITHIN = 60;
  private static final int STABLE_FOR = 30;

  /** Long enough for every member's election timer to expire, whatever its clock rate. */
  private static final int STABLE_FOR_MIN = 4;

  /** Allows for membership changes that must end before the last one. */
  private static final int MEMBERS_WITHIN = 100;

  /** Commands per second while the leader's stability is judged. */
  private static final double LIGHT_LOAD = 3;

  static final long CLEAN_DELAY_NANOS = 500_000;

  private final RunContext run;
  private final SimCluster cluster;
  private final Workload workload;
  private final SimulationPlan plan;
  private final LivenessClock clock;
  private final List<SimNode> core = new ArrayList<>();
  private final long unitMs;
  private final long restMs;

  LivenessPhase(RunContext run) {
    this.run = run;
    this.cluster = run.cluster();
    this.workload = run.workload();
    this.plan = run.plan();
    this.clock = new LivenessClock(run);
    this.unitMs = clock.unitMs();
    // No longer than the fault phase: the same time spent on more seeds finds more bugs.
    this.restMs = Math.min(STABLE_FOR * unitMs, Math.max(STABLE_FOR_MIN * unitMs, plan.ms()));
  }

  /**
   * Repairs the core, breaks the other members, and checks that the core works.
   *
   * @throws Violation L2 if it does not, L3 if a membership change does not end, L6 if it fails
   *     under load, L8 if it fails on slow disks, I14 if work stays in flight permanently
   */
  void run() {
    cluster.nodes().forEach(this::finishOperations);
    if ((plan.changesMembers() || run.origin() != null || !coreSuffices()) && !reunite()) {
      cluster.world().loop().reached(WorldMark.QUORUM_LOST_FOR_GOOD);
      workload.stop();
      return;
    }
    core.clear();
    plan.ending().core().forEach(id -> core.add(cluster.node(id)));
    mend();
    serve();
    becomesReady();
    converge();
    long healthySince = cluster.world().loop().nowNanos();
    for (Fault fault : plan.faults()) {
      if (fault.kind() == FaultKind.SERVE_UNDER_LOAD) {
        healthySince = new LoadTrial(run, clock, core).play(fault.value());
        converge();
      }
    }
    staysStable();
    comesToRest();
    String late = workload.timedOutSince(healthySince);
    // A forwarded command that a later one overtakes is dropped. Real transports keep the order.
    if (late != null && (plan.links().connections() || plan.has(FaultKind.SERVE_UNDER_LOAD))) {
      throw clock.violation("L6", "a request to a healthy group timed out: " + late);
    }
    bearsALostLink();
    strangersStayOut();
    if (plan.has(FaultKind.SERVE_UNDER_LOAD)) {
      new ReplayTrial(run, clock, core).play();
      converge();
    }
    for (Fault fault : plan.faults()) {
      if (fault.kind() == FaultKind.SLOW_ALL_DISKS) {
        new SlowDiskTrial(run, clock, core, fault.value()).play();
        converge();
      }
    }
    workload.settle(core);
  }

  /** Restarts a node to complete a rolling upgrade, or to end an isolation or a hanging save. */
  private void finishOperations(SimNode node) {
    Deployment deployment = node.deployment();
    int version =
        cluster.nodes().stream().mapToInt(each -> each.deployment().version()).max().orElse(0);
    deployment.repair();
    boolean hangs = run.origin() != null && run.origin().mayHangInGap(node);
    if (hangs) {
      node.saving(0, 0);
    }
    // A data member may stay down, for which a witness needs more than a tiny limit.
    boolean isTight =
        node.isWitness()
            && node.options().getWitnessLogBytesMax() < RaftOptions.DEFAULT_WITNESS_LOG_BYTES_MAX;
    node.nextOptions().setWitnessLogBytesMax(RaftOptions.DEFAULT_WITNESS_LOG_BYTES_MAX);
    if (hangs || isTight || deployment.version() < version || deployment.mayDiverge()) {
      deployment.version(version);
      node.nextOptions().setDivergenceAction(DivergenceAction.ALARM);
      if (node.machine().isUp()) {
        node.machine().kill();
      }
    }
  }

  /**
   * Returns whether the planned core can work without the others. It cannot if too few of its
   * voters count, or before the first commit, because a bootstrap needs all initial members.
   */
  private boolean coreSuffices() {
    List<String> ids = plan.ending().core();
    Set<String> fragile = plan.fragile();
    Predicate<SimNode> isSolid =
        node -> ids.contains(node.nodeId()) && !fragile.contains(node.nodeId());
    return cluster.ledger().lastIndex() > 0 && run.history().isCountingQuorum(isSolid);
  }

  /**
   * Repairs all nodes. Under load, any change in progress ends, the planned changes follow, and a
   * last change restores the initial membership, which the rest of this phase assumes.
   *
   * @return false if fewer than a majority of the voters count, so that liveness cannot be required
   */
  private boolean reunite() {
    mendLinks();
    cluster.nodes().forEach(this::makeWhole);
    core.addAll(cluster.nodes());
    clock.mended(cluster.nodes());
    if (!followersCanCatchUpUnderLoad()) {
      workload.pause();
    }
    // The last request is retried until it times out.
    cluster.run(plan.options().getApplyTimeoutMs() + unitMs);
    MembershipTraffic members = new MembershipTraffic(cluster, run.changes(), plan);
    if (!areBack(members) && !(foundAnew() && areBack(members))) {
      if (!hasCountingQuorum()) {
        return false;
      }
      throw clock.violation(
          "L2",
          "the initial membership could not be restored; last failure: "
              + run.changes().lastFailure());
    }
    SimNode deceived = members.whoTakesItselfForAMember();
    if (deceived != null) {
      throw clock.violation(
          "R-40", deceived.nodeId() + " was removed from the group and was not notified");
    }
    if (followersCanCatchUpUnderLoad() && new ChangeTrials(run, clock).play()) {
      clock.require(areBack(members), "the initial membership could not be restored");
    }
    if (!clock.happens(() -> run.changes().unanswered() == null, SERVES_WITHIN)) {
      throw clock.violation("L3", run.changes().unanswered());
    }
    return true;
  }

  /** A leader that keeps no log for its followers may compact faster than they fetch snapshots. */
  private boolean followersCanCatchUpUnderLoad() {
    return plan.options().getSnapshots().getRetainForFollowersBytesMax()
        == SnapshotOptions.DEFAULT_RETAIN_FOR_FOLLOWERS_BYTES_MAX;
  }

  /** A voter whose disk has lost entries abstains until it has them again. */
  private boolean hasCountingQuorum() {
    if (run.origin() != null && !run.history().newest().isKnown()) {
      // Only the directories that the operator has prepared count in the first election.
      return cluster.nodes().stream().limit(plan.members()).noneMatch(run.origin()::hasLostItsDisk);
    }
    Set<String> fragile = plan.fragile();
    List<SimNode> founders = cluster.nodes().subList(0, plan.members());
    boolean mayBootstrap =
        founders.stream().anyMatch(node -> node.options().getBootstrap() == Bootstrap.AUTO)
            && founders.stream().noneMatch(this::waitsForLostBootstrap);
    return (cluster.ledger().lastIndex() > 0 || mayBootstrap)
        && run.history()
            .isCountingQuorum(node -> !fragile.contains(node.nodeId()) || !node.hasLostEntries());
  }

  /**
   * A node that has heard of a bootstrap waits for it, even if its only log has been lost since.
   */
  private boolean waitsForLostBootstrap(SimNode node) {
    return node.isRunning()
        && node.runtime().core().bootstrap().knowsOfGroup()
        && cluster.nodes().stream().allMatch(n -> n.log().lastIndex() == 0 || n.hasLostEntries());
  }

  private boolean areBack(MembershipTraffic members) {
    boolean back = false;
    for (int i = 0; i < MEMBERS_WITHIN && !back && !clock.isHopeless(); i++) {
      members.askForFounders();
      back = clock.happens(members::foundersAreBack, 2);
      if (!back && i >= SERVES_WITHIN / 2 && cluster.leader() == null && !hasCountingQuorum()) {
        break;
      }
    }
    return back;
  }

  private void mendLinks() {
    cluster.network().healAll();
    cluster.network().forgetLate();
    cluster
        .network()
        .eachLink(
            link ->
                link.delay(CLEAN_DELAY_NANOS)
                    .jitter(CLEAN_DELAY_NANOS)
                    .dropProbability(0)
                    .duplicateProbability(0)
                    .lateReplay(0, 1)
                    .bytesPerSecond(0));
  }

  /** Repairs a node, and replaces a directory that is not its own with an empty one. */
  private void makeWhole(SimNode node) {
    if (node.isStranger()) {
      node.takeOut();
      node.machine().disk().empty();
    }
    mend(node);
  }

  private void mend(SimNode node) {
    boolean stuck = isStuck(node);
    node.machine().disk().heal();
    node.machine().cancelStorageCrash();
    if (stuck && node.machine().isUp()) {
      node.machine().kill();
    }
    cluster.restart(node);
  }

  private void mend() {
    Ending ending = plan.ending();
    mendLinks();
    for (List<String> cut : ending.cuts()) {
      cluster.network().cutOneWay(cut.get(0), cut.get(1));
    }
    // The cuts deny an outsider a quorum of all initial members, but not the smaller one that
    // remains while a voter is demoted.
    boolean isQuorumSmaller =
        run.history().newest().isKnown()
            && run.history().newest().configuration().voters().size() < plan.members();
    for (SimNode node : cluster.nodes()) {
      // A stalled node outside the core stays stalled. If it woke later and read old replies, it
      // would legitimately start another election.
      boolean stays = ending.down().contains(node.nodeId()) || isStuck(node) || isQuorumSmaller;
      if (stays && !core.contains(node) && node.machine().isUp()) {
        node.machine().crash();
      }
    }
    core.forEach(this::makeWhole);
    clock.mended(core);
    cluster.serveFrom(ending.core());
  }

  private boolean isStuck(SimNode node) {
    return node.machine().isFrozen()
        || node.machine().disk().isStalled()
        // Corruption is detected at the next start and then repaired from the other members.
        || !node.machine().disk().damaged(plan.options().getGroupId()).isEmpty();
  }

  private void serve() {
    long before = workload.count(Outcome.APPLIED);
    // High enough that some commands reach the leader even without forwarding.
    workload.start(Math.max(50, plan.load().commandsPerSecond()));
    BooleanSupplier serves = () -> workload.count(Outcome.APPLIED) > before;
    clock.require(
        clock.happens(serves, SERVES_WITHIN)
            || (foundAnew() && clock.happens(serves, SERVES_WITHIN)),
        format(
            "no command was applied within %d election timeouts after %s was healthy",
            2 * SERVES_WITHIN, plan.ending().core()));
  }

  /**
   * Applies the operator's remedy for a failed bootstrap. If members are corrupt or partitioned
   * before the first commit, the empty members wait, because they know of entries that may have
   * been committed. The remedy wipes the corrupt members and stops the others.
   *
   * @return false if the group is not in this state
   */
  private boolean foundAnew() {
    if (cluster.ledger().lastIndex() > 0) {
      return false;
    }
    for (SimNode node : cluster.nodes()) {
      if (!core.contains(node) && node.machine().isUp()) {
        node.machine().crash();
      }
    }
    for (SimNode node : core.stream().filter(SimNode::hasLostEntries).toList()) {
      node.takeOut();
      node.machine().disk().empty();
      cluster.restart(node);
    }
    return true;
  }

  private void becomesReady() {
    BooleanSupplier areReady =
        () ->
            core.stream().allMatch(node -> node.isRunning() && node.runtime().core().isRecovered());
    if (followersCanCatchUpUnderLoad() && !clock.happens(areReady, CONVERGES_WITHIN)) {
      throw clock.violation("L6", "a healthy member did not become ready under load");
    }
  }

  private void converge() {
    workload.pause();
    clock.require(
        clock.happens(() -> cluster.hasConverged(core), CONVERGES_WITHIN),
        format(
            "the logs of the members %s did not converge within %d election timeouts",
            plan.ending().core(), 2 * CONVERGES_WITHIN));
  }

  private void comesToRest() {
    workload.stop();
    clock.require(
        clock.happens(() -> cluster.hasConverged(core), CONVERGES_WITHIN),
        "the healthy majority did not converge after the load ended");
    // Every command has an outcome once its deadline has passed.
    cluster.run(plan.options().getApplyTimeoutMs() + unitMs);
    for (SimNode node : core) {
      // A session keep-alive may be in flight.
      if (!cluster.runUntil(() -> node.runtime().proposalsInFlight() == 0, unitMs)) {
        int left = node.runtime().proposalsInFlight();
        throw cluster.violation(
            "I14",
            format("%s counts %d commands as in flight that never complete", node.nodeId(), left));
      }
    }
  }

  private void staysStable() {
    // A member with a higher priority may still take over.
    cluster.run(plan.options().getApplyTimeoutMs() + unitMs);
    SimNode leader = cluster.leaderAmong(core);
    clock.require(leader != null, "the healthy majority lost its leader after it had converged");
    long term = leader.term();
    workload.start(LIGHT_LOAD);
    cluster.run(restMs);
    requireLeads(leader, term, "the majority was healthy");
  }

  /**
   * Checks that a follower that loses only its link to the leader does not depose it while a
   * majority can reach the leader, nor after the link is restored (thesis 9.6).
   */
  private void bearsALostLink() {
    if (core.size() - 1 <= plan.members() / 2) {
      return;
    }
    SimNode leader = cluster.leaderAmong(core);
    SimRandom random = cluster.world().loop().random("lost link");
    SimNode follower = leader;
    while (follower == leader) {
      follower = core.get((int) random.below(core.size()));
    }
    long term = leader.term();
    cluster.network().cutOneWay(leader.nodeId(), follower.nodeId());
    if (random.chance(0.5)) {
      cluster.network().cutOneWay(follower.nodeId(), leader.nodeId());
    }
    cluster.run(restMs);
    requireLeads(leader, term, format("%s lost its link to the leader", follower.nodeId()));
    cluster.network().heal(leader.nodeId(), follower.nodeId());
    cluster.run(restMs);
    requireLeads(leader, term, format("%s was reconnected", follower.nodeId()));
    // A state machine's timers may still be appending entries.
    clock.require(
        cluster.hasConverged(core)
            || clock.happens(() -> cluster.hasConverged(core), STABLE_FOR_MIN),
        "the healthy majority did not converge after a link was restored");
  }

  /**
   * Checks that a node with a foreign directory is rejected, reports the cause, and harms no
   * member. The cause is asserted on the failure message, because operators depend on that text.
   */
  private void strangersStayOut() {
    for (SimNode node : cluster.nodes()) {
      if (!node.isStranger()) {
        continue;
      }
      SimNode leader = cluster.leaderAmong(core);
      long term = leader.term();
      core.forEach(member -> cluster.network().heal(member.nodeId(), node.nodeId()));
      if (node.machine().isUp()) {
        node.machine().kill();
      }
      mend(node);
      cluster.runUntil(node::hasFailed, STABLE_FOR * unitMs);
      Future<RaftStatus> status = node.runtime().status();
      cluster.run(unitMs);
      String said = status.succeeded() ? status.result().getFailure() : null;
      MembershipEntry.Member known = leader.memberships().inForce().member(node.nodeId());
      if (said == null && status.succeeded() && known != null && known.isAbsent()) {
        // A leader does not claim a member that never took part, which then only raises alarms.
        said = status.result().getAlarms().toString();
      }
      if (said == null || !said.contains(node.strangeness())) {
        throw cluster.violation(
            "R-49",
            format(
                "the failure of %s, which has a wrong directory, must contain \"%s\" but is:"
                    + " %s; %s, alarms %s",
                node.nodeId(),
                node.strangeness(),
                said,
                node.describe(),
                status.succeeded() ? status.result().getAlarms() : status.cause()));
      }
      requireLeads(leader, term, format("%s had a directory that is not its own", node.nodeId()));
    }
  }

  private void requireLeads(SimNode leader, long term, String event) {
    clock.require(
        cluster.leaderAmong(core) == leader && leader.term() == term,
        format(
            "%s lost its leadership of term %d, although a majority could reach it, when %s",
            leader.nodeId(), term, event));
  }
}
