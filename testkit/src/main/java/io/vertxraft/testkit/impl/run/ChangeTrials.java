package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.MembershipReport;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.testkit.impl.oracle.CommitLedger;
import io.vertxraft.testkit.impl.sim.WorldMark;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Checks Membership Progress (L3) with the changes that a plan schedules for the liveness phase.
 * All nodes are healthy except for one handicap, and clients write steadily. Each change must end
 * in bounded time, and writes must continue after it.
 */
final class ChangeTrials {
  private static final int ENDS_WITHIN = 20;
  private static final int ATTEMPTS_MAX = 10;
  private static final int SILENCE_UNITS = 5;
  private static final double LOAD = 40;

  /** High enough that several entries are always in flight to a distant member. */
  private static final double LOAD_WITH_DISTANCE = 200;

  /** So far below the minimum of free space that compaction does not end the shortage. */
  private static final long FULL_DISK_FREE_BYTES = 256 * 1024;

  private static final long NANOS_PER_MS = 1_000_000;
  private static final String NEVER_STARTED = "n99";
  private static final String UNKNOWN_ID = "n98";

  private final RunContext run;
  private final SimCluster cluster;
  private final LivenessClock clock;

  ChangeTrials(RunContext run, LivenessClock clock) {
    this.run = run;
    this.cluster = run.cluster();
    this.clock = clock;
  }

  /** Plays all trials of the plan, and returns whether there was one. */
  boolean play() {
    boolean played = false;
    for (Fault fault : run.plan().faults()) {
      Consumer<SimRandom> trial =
          switch (fault.kind()) {
            case CHANGE_WITH_DISTANT_MEMBER -> this::withDistantMember;
            case CHANGE_WITH_FULL_DISK -> this::withFullDisk;
            case CHANGE_WITH_WRONG_NODE -> this::withWrongNode;
            default -> null;
          };
      if (trial != null && cluster.nodes().size() >= 4) {
        run.workload().start(LOAD);
        trial.accept(new SimRandom(fault.value(), "trial"));
        run.changes().check();
        played = true;
      }
    }
    run.workload().start(run.plan().load().commandsPerSecond());
    return played;
  }

  /** Makes three random nodes the voters, and returns them, followed by the other nodes. */
  private List<String> threeVoters(SimRandom random) {
    List<String> ids = new ArrayList<>();
    cluster.nodes().forEach(node -> ids.add((int) random.below(ids.size() + 1), node.nodeId()));
    succeed(MembershipTraffic.onlyVoters(cluster, ids.subList(0, 3)), "all nodes were healthy");
    List<SimNode> voters = ids.subList(0, 3).stream().map(cluster::node).toList();
    require(
        () -> voters.stream().allMatch(this::isCountingVoter),
        format("the voters %s did not all become eligible for the quorum", ids.subList(0, 3)));
    return ids;
  }

  private boolean isCountingVoter(SimNode node) {
    MembershipEntry newest = run.history().newest();
    return !newest.isJoint()
        && MembershipHistory.isOnRecordedDisk(newest, node)
        && newest.member(node.nodeId()).votes();
  }

  private void withDistantMember(SimRandom random) {
    List<String> ids = threeVoters(random);
    boolean recovers = random.chance(0.3);
    SimNode distant = cluster.node(ids.get(recovers ? 0 : 3));
    long roundTripMs = roundTripMs(random);
    String handicap = format("%s had a round trip of %d ms", distant.nodeId(), roundTripMs);
    setDelay(distant, roundTripMs * NANOS_PER_MS / 2);
    run.workload().start(windowMin() > 1_000 ? LOAD_WITH_DISTANCE : LOAD);
    if (recovers && run.history().isCountingQuorum(node -> node != distant)) {
      distant.takeOut();
      distant.machine().disk().empty();
      distant.bootstrapOnNewDisk(Bootstrap.NEVER);
      cluster.boot(distant);
      require(() -> isCountingVoter(distant), "a lost disk was not recovered when " + handicap);
    } else if (!recovers) {
      Member member = cluster.member(distant.nodeId());
      succeed(random.chance(0.7) ? change().add(member) : change().addLearner(member), handicap);
    }
    setDelay(distant, LivenessPhase.CLEAN_DELAY_NANOS);
    cluster.world().loop().reached(WorldMark.CHANGED_WITH_DISTANT_MEMBER);
  }

  /** Draws a round trip at which the replication window still carries several times the load. */
  private long roundTripMs(SimRandom random) {
    long byTimeout = run.plan().options().getElectionTimeoutMs() / 4;
    long byWindow = (long) (1_000 * windowMin() / (8 * LOAD));
    return Math.max(1, Math.min(byWindow, random.between(byTimeout / 2, byTimeout)));
  }

  /** Returns the smallest number of entries that a node keeps in flight to a follower. */
  private long windowMin() {
    return cluster.nodes().stream()
        .map(SimNode::options)
        .mapToLong(
            each -> (long) each.getAppendEntriesMax() * each.getReplicationMessagesInFlightMax())
        .min()
        .orElseThrow();
  }

  /** Without jitter, the links keep the order of messages, as connections do. */
  private void setDelay(SimNode node, long nanos) {
    for (SimNode other : cluster.nodes()) {
      cluster.network().link(node.nodeId(), other.nodeId()).delay(nanos).jitter(0);
      cluster.network().link(other.nodeId(), node.nodeId()).delay(nanos).jitter(0);
    }
  }

  private void withFullDisk(SimRandom random) {
    List<String> ids = threeVoters(random);
    SimNode full = cluster.node(ids.get(0));
    String handicap = format("the disk of %s was full", full.nodeId());
    full.machine().disk().freeBytes(FULL_DISK_FREE_BYTES);
    cluster.run(2 * clock.unitMs());
    requireWrites(handicap);
    Member spare = cluster.member(ids.get(3));
    switch ((int) random.below(5)) {
      case 0 -> succeed(change().replace(full.nodeId(), spare), handicap);
      case 1 -> succeed(change().remove(full.nodeId()), handicap);
      case 2 -> end(change().add(spare), handicap);
      case 3 -> end(change().replace(ids.get(1), spare), handicap);
      default -> end(change().remove(ids.get(1)), handicap);
    }
    requireWrites(handicap);
    full.machine().disk().freeSpace();
    cluster.world().loop().reached(WorldMark.CHANGED_WITH_FULL_DISK);
  }

  private void withWrongNode(SimRandom random) {
    List<String> ids = threeVoters(random);
    Member spare = cluster.member(ids.get(3));
    Member absent = cluster.member(NEVER_STARTED);
    String handicap = "it named a wrong node";
    switch ((int) random.below(3)) {
      case 0 -> end(change().replace(UNKNOWN_ID, spare), handicap);
      case 1 -> end(change().replace(ids.get(0), absent), handicap);
      default -> {
        succeed(change().addLearner(spare), "all nodes were healthy");
        end(change().remove(spare.getNodeId()).addLearner(absent), handicap);
      }
    }
    requireWrites(handicap);
    cluster.world().loop().reached(WorldMark.CHANGED_WITH_WRONG_NODE);
  }

  private MembershipChange change() {
    return new MembershipChange().setSilenceLimitMs(SILENCE_UNITS * clock.unitMs());
  }

  /** Repeats a change until it succeeds: a new leader may refuse it, or lose it. */
  private void succeed(MembershipChange change, String handicap) {
    Throwable failure = null;
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      failure = end(new MembershipChange(change), handicap);
      if (failure == null || ChangeRequests.fulfils(run.history().newest(), change)) {
        return;
      }
      cluster.run(2 * clock.unitMs());
    }
    throw clock.violation(
        "L3",
        format(
            "%s failed %d times when %s: %s",
            change, ATTEMPTS_MAX, handicap, failure.getMessage()));
  }

  /** Submits a change and waits for its end; returns its failure, or null. */
  private Throwable end(MembershipChange change, String handicap) {
    require(() -> cluster.leader() != null, "no leader was elected when " + handicap);
    SimNode asked = cluster.leader();
    int life = asked.life();
    Future<MembershipReport> outcome = run.changes().submit(asked, change);
    require(
        () ->
            (outcome.isComplete() || asked.life() != life) && !run.history().newest().isChanging(),
        format("%s did not end when %s", change, handicap));
    return outcome.isComplete()
        ? outcome.cause()
        : new IllegalStateException(asked.nodeId() + " restarted");
  }

  private void requireWrites(String handicap) {
    CommitLedger ledger = cluster.ledger();
    long before = ledger.lastIndex();
    require(() -> ledger.lastIndex() > before + 2, "writes stopped when " + handicap);
  }

  private void require(BooleanSupplier condition, String otherwise) {
    if (!clock.happens(condition, ENDS_WITHIN)) {
      throw clock.violation("L3", otherwise);
    }
  }
}
