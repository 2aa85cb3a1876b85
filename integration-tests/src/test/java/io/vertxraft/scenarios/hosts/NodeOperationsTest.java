package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.OperatedHosts.assertRejected;
import static io.vertxraft.scenarios.hosts.OperatedHosts.createGroups;
import static io.vertxraft.scenarios.hosts.OperatedHosts.id;
import static io.vertxraft.scenarios.hosts.OperatedHosts.leadAll;
import static io.vertxraft.scenarios.hosts.OperatedHosts.leaders;
import static io.vertxraft.scenarios.hosts.OperatedHosts.list;
import static io.vertxraft.scenarios.hosts.OperatedHosts.replicas;
import static io.vertxraft.scenarios.hosts.OperatedHosts.started;
import static io.vertxraft.scenarios.hosts.OperatedHosts.status;
import static io.vertxraft.scenarios.hosts.OperatedHosts.unbalanced;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.DrainOptions;
import io.vertxraft.DrainReport;
import io.vertxraft.DrainReport.Step;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupOptions;
import io.vertxraft.GroupPage;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Drain, decommission, rebalance and placement. */
class NodeOperationsTest {
  private static DrainOptions of(String nodeId) {
    return new DrainOptions().setNodeId(nodeId);
  }

  private static List<String> nodes(SimHosts hosts, String nodeId) {
    return status(hosts, nodeId).nodes().stream().map(NodeInfo::nodeId).toList();
  }

  private static SimHosts cluster(int nodes, int groups) {
    SimHosts hosts = started(new SimHosts(1, nodes, unbalanced()));
    createGroups(hosts, groups, "n1", "n2", "n3");
    return hosts;
  }

  @Test
  void theNextCallSeesADrainAndItsEnd() {
    SimHosts hosts = cluster(4, 4);
    hosts.await(hosts.api("n1").drain(of("n4")));
    hosts.await(hosts.api("n1").createGroup("new", new GroupOptions()));
    hosts.run(1_000);

    hosts.await(hosts.api("n1").undrain("n4"));

    assertThat(hosts.await(hosts.api("n1").rebalance()).done()).isEqualTo(3);
  }

  @Test
  void aDrainSpreadsTheLeadershipsAndLastsUntilItIsEnded() {
    SimHosts hosts = cluster(3, 6);
    leadAll(hosts, "n1");

    DrainReport plan = hosts.await(hosts.api("n2").drain(of("n1").setDryRun(true)));
    hosts.run(2_000);
    assertThat(plan.steps())
        .extracting(Step::to)
        .containsExactly("n2", "n3", "n2", "n3", "n2", "n3");
    assertThat(leaders(hosts)).containsExactly(6, 0, 0);

    DrainReport report = hosts.await(hosts.api("n2").drain(of("n1")));
    assertThat(report)
        .isEqualTo(new DrainReport(DrainReport.Kind.DRAIN, "n1", false, true, 6, 0, List.of()));
    assertThat(leaders(hosts)).containsExactly(0, 3, 3);

    hosts.host("n1").crash();
    hosts.startAll().run(2_000);
    assertThat(status(hosts, "n3").nodes().get(0).draining()).isTrue();
    hosts.await(hosts.api("n3").undrain("n1"));
    hosts.host("n1").crash();
    hosts.startAll().run(2_000);
    assertThat(status(hosts, "n3").nodes().get(0).draining()).isFalse();
    assertThat(status(hosts, "n1").operations()).isEmpty();
  }

  @Test
  void aDrainedNodeLeadsIfNoOtherCan() {
    SimHosts hosts = cluster(3, 1);
    hosts.create("alone", "n1");
    assertThat(hosts.await(hosts.api("n1").drain()).steps())
        .extracting(Step::groupId)
        .containsExactly("alone");
    leadAll(hosts, "n2");
    // Only n1 and n2 hold the last entry, so n3 cannot succeed n2.
    hosts.host("n3").kill();
    hosts.write("n2", id(0));
    hosts.host("n2").kill();
    hosts.host("n3").start();

    hosts.require(() -> hosts.leader(id(0)) != null, 10_000, "the group has a leader");
    assertThat(hosts.leader(id(0)).nodeId()).isEqualTo("n1");
    hosts.require(() -> leaders(hosts).equals(List.of(1, 0, 1)), 10_000, "n3 takes over");
    assertThat(hosts.write("n1", "alone").count()).isEqualTo(1);
  }

  @Test
  void aDrainThatCannotProceedNamesTheCauseAndContinues() {
    SimHosts hosts = cluster(3, 1);
    leadAll(hosts, "n1");
    hosts.await(hosts.api("n2").drain());
    hosts.host("n3").kill();
    hosts.run(500);

    assertThat(hosts.failureOf(hosts.api("n1").drain(new DrainOptions().setWaitMs(3_000))))
        .hasMessageContainingAll("waitMs = 3000", "the other voters [n3] are down");
    assertRejected(
        hosts.failureOf(hosts.api("n1").drain(of("n3"))),
        Rejected.Reason.NODE_UNAVAILABLE,
        "n3 is down");
    hosts.startAll();
    hosts.require(() -> leaders(hosts).equals(List.of(0, 0, 1)), 10_000, "n3 takes over");
  }

  @Test
  void aDecommissionMovesFourAtATimeToTheEmptiestNodesAndTheNodeLeaves() {
    SimHosts hosts = cluster(5, 10);
    DrainReport plan = hosts.await(hosts.api("n2").decommission(of("n1").setDryRun(true)));
    hosts.run(3_000);
    assertThat(plan.remaining()).isEqualTo(10);
    assertThat(replicas(hosts)).containsExactly(10, 10, 10, 0, 0);

    Future<DrainReport> report = hosts.api("n2").decommission(of("n1"));
    Set<Long> moving = new TreeSet<>();
    hosts.require(
        () -> {
          moving.add(
              hosts.host("n2").replicas().stream()
                  .filter(
                      replica ->
                          replica.core().configuration().members().size() > 3
                              && hosts.leader(replica.groupId()) != null
                              && hosts
                                      .leader(replica.groupId())
                                      .core()
                                      .configuration()
                                      .members()
                                      .size()
                                  > 3)
                  .count());
          return report.isComplete();
        },
        60_000,
        "the decommission ends");

    assertThat(Collections.max(moving)).isBetween(2L, 4L);
    assertThat(hosts.await(report).done()).isEqualTo(10);
    assertThat(replicas(hosts)).containsExactly(0, 10, 10, 5, 5);
    hosts.host("n1").kill();
    hosts.run(3_000);
    hosts.host("n3").crash();
    hosts.await(hosts.host("n3").start());
    hosts.run(25_000);
    assertThat(nodes(hosts, "n3")).containsExactly("n2", "n3", "n4", "n5");
    assertThat(status(hosts, "n4").alarms()).isEmpty();
    hosts.finish();
  }

  @Test
  void aDecommissionIsRefusedIfNoNodeCanTakeAReplica() {
    SimHosts hosts = new SimHosts(1, 4, unbalanced());
    hosts.host("n4").options().setGroupsMax(1);
    createGroups(started(hosts), 2, "n1", "n2", "n3");

    assertRejected(
        hosts.failureOf(hosts.api("n1").decommission()),
        Rejected.Reason.MEMBERSHIP_REFUSED,
        "no node can take 1 of its replicas, such as that of 'g0001'");
    hosts.run(3_000);
    assertThat(status(hosts, "n1").operations()).isEmpty();
    assertThat(replicas(hosts)).containsExactly(2, 2, 2, 0);
  }

  @Test
  void aDecommissionResumesAfterARestart() {
    SimHosts hosts = cluster(4, 10);
    Future<DrainReport> report = hosts.api("n2").decommission(of("n1"));
    hosts.require(() -> replicas(hosts).get(3) > 4, 30_000, "some replicas have moved");

    hosts.host("n1").crash();
    // The decommission would finish during a longer absence.
    hosts.run(100);
    hosts.startAll();

    assertThat(hosts.await(report).finished()).isTrue();
    assertThat(replicas(hosts)).containsExactly(0, 10, 10, 10);
    hosts.finish();
  }

  @Test
  void aDecommissionFinishesWithoutItsNodeWhichDeletesItsReplicasOnItsReturn() {
    SimHosts hosts = cluster(4, 10);
    Future<DrainReport> report = hosts.api("n2").decommission(of("n1"));
    hosts.require(() -> replicas(hosts).get(3) > 4, 30_000, "some replicas have moved");

    hosts.host("n1").crash();

    assertThat(hosts.await(report).finished()).isTrue();
    assertThat(list(hosts, "n2", new GroupFilter()).groups())
        .hasSize(10)
        .allMatch(group -> group.voters().equals(List.of("n2", "n3", "n4")));
    hosts.startAll();
    hosts.require(() -> replicas(hosts).equals(List.of(0, 10, 10, 10)), 30_000, "n1 is empty");
    hosts.finish();
  }

  @Test
  void aDeadNodeIsDecommissionedAlsoAcrossARestartOfTheCalledNode() {
    SimHosts hosts = cluster(4, 10);
    hosts.host("n1").crash();
    hosts.run(4_000);
    hosts.await(hosts.api("n4").decommission(of("n1").setWaitMs(0)));
    hosts.host("n4").crash();
    hosts.await(hosts.host("n4").start());

    hosts.require(
        () -> hosts.host("n2").api().parts().nodes().get("n1") == null, 120_000, "n1 leaves");
    hosts.run(5_000);
    GroupPage page = list(hosts, "n2", new GroupFilter());
    assertThat(page.unreachable()).isEmpty();
    assertThat(page.groups())
        .hasSize(10)
        .allMatch(
            group -> group.state().isHealthy() && group.voters().equals(List.of("n2", "n3", "n4")));
    String reporter = hosts.leader(Roster.REGISTRY).nodeId();
    assertThat(status(hosts, reporter).operations()).singleElement().matches(DrainReport::finished);
  }

  @Test
  void aDecommissionFinishesWhenItsNodeReturns() {
    SimHosts hosts = cluster(4, 2);
    hosts.host("n1").kill();
    // Without a quorum nothing can move until n1 returns.
    hosts.await(hosts.api("n2").stopReplica(id(0)));
    hosts.run(4_000);
    Future<DrainReport> report = hosts.api("n4").decommission(of("n1"));
    hosts.run(10_000);
    assertThat(status(hosts, "n4").operations().get(0).steps())
        .extracting(Step::problem)
        .containsExactly("the group has no leader: start its other replicas");

    hosts.startAll().await(hosts.api("n2").startReplica(id(0)));

    assertThat(hosts.await(report).finished()).isTrue();
    assertThat(replicas(hosts)).containsExactly(0, 2, 2, 2);
    assertThat(status(hosts, "n1").nodes().get(0).decommissioning()).isTrue();
  }

  @Test
  void undrainCancelsADecommission() {
    SimHosts hosts = cluster(4, 12);
    Future<DrainReport> report = hosts.api("n2").decommission(of("n1"));
    hosts.require(() -> replicas(hosts).get(3) > 0, 30_000, "a move begins");

    hosts.await(hosts.api("n3").undrain("n1"));

    assertRejected(
        hosts.failureOf(report),
        Rejected.Reason.MEMBERSHIP_ENDED,
        "the decommission of n1 was cancelled");
    hosts.run(20_000);
    assertThat(replicas(hosts)).containsExactly(8, 12, 12, 4);
  }

  @Test
  void aRebalanceFillsNewNodesWithTheFewestMoves() {
    SimHosts hosts = cluster(5, 10);
    assertThat(
            hosts.await(hosts.api("n4").rebalance(new DrainOptions().setDryRun(true))).remaining())
        .isEqualTo(12);

    assertThat(hosts.await(hosts.api("n4").rebalance()).done()).isEqualTo(12);

    hosts.require(
        () -> replicas(hosts).equals(List.of(6, 6, 6, 6, 6)), 10_000, "the nodes are even");
    assertThat(hosts.await(hosts.api("n1").rebalance()).done()).isZero();
    assertThat(hosts.failureOf(hosts.api("n1").rebalance(of("n2"))))
        .isInstanceOf(IllegalArgumentException.class);
    hosts.finish();
  }

  @Test
  void aRebalanceResumesAfterARestartUnlessItWasCancelled() {
    SimHosts hosts = cluster(4, 24);
    hosts.await(hosts.api("n2").rebalance(new DrainOptions().setWaitMs(0)));
    hosts.await(hosts.api("n3").cancelRebalance());
    hosts.run(5_000);
    hosts.host("n2").crash();
    hosts.startAll().run(15_000);
    assertThat(replicas(hosts).get(3)).isLessThanOrEqualTo(4);

    hosts.await(hosts.api("n2").rebalance(new DrainOptions().setWaitMs(0)));
    hosts.host("n2").crash();
    hosts.startAll();

    hosts.require(
        () -> replicas(hosts).equals(List.of(18, 18, 18, 18)), 120_000, "the nodes are even");
  }

  @Test
  void newGroupsGoToTheEmptiestNodesThatAreUpAndNotDrained() {
    SimHosts hosts = started(new SimHosts(1, 6, unbalanced()));
    hosts.await(hosts.api("n5").drain());
    hosts.host("n6").kill();
    hosts.run(500);

    createGroups(hosts, 8, new GroupOptions());

    assertThat(replicas(hosts)).containsExactly(6, 6, 6, 6, 0, 0);
    assertRejected(
        hosts.failureOf(hosts.api("n1").createGroup("six", new GroupOptions().setReplicaCount(6))),
        Rejected.Reason.NODE_UNAVAILABLE,
        "n5 is drained, n6 is down");
  }
}
