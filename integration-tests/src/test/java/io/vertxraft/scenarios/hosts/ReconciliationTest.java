package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.inZones;
import static io.vertxraft.scenarios.hosts.OperatedHosts.assertRejected;
import static io.vertxraft.scenarios.hosts.OperatedHosts.createGroups;
import static io.vertxraft.scenarios.hosts.OperatedHosts.id;
import static io.vertxraft.scenarios.hosts.OperatedHosts.replicas;
import static io.vertxraft.scenarios.hosts.OperatedHosts.status;
import static io.vertxraft.scenarios.hosts.OperatedHosts.unbalanced;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.DrainOptions;
import io.vertxraft.DrainReport;
import io.vertxraft.DrainReport.Kind;
import io.vertxraft.DrainReport.Step;
import io.vertxraft.MembershipChange;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.StateMachine;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.wire.GroupRef;
import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.runtime.host.wire.ReplicaMessages.Move;
import io.vertxraft.spi.ProcessUse;
import io.vertxraft.testkit.impl.sim.SimScheduler;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import io.vertxraft.tools.verification.host.SimReplica;
import io.vertxraft.tools.verification.host.Tally;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The registry's leader makes the groups match its record. */
class ReconciliationTest {
  private static final long DELAY_MS = 10_000;
  private static final long MIB = 1 << 20;

  private SimHosts hosts;

  /** Takes no snapshots by default, so that its log remains its size. */
  private Supplier<StateMachine> filledState = () -> StateMachine.of(command -> null);

  private Set<String> voters(String groupId) {
    return hosts.leader(groupId).core().configuration().voters();
  }

  private String registryLeader() {
    return hosts.leader(Roster.REGISTRY).nodeId();
  }

  private List<Step> steps() {
    return hosts.hosts().stream()
        .filter(SimHost::isHost)
        .flatMap(host -> status(hosts, host.nodeId()).operations().stream())
        .flatMap(report -> report.steps().stream())
        .toList();
  }

  private static DrainOptions threeReplicas() {
    return new DrainOptions().setReplicaCount(3);
  }

  @Test
  void oneRebalanceGivesSingleCopiesAReplicaInEachZone() {
    hosts = inZones("aabbcc", unbalanced());
    createGroups(hosts, 6, "n1");
    DrainReport plan = hosts.await(hosts.api("n2").rebalance(threeReplicas().setDryRun(true)));
    hosts.run(10_000);
    assertThat(plan.steps()).hasSize(12).allMatch(step -> step.from() == null);
    assertThat(replicas(hosts)).containsExactly(6, 0, 0, 0, 0, 0);

    Future<DrainReport> report = hosts.api("n2").rebalance(threeReplicas());
    Set<Integer> sizes = new TreeSet<>();
    Set<Long> joining = new TreeSet<>();
    hosts.require(
        () -> {
          List<SimReplica> own = hosts.host("n1").replicas();
          own.stream()
              .filter(one -> one.groupId().startsWith("g"))
              .forEach(one -> sizes.add(one.core().configuration().voters().size()));
          joining.add(
              own.stream().mapToLong(one -> one.core().configuration().learners().size()).sum());
          return report.isComplete();
        },
        120_000,
        "the rebalance ends");

    assertThat(hosts.await(report).done()).isEqualTo(15);
    assertThat(sizes).doesNotContain(2);
    assertThat(Collections.max(joining)).isBetween(2L, 4L);
    assertThat(replicas(hosts)).containsOnly(3);
    for (int i = 0; i < 6; i++) {
      assertThat(voters(id(i)).stream().map(id -> hosts.host(id).options().getZone()))
          .containsExactly("a", "b", "c");
    }
    hosts.run(8_000);
    assertThat(status(hosts, registryLeader()).registry().gaps()).isEmpty();
    hosts.finish();
  }

  @Test
  void aNumberThatCannotBeReachedIsRefusedAndAHigherOneIsKept() {
    hosts = inZones("----", unbalanced());
    hosts.create("g", "n1", "n2", "n3", "n4");

    assertRejected(
        hosts.failureOf(hosts.api("n1").rebalance(new DrainOptions().setReplicaCount(5))),
        Rejected.Reason.MEMBERSHIP_REFUSED,
        "the cluster has 4 nodes");
    assertThat(hosts.failureOf(hosts.api("n1").decommission(threeReplicas())))
        .hasMessageContaining("only a rebalance");
    hosts.await(hosts.api("n1").replica("g").changeMembership(new MembershipChange().remove("n4")));
    assertThat(hosts.await(hosts.api("n1").rebalance(threeReplicas())).done()).isOne();
    assertThat(voters("g")).hasSize(4);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, DELAY_MS})
  void aRecordedNumberIsReachedUnaskedOnlyWithRepairs(long replaceAfterMs) {
    hosts = inZones("---", unbalanced().setReplaceAfterMs(replaceAfterMs));
    hosts.create("g", "n1");
    hosts.create("h", "n1", "n2", "n3");
    hosts.await(hosts.api("n2").setReplicaCount("g", 3));
    hosts.await(hosts.api("n2").setReplicaCount("h", 1));
    hosts.run(DELAY_MS - 2_000);
    assertThat(voters("g")).hasSize(1);

    hosts.run(3 * DELAY_MS);

    assertThat(voters("g")).hasSize(replaceAfterMs == 0 ? 1 : 3);
    assertThat(voters("h")).hasSize(3);
  }

  @Test
  void anAdditionThatWasPlannedForOtherMembersIsRefused() {
    hosts = inZones("----", unbalanced());
    hosts.create("g", "n1", "n2");
    HostParts parts = hosts.host("n4").api().parts();
    SimReplica leader = hosts.leader("g");
    GroupRef group = new GroupRef("g", leader.host().api().parts().replicas().get("g").identity());
    Move stale =
        new Move(group, null, List.of(parts.nodes().get("n3"), parts.nodes().get("n4")), 3, null);

    Future<?> answer =
        Future.future(
            reply ->
                parts
                    .scheduler()
                    .execute(
                        () ->
                            parts
                                .calls()
                                .call(leader.nodeId(), HostProtocol.ADD, stale)
                                .onComplete(reply)));

    assertThat(hosts.failureOf(answer)).hasMessageContaining("have changed");
  }

  enum Lost {
    DECOMMISSIONED,
    CALLED,
    LEADER
  }

  @ParameterizedTest
  @EnumSource
  void aDecommissionFinishesWhicheverNodeIsLost(Lost role) {
    hosts = inZones("------", unbalanced());
    createGroups(hosts, 12, "n4", "n5", "n6");
    String leader = registryLeader();
    String leaving = leader.equals("n6") ? "n5" : "n6";
    String called = leader.equals("n1") ? "n2" : "n1";
    String lost = role == Lost.LEADER ? leader : role == Lost.CALLED ? called : leaving;
    hosts.await(hosts.api(called).decommission(new DrainOptions().setNodeId(leaving).setWaitMs(0)));

    hosts.host(lost).kill();

    SimHost observer = hosts.host(lost.equals("n3") ? "n2" : "n3");
    hosts.require(
        () -> observer.api().parts().roster().state(leaving) == Roster.State.LEFT,
        300_000,
        leaving + " leaves");
    hosts.run(5_000);
    for (int i = 0; i < 12; i++) {
      assertThat(voters(id(i))).hasSize(3).doesNotContain(leaving);
    }
  }

  @Test
  void aCallWaitsForADecommissionWhoseNodeDies() {
    hosts = inZones("----", unbalanced());
    createGroups(hosts, 12, "n1", "n2", "n3");
    Future<DrainReport> report = hosts.api("n2").decommission(new DrainOptions().setNodeId("n1"));
    hosts.require(() -> replicas(hosts).get(3) > 0, 30_000, "a move begins");

    hosts.host("n1").kill();

    assertThat(hosts.await(report).finished()).isTrue();
    assertThat(replicas(hosts)).containsExactly(0, 12, 12, 12);
    hosts.run(3_000);
    assertThat(Stream.of("n2", "n3", "n4").map(id -> status(hosts, id).operations().size()))
        .containsExactly(1, 0, 0);
  }

  @Test
  void onlyCopiesOnANodeThatFailsDuringItsDecommissionAreGivenUpOnlyByTheirDestruction() {
    startFilled("----", 0);
    hosts.create("alone", "n4");
    List.of("n1", "n2", "n3").forEach(id -> heap(id, 70));
    DrainOptions options = new DrainOptions().setNodeId("n4");
    Future<DrainReport> report = hosts.api("n1").decommission(options);
    hosts.run(5_000);

    hosts.host("n4").kill();
    hosts.run(60_000);

    assertThat(report.isComplete()).isFalse();
    assertThat(steps()).singleElement().extracting(Step::problem).asString().contains("only copy");
    Future<DrainReport> repeated = hosts.api("n2").decommission(options);
    hosts.run(20_000);
    assertThat(repeated.isComplete()).isFalse();

    hosts.await(hosts.api("n2").forceDestroyGroup("alone"));
    assertThat(hosts.await(report).finished()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"---", "abbc"})
  void additionsWaitForANodeThatTheGroupNeeds(String zones) {
    hosts = inZones(zones, unbalanced());
    hosts.create("g", "n1");
    String last = "n" + zones.length();
    hosts.host(last).kill();
    hosts.run(5_000);
    Future<DrainReport> report = hosts.api("n1").rebalance(threeReplicas());
    hosts.run(20_000);
    assertThat(voters("g")).containsExactly("n1");
    assertThat(steps()).hasSize(2).allMatch(step -> step.problem() != null);

    hosts.startAll().await(report);

    assertThat(voters("g")).hasSize(3).contains(last);
  }

  @Test
  void aRebalanceOutlivesTheNodeThatWasAskedForIt() {
    hosts = inZones("-----", unbalanced());
    createGroups(hosts, 8, "n1");
    hosts.await(hosts.api("n5").drain());
    hosts.await(hosts.api("n5").rebalance(threeReplicas().setWaitMs(0)));

    hosts.host("n5").kill();

    hosts.require(
        () -> replicas(hosts).equals(List.of(6, 6, 6, 6, 0)), 120_000, "the nodes are even");
    hosts.run(10_000);
    assertThat(status(hosts, registryLeader()).operations())
        .singleElement()
        .matches(DrainReport::finished);
  }

  private SimScheduler scheduler(String nodeId) {
    return hosts.host(nodeId).machine().life().scheduler();
  }

  /** Gives a node a heap of which each replica takes 10 MiB, and the rest of the process 20. */
  private void heap(String nodeId, long maxMib) {
    HostParts parts = hosts.host(nodeId).api().parts();
    LongSupplier used = () -> 20 + 10L * parts.replicas().size();
    heap(nodeId, maxMib, used, used);
  }

  private void heap(String nodeId, long maxMib, LongSupplier usedMib, LongSupplier afterGcMib) {
    scheduler(nodeId)
        .processUse(
            () -> {
              long used = usedMib.getAsLong() * MIB;
              long afterGc = afterGcMib.getAsLong() * MIB;
              return new ProcessUse(-1, used, maxMib * MIB, -1, -1, -1, -1, -1, afterGc);
            });
  }

  /** Creates six groups of 2 MiB on the first three nodes. */
  private void startFilled(String zones, long replaceAfterMs) {
    SimHosts cluster =
        new SimHosts(1, zones.length(), unbalanced().setReplaceAfterMs(replaceAfterMs));
    hosts =
        OperatedHosts.started(
            cluster.withoutOracles().stateMachines((nodeId, groupId) -> filledState.get()));
    createGroups(hosts, 6, "n1", "n2", "n3");
    for (int i = 0; i < 6; i++) {
      hosts.await(hosts.api("n2").group(id(i)).apply(Buffer.buffer(new byte[2 << 20])));
    }
    List.of("n1", "n2", "n3").forEach(id -> heap(id, 200));
    hosts.run(3_000);
  }

  @ParameterizedTest
  @EnumSource(names = {"REPAIR", "DECOMMISSION", "REBALANCE"})
  void aMoveWaitsWhileItsTargetIsShortOfHeap(Kind kind) {
    startFilled("----", kind == Kind.REPAIR ? DELAY_MS : 0);
    heap("n4", 60);
    DrainOptions options = new DrainOptions().setWaitMs(0);
    switch (kind) {
      case REPAIR -> hosts.host("n1").kill();
      case DECOMMISSION -> hosts.await(hosts.api("n1").decommission(options));
      default -> hosts.await(hosts.api("n1").rebalance(options));
    }

    hosts.run(4 * DELAY_MS);

    assertThat(replicas(hosts).get(3)).isEqualTo(3);
    assertThat(steps())
        .isNotEmpty()
        .allSatisfy(
            step ->
                assertThat(step.problem())
                    .startsWith("n4 is short of heap: 50 of 60 MiB are in use, and 12 MiB"));
    heap("n4", 200);
    hosts.run(2 * DELAY_MS);
    assertThat(steps()).isEmpty();
    assertThat(replicas(hosts).get(3)).isEqualTo(kind == Kind.REBALANCE ? 4 : 6);
  }

  /** Decommissions n1, and returns the most replicas that n4 has received at the same time. */
  private long emptyIntoN4() {
    Future<DrainReport> report = hosts.api("n2").decommission(new DrainOptions().setNodeId("n1"));
    Set<Long> joining = new TreeSet<>();
    hosts.require(
        () -> {
          joining.add(
              hosts.host("n2").replicas().stream()
                  .filter(one -> one.groupId().startsWith("g"))
                  .filter(one -> one.core().configuration().learners().contains("n4"))
                  .count());
          return report.isComplete();
        },
        60_000,
        "the decommission ends");
    assertThat(replicas(hosts)).containsExactly(0, 6, 6, 6);
    return Collections.max(joining);
  }

  @ParameterizedTest
  @CsvSource({"10, 4", "45, 2", "79, 1"})
  void aTargetReceivesOneReplicaAtATimePerFreeFifthOfItsHeap(long cacheMib, long atATime) {
    startFilled("----", 0);
    List.of("n1", "n2", "n3", "n4").forEach(id -> heap(id, 100, () -> cacheMib, () -> cacheMib));

    assertThat(emptyIntoN4()).isEqualTo(atATime);
    assertThat(scheduler("n4").collections()).isZero();
  }

  @Test
  void aReplicaThatExceedsTheFreeHeapOfItsTargetWaits() {
    startFilled("----", 0);
    storeTwelveMib(id(0));
    heap("n4", 40, () -> 28, () -> 28);
    hosts.await(hosts.api("n1").decommission(new DrainOptions().setWaitMs(0)));

    hosts.run(30_000);

    assertThat(steps())
        .singleElement()
        .extracting(Step::problem)
        .asString()
        .startsWith("n4 is short of heap: 28 of 40 MiB are in use, and 16 MiB");
  }

  @Test
  void aGroupWhoseLogExceedsTheFreeHeapOfItsTargetSavesASnapshotAndMoves() {
    filledState = () -> new Tally(() -> 0);
    startFilled("----", 0);
    storeTwelveMib(id(0));
    heap("n4", 40, () -> 28, () -> 28);

    assertThat(emptyIntoN4()).isOne();
  }

  @Test
  void aLogThatExceedsTheHeapOfItsHoldersDelaysNoMove() {
    startFilled("----", 0);
    storeTwelveMib(id(0));
    List.of("n1", "n2", "n3").forEach(id -> heap(id, 40, () -> 10, () -> 10));
    heap("n4", 40, () -> 28, () -> 28);

    assertThat(emptyIntoN4()).isOne();
  }

  private void storeTwelveMib(String groupId) {
    for (int i = 0; i < 5; i++) {
      hosts.await(hosts.api("n2").group(groupId).apply(Buffer.buffer(new byte[2 << 20])));
    }
    hosts.run(3_000);
  }

  @Test
  void aSlowCopyKeepsItsShareOfTheHeapAcrossPlans() {
    startFilled("----", 0);
    heap("n4", 100, () -> 70, () -> 70);
    hosts.traffic().drop(sent -> sent.groupId() != null && sent.to().equals("n4"));
    hosts.await(hosts.api("n1").decommission(new DrainOptions().setWaitMs(0)));

    hosts.run(20_000);

    assertThat(IntStream.range(0, 6).mapToObj(i -> hosts.leader(id(i)).core().configuration()))
        .filteredOn(members -> members.learners().contains("n4"))
        .hasSize(1);
  }

  @Test
  void anIdleTargetCollectsTheGarbageThatFillsItsHeap() {
    startFilled("----", 0);
    LongSupplier used = () -> scheduler("n4").collections() == 0 ? 90 : 30;
    heap("n4", 100, used, used);

    emptyIntoN4();

    assertThat(scheduler("n4").collections()).isOne();
  }

  @Test
  void youngGarbageNeedsNoFullCollection() {
    startFilled("----", 0);
    heap("n4", 100, () -> 90, () -> 55);

    assertThat(emptyIntoN4()).isOne();
    assertThat(scheduler("n4").collections()).isZero();
  }

  @Test
  void aTargetThatStaysFullCollectsEverMoreRarely() {
    startFilled("----", 0);
    heap("n4", 100, () -> 90, () -> 90);
    hosts.await(hosts.api("n1").decommission(new DrainOptions().setWaitMs(0)));

    hosts.run(3_000);
    assertThat(scheduler("n4").collections()).isZero();
    hosts.run(300_000);

    assertThat(scheduler("n4").collections()).isEqualTo(4);
    assertThat(replicas(hosts).get(3)).isZero();
  }

  @Test
  void anOperatorOverridesTheWaitForHeap() {
    startFilled("----", 0);
    heap("n4", 100, () -> 90, () -> 90);
    hosts.await(hosts.api("n1").decommission(new DrainOptions().setWaitMs(0)));
    hosts.await(hosts.api("n2").moveReplica(id(0), "n1", "n4"));
    hosts.run(10_000);
    assertThat(steps()).hasSize(5);

    hosts.host("n4").kill();
    hosts.host("n4").options().setFreeHeapPercentMin(0);
    hosts.startAll();
    heap("n4", 100, () -> 90, () -> 90);

    assertThat(hosts.await(hosts.api("n1").decommission()).finished()).isTrue();
  }

  @Test
  void aTargetOfAnEarlierReleaseIsJudgedByItsHeapAfterGc() {
    startFilled("----", 0);
    heap("n4", 100, () -> 99, () -> 85);
    hosts
        .traffic()
        .drop(
            sent -> {
              if (!sent.from().equals("n4") || !sent.mentions("heapLow")) {
                return false;
              }
              JsonObject reply = CallShapes.decode(sent);
              List.of("heapUsed", "heapLow").forEach(reply.getJsonObject("body")::remove);
              hosts.host("n4").api().parts().endpoint().send(sent.to(), CallShapes.encode(reply));
              return true;
            });

    DrainReport plan =
        hosts.await(hosts.api("n1").decommission(new DrainOptions().setDryRun(true)));

    assertThat(plan.steps().get(0).problem()).contains("85 of 100 MiB are in use, and 20 MiB");
  }

  @Test
  void aNodeThatIsShortOfDiskSpaceIsPassedOver() {
    startFilled("-----", 0);
    hosts.host("n4").machine().disk().freeBytes(3 * MIB);
    hosts.await(hosts.api("n5").drain());

    DrainReport plan =
        hosts.await(hosts.api("n1").decommission(new DrainOptions().setDryRun(true)));
    hosts.await(hosts.api("n5").undrain());
    hosts.await(hosts.api("n1").decommission());

    assertThat(plan.steps())
        .hasSize(6)
        .allMatch(step -> step.problem().startsWith("n4 is short of disk space"));
    assertThat(replicas(hosts)).containsExactly(0, 6, 6, 0, 6);
  }
}
