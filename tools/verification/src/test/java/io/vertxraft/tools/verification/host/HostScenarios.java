package io.vertxraft.tools.verification.host;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Consistency;
import io.vertxraft.GroupOptions;
import io.vertxraft.Member;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.PreVoteRequest;
import io.vertxraft.protocol.TimeoutNow;
import io.vertxraft.testkit.impl.oracle.Violation;
import io.vertxraft.tools.verification.host.HostTraffic.Sent;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * One script for each rule of hosted groups. Several mechanisms back each other up, so most scripts
 * drop the messages of all but one.
 */
public final class HostScenarios {
  private static final long T = RaftOptions.DEFAULT_ELECTION_TIMEOUT_MS;
  private static final String G = "g";

  /** The rule that an unnecessary election or a misplaced leadership violates. */
  private static final String STABILITY = "R-37";

  private static final Map<String, Runnable> SCRIPTS =
      Map.ofEntries(
          Map.entry("node-loss-wakes-nobody", HostScenarios::failoverNeedsNoRequest),
          Map.entry("follower-sleeps-again-by-itself", HostScenarios::aRefusedVoteStillWakes),
          Map.entry("leader-stops-after-sending", HostScenarios::quiescenceIsAcknowledged),
          Map.entry("leader-hash-ignored", HostScenarios::aLiveNodeIsNotALiveLeader),
          Map.entry("stalled-host-answers-pings", HostScenarios::stalledNodesLoseLeadership),
          Map.entry(
              "returning-follower-never-repaired", HostScenarios::aReturningFollowerIsRepaired),
          Map.entry("epoch-ignored", HostScenarios::aRestartedFollowerLearnsLeaderAndCommitIndex),
          Map.entry("feature-bit-assumed", HostScenarios::quiescenceIsNegotiated),
          Map.entry("quiescence-during-a-change", HostScenarios::transfersStayAwake),
          Map.entry("waking-renews-the-lease", HostScenarios::wakingRenewsNoLease),
          Map.entry("incarnation-reused", HostScenarios::aReplicaThatIsAddedAgainIsANewVoter),
          Map.entry("deletion-before-tombstone", HostScenarios::destroyedGroupsStayDestroyed),
          Map.entry("deletion-on-append", HostScenarios::dataIsDeletedOnlyAfterACommittedRemoval),
          Map.entry("founders-not-stored", HostScenarios::creationSurvivesRestarts),
          Map.entry("balancing-to-a-recovering-node", HostScenarios::leadersMoveOnlyToHealthyNodes),
          Map.entry("drain-means-priority-0", HostScenarios::drainedNodesCanStillLead),
          Map.entry(
              "empty-host-trusts-the-first-roster", HostScenarios::emptyHostsJoinNoUnnamedCluster));

  private HostScenarios() {}

  /**
   * Plays the script that finds the named injected bug.
   *
   * @return the id and the report of the violated invariant; empty if there is none
   */
  public static List<String> play(String bug) {
    try {
      SCRIPTS.get(bug).run();
      return List.of();
    } catch (Violation e) {
      return List.of(e.oracleId(), e.getMessage());
    }
  }

  /** A new deployment of n3 and n4 reuses the address of the n3 that a cluster has lost. */
  private static void emptyHostsJoinNoUnnamedCluster() {
    SimHosts hosts = hosts(4);
    List<Member> all = hosts.host("n1").options().getNodes();
    for (String id : List.of("n1", "n2", "n3")) {
      hosts.host(id).options().setNodes(all.subList(0, 3));
      hosts.await(hosts.host(id).start());
    }
    hosts.create(G, "n1", "n2", "n3");
    SimHost fresh = hosts.host("n3");
    fresh.wipe();
    fresh.options().setNodes(all.subList(2, 4));
    hosts.await(fresh.start());

    if (hosts.runUntil(() -> fresh.api().parts().roster().exists() || fresh.stores(G), 60 * T)) {
      throw hosts.violation("I38", "n3 has joined a cluster that its options do not name");
    }
  }

  private static SimHosts hosts(int size) {
    return new SimHosts(1, size, new RaftHostOptions().setBalanceLeaders(false));
  }

  /** Returns hosts with a quiescent group on n1, n2 and n3, which n1 leads. */
  private static SimHosts quiescent(int size) {
    return quiescent(hosts(size));
  }

  private static SimHosts quiescent(SimHosts hosts) {
    hosts.startAll().create(G, "n1", "n2", "n3");
    ledByFirst(hosts);
    awaitQuiescence(hosts);
    return hosts;
  }

  private static void ledByFirst(SimHosts hosts) {
    if (!leads(hosts, "n1")) {
      hosts.await(hosts.leader(G).host().node(G).transferLeadership("n1"));
    }
  }

  private static void awaitQuiescence(SimHosts hosts) {
    hosts.require(() -> hosts.isQuiescent(G), 10 * T, "the group becomes quiescent");
    hosts.run(T);
  }

  private static boolean leads(SimHosts hosts, String nodeId) {
    SimReplica leader = hosts.leader(G);
    return leader != null && leader.nodeId().equals(nodeId) && leader.core().isReady();
  }

  private static void awaitSuccessor(SimHosts hosts, long limitMs) {
    hosts.require(() -> leads(hosts, "n2") || leads(hosts, "n3"), limitMs, "n1 is replaced");
  }

  private static void never(
      SimHosts hosts, BooleanSupplier state, long ms, String rule, String what) {
    if (hosts.runUntil(state, ms)) {
      throw hosts.violation(rule, what);
    }
  }

  /** Drops the comparison of leader lists, which repairs any lost wake-up. */
  private static void withoutComparison(SimHosts hosts) {
    hosts.traffic().drop(sent -> sent.mentions("leaders.compare"));
  }

  /** Drops the group's messages from and to a node; its pings continue. */
  private static Runnable silence(SimHosts hosts, String nodeId) {
    return hosts
        .traffic()
        .drop(
            sent ->
                sent.message() != null && (sent.from().equals(nodeId) || sent.to().equals(nodeId)));
  }

  /** Drops the messages with which a follower would wake its group, until it is sent one. */
  private static void passive(SimHosts hosts, String nodeId) {
    withoutComparison(hosts);
    boolean[] addressed = {false};
    hosts
        .traffic()
        .drop(
            sent -> {
              if (!G.equals(sent.groupId())) {
                return false;
              }
              addressed[0] |= sent.message() instanceof Heartbeat && sent.to().equals(nodeId);
              return !addressed[0] && sent.message() != null && sent.from().equals(nodeId);
            });
  }

  private static void forbidElections(SimHosts hosts) {
    hosts
        .traffic()
        .drop(
            sent -> {
              if (sent.message() instanceof PreVoteRequest) {
                hosts
                    .loop()
                    .fail(STABILITY, sent.from() + " campaigns against a live leader", null);
              }
              return false;
            });
  }

  /** Commits a command without n3, and lets n1 and n2 become quiescent. */
  private static void leaveThirdBehind(SimHosts hosts) {
    hosts.network().isolate("n3");
    hosts.write("n1", G);
    hosts.require(
        () -> hosts.host("n1").replica(G).isQuiescent(),
        10 * T,
        "a dead follower keeps nobody awake");
  }

  private static void failoverNeedsNoRequest() {
    SimHosts hosts = quiescent(3);
    hosts.host("n1").crash();
    awaitSuccessor(hosts, 3 * T);
  }

  /** Only n3 misses the leader, and only n2 can win. */
  private static void aRefusedVoteStillWakes() {
    SimHosts hosts = quiescent(3);
    leaveThirdBehind(hosts);
    withoutComparison(hosts);
    silence(hosts, "n1");
    hosts.network().healAll();
    awaitSuccessor(hosts, 10 * T);
  }

  private static void quiescenceIsAcknowledged() {
    SimHosts hosts = quiescent(3);
    hosts.write("n1", G);
    forbidElections(hosts);
    int[] lost = {0};
    hosts.traffic().drop(sent -> asksThirdToQuiesce(sent) && lost[0]++ < 3);
    hosts.run(6 * T);
    awaitQuiescence(hosts);
  }

  private static boolean asksThirdToQuiesce(Sent sent) {
    return sent.to().equals("n3")
        && sent.message() instanceof Heartbeat beat
        && beat.quiesceIndex() > 0;
  }

  private static void aLiveNodeIsNotALiveLeader() {
    SimHosts hosts = quiescent(3);
    silence(hosts, "n1");
    hosts.await(hosts.api("n1").stopReplica(G));
    awaitSuccessor(hosts, 5 * T);
  }

  private static void stalledNodesLoseLeadership() {
    SimHosts hosts = quiescent(3);
    for (int loop = 0; loop < hosts.host("n1").loops(); loop++) {
      hosts.host("n1").stallLoop(loop, 60 * T);
    }
    awaitSuccessor(hosts, 6 * T);
  }

  private static void aReturningFollowerIsRepaired() {
    SimHosts hosts = quiescent(3);
    leaveThirdBehind(hosts);
    passive(hosts, "n3");
    hosts.network().healAll();
    hosts.require(() -> hosts.hasConverged(G), 3 * T, "n3 catches up");
  }

  /** The restart is so quick that n3 is never seen as down. */
  private static void aRestartedFollowerLearnsLeaderAndCommitIndex() {
    SimHosts hosts = quiescent(3);
    passive(hosts, "n3");
    hosts.host("n3").crash();
    hosts.host("n3").start();
    hosts.require(
        () -> hosts.replicas(G).size() == 3 && hosts.hasConverged(G),
        5 * T,
        "n3 learns the commit index");
  }

  private static void quiescenceIsNegotiated() {
    SimHosts hosts = hosts(3);
    hosts.hosts().forEach(host -> host.startPlain(G, "n1", "n2", "n3"));
    hosts.require(() -> hosts.hasConverged(G), 10 * T, "the plain nodes converge");
    for (String nodeId : List.of("n1", "n2")) {
      hosts.run(T);
      hosts.host(nodeId).kill();
      hosts.startAll();
      hosts.require(
          () -> hosts.replicas(G).size() == 3 && hosts.hasConverged(G),
          10 * T,
          "the host adopts the group");
    }
    hosts.run(2 * T);
    ledByFirst(hosts);
    hosts.run(T);
    forbidElections(hosts);
    hosts.run(10 * T);
  }

  private static void transfersStayAwake() {
    SimHosts hosts = quiescent(new SimHosts(1, 3, new RaftHostOptions().setQuiesceAfterMs(T / 5)));
    hosts.traffic().drop(sent -> sent.message() instanceof TimeoutNow);
    Future<Void> transfer = hosts.host("n1").node(G).transferLeadership("n2");
    hosts.run(T / 10);
    never(
        hosts,
        () -> hosts.host("n1").replica(G).isQuiescent() && !transfer.isComplete(),
        15 * T,
        HostRecovery.QUIESCENCE,
        "n1 is quiescent during a transfer");
    hosts.require(transfer::isComplete, 0, "the transfer ends");
  }

  /** The others elect a leader while n1 sleeps and still receives their pings. */
  private static void wakingRenewsNoLease() {
    SimHosts hosts = quiescent(3);
    hosts.read("n1", G, Consistency.LEASE);
    awaitQuiescence(hosts);
    withoutComparison(hosts);
    silence(hosts, "n1");
    hosts.api("n2").group(G).apply(hosts.nextCommand());
    awaitSuccessor(hosts, 5 * T);
    long written = hosts.write(hosts.leader(G).nodeId(), G).count();
    Future<Buffer> read = hosts.api("n1").group(G).read(Consistency.LEASE, Buffer.buffer("?"));
    if (hosts.failureOf(read) == null && Tally.Reply.of(read.result()).count() < written) {
      throw hosts.violation("R-39", "the deposed leader n1 serves a stale read on its lease");
    }
  }

  private static void aReplicaThatIsAddedAgainIsANewVoter() {
    SimHosts hosts = quiescent(4);
    hosts.await(hosts.api("n1").moveReplica(G, "n3", "n4"));
    hosts.require(() -> !hosts.host("n3").stores(G), 10 * T, "n3 deletes its replica");
    hosts.await(hosts.api("n1").moveReplica(G, "n4", "n3"));
    awaitQuiescence(hosts);
  }

  private static void destroyedGroupsStayDestroyed() {
    SimHosts hosts = quiescent(3);
    hosts.host("n3").crash();
    hosts.await(hosts.api("n2").destroyGroup(G));
    hosts.host("n1").crash();
    hosts.host("n2").crash();
    hosts.startAll();
    hosts.require(
        () -> hosts.hosts().stream().noneMatch(host -> host.stores(G)),
        10 * T,
        "n3 deletes its replica");
    hosts.create(G, "n1", "n2", "n3");
    if (hosts.write("n3", G).count() != 1) {
      throw hosts.violation(DeletionOracle.DESTROYED, "the new group has the state of the old one");
    }
  }

  /** The configuration without n3 stays uncommitted, while n3 asks for the state of its group. */
  private static void dataIsDeletedOnlyAfterACommittedRemoval() {
    SimHosts hosts = quiescent(4);
    RaftCore leader = hosts.leader(G).core();
    BooleanSupplier isAppended =
        () -> !leader.configuration().isJoint() && !leader.configuration().isVoter("n3");
    Runnable release =
        hosts
            .traffic()
            .drop(
                sent ->
                    isAppended.getAsBoolean()
                        && (sent.message() instanceof AppendEntries
                            || (sent.message() != null && sent.to().equals("n3"))));
    hosts.api("n1").moveReplica(G, "n3", "n4");
    hosts.require(isAppended, 10 * T, "the leader appends the configuration without n3");
    hosts.run(8 * T);
    release.run();
    hosts.require(() -> !hosts.host("n3").stores(G), 20 * T, "n3 deletes its replica");
  }

  /** All nodes lose power when the creation is committed, before any initial member has started. */
  private static void creationSurvivesRestarts() {
    SimHosts hosts = hosts(4).startAll();
    hosts.create("first", "n4");
    AtomicBoolean isCommitted = new AtomicBoolean();
    Runnable release =
        hosts
            .traffic()
            .drop(
                sent -> {
                  boolean isStart = sent.mentions("group.create.start");
                  isCommitted.compareAndSet(false, isStart);
                  return isStart;
                });
    hosts.api("n4").createGroup(G, new GroupOptions().setReplicas("n1", "n2", "n3"));
    hosts.require(isCommitted::get, 5 * T, "the creation is committed");
    hosts.hosts().forEach(SimHost::crash);
    release.run();
    hosts.startAll();
    hosts.require(
        () -> hosts.replicas(G).size() == 3 && hosts.hasConverged(G), 30 * T, "the group starts");
  }

  private static void leadersMoveOnlyToHealthyNodes() {
    SimHosts hosts = new SimHosts(1, 3, new RaftHostOptions()).startAll();
    for (int i = 0; i < 9; i++) {
      hosts.create(G + i, "n1", "n2", "n3");
    }
    SimHost returning = hosts.host("n3");
    returning.kill();
    hosts.run(65 * T);
    returning.start();
    BooleanSupplier leadsAny =
        () -> returning.replicas().stream().anyMatch(r -> r.core().isLeader());
    never(hosts, leadsAny, 9 * T, STABILITY, "n3 is made a leader just after its restart");
    hosts.require(leadsAny, 10 * T, "n3 is made a leader");
  }

  /** Only the drained n2 has the whole log. */
  private static void drainedNodesCanStillLead() {
    SimHosts hosts = quiescent(3);
    hosts.await(hosts.api("n2").drain());
    leaveThirdBehind(hosts);
    hosts.host("n1").crash();
    hosts.network().healAll();
    awaitSuccessor(hosts, 10 * T);
  }
}
