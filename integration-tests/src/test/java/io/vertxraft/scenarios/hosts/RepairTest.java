package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.inZones;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireOn;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.started;
import static io.vertxraft.scenarios.hosts.OperatedHosts.createGroups;
import static io.vertxraft.scenarios.hosts.OperatedHosts.id;
import static io.vertxraft.scenarios.hosts.OperatedHosts.replicas;
import static io.vertxraft.scenarios.hosts.OperatedHosts.status;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.DrainOptions;
import io.vertxraft.DrainReport;
import io.vertxraft.Member;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a cluster with {@code replaceAfterMs} does when nodes stay down. */
class RepairTest {
  private static final long DELAY_MS = 10_000;

  private SimHosts hosts;

  private void start(String zones) {
    hosts = inZones(zones, new RaftHostOptions().setReplaceAfterMs(DELAY_MS));
  }

  private void kill(String... nodeIds) {
    List.of(nodeIds).forEach(id -> hosts.host(id).kill());
  }

  private Set<String> voters(String groupId) {
    return hosts.leader(groupId).core().configuration().voters();
  }

  /** Returns the repairs, as n1 learns them from the other nodes. */
  private List<DrainReport> repairs() {
    return hosts.hosts().stream()
        .filter(SimHost::isHost)
        .flatMap(
            host -> hosts.await(hosts.api("n1").nodeStatus(host.nodeId())).operations().stream())
        .filter(report -> report.kind() == DrainReport.Kind.REPAIR)
        .toList();
  }

  private void assertHeld(String problem) {
    assertThat(repairs())
        .isNotEmpty()
        .allSatisfy(report -> assertThat(report.steps().get(0).problem()).contains(problem));
  }

  private long changing() {
    return hosts.hosts().stream()
        .flatMap(host -> host.replicas().stream())
        .filter(
            one -> one.core().isLeader() && one.core().log().memberships().inForce().isChanging())
        .count();
  }

  @Test
  void aLostNodeIsReplacedWithinItsZoneAfterTheDelay() {
    start("aabbcc");
    createGroups(hosts, 12, "n1", "n3", "n5");
    hosts.write("n1", id(0));
    kill("n5");
    hosts.run(DELAY_MS - 1_000);
    assertThat(replicas(hosts).get(5)).isZero();

    hosts.require(() -> changing() > 4 || replicas(hosts).get(5) == 12, 60_000, "n6 is filled");
    assertThat(changing()).isLessThanOrEqualTo(4);
    hosts.run(10_000);

    assertThat(replicas(hosts)).containsExactly(12, 0, 12, 0, 0, 12);
    assertThat(repairs())
        .containsExactly(
            new DrainReport(DrainReport.Kind.REPAIR, "n5", false, true, 12, 0, List.of()));
    kill("n1");
    hosts.run(3_000);
    assertThat(hosts.write("n2", id(0)).count()).isEqualTo(2);
  }

  @Test
  void aDelayThatARestartWouldExceedIsRefused() {
    RaftHostOptions options =
        new RaftHostOptions()
            .setReplaceAfterMs(600)
            .setNodeId("n1")
            .addNode(new Member("n1", "sim", 1));

    assertThatThrownBy(options::validate).hasMessageContaining("use at least 3000, or 0");
  }

  @Test
  void nothingIsRepairedUnlessTheOptionIsSet() {
    hosts = started(1, 4);
    hosts.create("g", "n1", "n2", "n3");
    kill("n3");

    hosts.run(120_000);

    assertThat(voters("g")).containsExactly("n1", "n2", "n3");
  }

  @Test
  void aDrainedNodeIsSparedAfterAllOthersHaveRestarted() {
    start("-----");
    hosts.create("g", "n1", "n2", "n3");
    hosts.await(hosts.api("n3").drain());
    hosts.network().isolate("n3");
    kill("n1", "n2", "n4", "n5");
    List.of("n1", "n2", "n4", "n5").forEach(id -> hosts.await(hosts.host(id).start()));

    hosts.run(6 * DELAY_MS);

    assertThat(voters("g")).containsExactly("n1", "n2", "n3");
    assertThat(status(hosts, "n1").nodes().get(2).draining()).isTrue();
  }

  @Test
  void aDrainOutlastsTheDiskOfItsNode() {
    SimHosts hosts = LifecycleFixture.started(1, 4);
    hosts.await(hosts.api("n3").drain());
    hosts.run(5_000);

    hosts.host("n3").wipe();
    hosts.await(hosts.host("n3").start());
    hosts.run(60_000);

    assertThat(status(hosts, "n1").nodes().get(2).draining()).isTrue();
    hosts.await(hosts.api("n3").undrain());
    hosts.run(5_000);
    assertThat(status(hosts, "n1").nodes().get(2).draining()).isFalse();
  }

  @Test
  void aNodeThatDiesRightAfterItsDrainHasEndedIsReplaced() {
    start("-----");
    hosts.create("g", "n1", "n2", "n3");
    hosts.await(hosts.api("n3").drain());
    hosts.run(3_000);
    hosts.await(hosts.api("n3").undrain());
    kill("n3");

    hosts.run(3 * DELAY_MS);

    assertThat(voters("g")).doesNotContain("n3");
  }

  @Test
  void aZoneThatVanishesIsWaitedForAndItsLastNodeGetsTheDelayAgain() {
    start("aabbccdd");
    hosts.create("g", "n1", "n3", "n5");
    hosts.create("h", "n1", "n3", "n6");
    kill("n5", "n6");
    hosts.run(4 * DELAY_MS);
    assertHeld("the whole zone c is down");

    hosts.await(hosts.host("n6").start());
    hosts.run(DELAY_MS - 2_000);
    assertThat(voters("g")).contains("n5");

    hosts.require(() -> !voters("g").contains("n5"), DELAY_MS, "n5 is replaced");
  }

  @Test
  void nothingMovesWhileHalfOfTheNodesAreDown() {
    start("--------");
    hosts.create("g", "n1", "n2", "n8");
    hosts.create("h", "n1", "n2", "n3", "n4", "n5", "n6", "n7");
    kill("n5", "n6", "n7", "n8");

    hosts.run(6 * DELAY_MS);

    assertHeld("4 of 8 nodes are down");
    assertThat(voters("g")).contains("n8");
  }

  @Test
  void aNodeThatNoGroupListsIsNoPartOfAnOutage() {
    start("------");
    hosts.create("g", "n1", "n2", "n3");

    for (String lost : List.of("n1", "n2", "n3")) {
      kill(lost);
      hosts.require(
          () -> hosts.leader("g") != null && !voters("g").contains(lost),
          6 * DELAY_MS,
          lost + " is replaced");
      hosts.run(60_000);
    }

    assertThat(voters("g")).containsExactly("n4", "n5", "n6");
    hosts.await(hosts.api("n4").decommission(new DrainOptions().setNodeId("n1")));
  }

  @Test
  void noGroupIsMadeDependentOnAZone() {
    start("aabbc");
    hosts.create("g", "n1", "n3", "n5");
    kill("n5");

    hosts.run(4 * DELAY_MS);

    assertHeld("add a node in another zone");
    assertThat(voters("g")).contains("n5");
  }

  @Test
  void aNodeThatOnlyTheRegistrysLeaderMissesKeepsItsReplicas() {
    start("-----");
    hosts.create("first", "n1");
    String leader = hosts.leader(Roster.REGISTRY).nodeId();
    String[] others =
        Stream.of("n1", "n2", "n3", "n4")
            .filter(id -> !id.equals(leader))
            .limit(3)
            .toArray(String[]::new);
    hosts.create("g", others);
    hosts.network().cutOneWay(others[2], leader);

    hosts.run(4 * DELAY_MS);

    assertThat(voters("g")).containsExactly(others);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 5, 20, 100, 400})
  void theNodeMayReturnAtAnyMoment(int afterMs) {
    start("----");
    createGroups(hosts, 12, "n1", "n2", "n3");
    kill("n3");
    hosts.require(() -> changing() > 0, 3 * DELAY_MS, "the repair begins");
    hosts.run(afterMs);

    hosts.await(hosts.host("n3").start());
    hosts.run(3 * DELAY_MS);

    assertThat(repairs()).isEmpty();
    for (int i = 0; i < 12; i++) {
      requireOn(hosts, id(i), "n1", "n2", voters(id(i)).contains("n3") ? "n3" : "n4");
    }
  }

  @Test
  void theRegistrysNextLeaderContinues() {
    start("-----");
    createGroups(hosts, 24, "n1", "n2", "n3");
    kill("n3");
    hosts.require(() -> changing() > 0, 3 * DELAY_MS, "the repair begins");
    SimHost runner = hosts.leader(Roster.REGISTRY).host();

    runner.crash();
    hosts.await(runner.start());

    hosts.require(
        () -> replicas(hosts).get(3) + replicas(hosts).get(4) == 24,
        10 * DELAY_MS,
        "all have moved");
  }
}
