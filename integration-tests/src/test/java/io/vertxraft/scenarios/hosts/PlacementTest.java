package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.assertRejected;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.holders;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireOn;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.start;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.started;
import static io.vertxraft.scenarios.hosts.OperatedHosts.createGroups;
import static io.vertxraft.scenarios.hosts.OperatedHosts.id;
import static io.vertxraft.scenarios.hosts.OperatedHosts.replicas;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.DrainOptions;
import io.vertxraft.GroupOptions;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Creations, decommissions, rebalances and the registry choose their nodes by the same rules. */
class PlacementTest {
  private static final int GROUPS = 6;

  private static SimHosts inZones(String zones) {
    return LifecycleFixture.inZones(zones, new RaftHostOptions());
  }

  private static Stream<String> zones(SimHosts hosts, String groupId) {
    return holders(hosts, groupId).stream().map(id -> hosts.host(id).options().getZone());
  }

  private static void assertSpread(SimHosts hosts) {
    for (int i = 0; i < GROUPS; i++) {
      assertThat(zones(hosts, id(i))).containsExactlyInAnyOrder("a", "b", "c");
    }
  }

  private static void decommission(SimHosts hosts, String nodeId) {
    hosts.await(hosts.api("n2").decommission(new DrainOptions().setNodeId(nodeId)));
  }

  private static void runLow(SimHosts hosts, String nodeId) {
    hosts.host(nodeId).machine().disk().freeBytes(600_000);
    hosts.run(500);
  }

  @Test
  void noOperationPutsAQuorumIntoOneZone() {
    SimHosts hosts = inZones("aaaabcc");
    createGroups(hosts, GROUPS, new GroupOptions());
    assertSpread(hosts);
    assertThat(zones(hosts, Roster.REGISTRY)).containsExactly("a", "a", "b", "c", "c");

    decommission(hosts, "n7");
    assertSpread(hosts);
    hosts.run(10_000);
    assertThat(zones(hosts, Roster.REGISTRY)).containsExactly("a", "b", "c");

    assertThat(hosts.await(hosts.api("n1").rebalance()).done()).isZero();
  }

  @Test
  void aRebalanceSpreadsTheQuorumsOfOneZone() {
    SimHosts hosts = inZones("aaabc");
    createGroups(hosts, GROUPS, "n1", "n2", "n3");

    hosts.await(hosts.api("n1").rebalance());

    assertSpread(hosts);
    assertThat(replicas(hosts)).containsExactly(2, 2, 2, 6, 6);
  }

  @Test
  void theZoneOfANodeThatIsDownSurvivesARestart() {
    SimHosts hosts = inZones("abccd");
    hosts.create("g", "n1", "n2", "n3");
    hosts.host("n3").kill();
    hosts.host("n1").kill();
    hosts.await(hosts.host("n1").start());
    hosts.run(5_000);

    decommission(hosts, "n1");

    assertThat(holders(hosts, "g")).containsExactly("n2", "n3", "n5");
  }

  @Test
  void nodesWithAFullDiskOrAtTheirLimitAreNotChosen() {
    SimHosts hosts = new SimHosts(2, 6, new RaftHostOptions());
    hosts.host("n6").options().setGroupsMax(1);
    runLow(start(hosts), "n4");

    createGroups(hosts, GROUPS, new GroupOptions());
    decommission(hosts, "n1");
    hosts.await(hosts.api("n2").rebalance());

    assertThat(replicas(hosts).get(3)).isZero();
    assertThat(replicas(hosts).get(5)).isOne();
    assertRejected(
        hosts,
        hosts.api("n2").moveReplica(id(0), holders(hosts, id(0)).get(0), "n4"),
        Rejected.Reason.STORAGE_FULL,
        "the disk is full on n4");
  }

  @Test
  void onlyAMinorityOfANewGroupMayHaveFullDisks() {
    SimHosts hosts = started(3, 3);
    runLow(hosts, "n1");
    hosts.await(hosts.api("n1").createGroup("g", new GroupOptions()));
    runLow(hosts, "n2");

    hosts.await(hosts.api("n1").createGroup("g", new GroupOptions()));
    assertRejected(
        hosts,
        hosts.api("n1").createGroup("h", new GroupOptions()),
        Rejected.Reason.STORAGE_FULL,
        "n1, n2");
  }

  @Test
  void aFailedMoveIsRetriedWithAnotherTarget() {
    SimHosts hosts = started(4, 5);
    hosts.create("g", "n1", "n2", "n3");
    hosts.traffic().drop(sent -> sent.to().equals("n4") && sent.mentions("replica.inventory"));

    decommission(hosts, "n1");

    requireOn(hosts, "g", "n2", "n3", "n5");
  }
}
