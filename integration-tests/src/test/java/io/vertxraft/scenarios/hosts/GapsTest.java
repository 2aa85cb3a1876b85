package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.assertRejected;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.inZones;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.started;
import static io.vertxraft.scenarios.hosts.OperatedHosts.createGroups;
import static io.vertxraft.scenarios.hosts.OperatedHosts.id;
import static io.vertxraft.scenarios.hosts.OperatedHosts.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.HostStatus;
import io.vertxraft.MembershipChange;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftException.Rejected.Reason;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RegistryStatus.Gap;
import io.vertxraft.RegistryStatus.Kind;
import io.vertxraft.impl.host.ShardSet;
import io.vertxraft.impl.status.OwnAttributes;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The registry's leader compares the groups with its record. */
class GapsTest {
  private SimHosts hosts;

  private HostStatus leader() {
    hosts.run(8_000);
    return status(hosts, hosts.leader(Roster.REGISTRY).nodeId());
  }

  private void assertGap(Kind kind, String groupId) {
    assertThat(leader().registry().gaps()).containsExactly(new Gap(kind, 1, List.of(groupId)));
  }

  private void assertNone() {
    HostStatus status = leader();
    assertThat(status.registry().gaps()).isEmpty();
    assertThat(status.alarms()).isEmpty();
  }

  @Test
  void aQuorumInOneZoneIsReportedUntilARebalanceAndWakesNoGroup() {
    hosts = inZones("aabc", new RaftHostOptions());
    hosts.create("spread", "n1", "n3", "n4");
    hosts.create("pair", "n1", "n2");
    hosts.create("g", "n1", "n2", "n3");

    assertGap(Kind.ONE_ZONE, "g");
    assertThat(leader().alarms())
        .singleElement()
        .satisfies(
            alarm -> assertThat(alarm.getText()).contains("g depends on one zone", "rebalance"));
    assertThat(hosts.isQuiescent("g")).isTrue();

    hosts.await(hosts.api("n1").rebalance());
    assertNone();
  }

  @Test
  void twoZonesRaiseNoAlarm() {
    hosts = inZones("aabb", new RaftHostOptions());
    hosts.create("g", "n1", "n2", "n3");

    assertGap(Kind.FEW_ZONES, "g");
    assertThat(leader().alarms()).isEmpty();
  }

  @Test
  void aRemovedVoterIsLackingUntilTheLowerNumberIsRecorded() {
    hosts = started(1, 3);
    hosts.create("g", "n1", "n2", "n3");
    hosts.await(hosts.api("n1").replica("g").changeMembership(new MembershipChange().remove("n3")));
    assertGap(Kind.FEW_REPLICAS, "g");

    hosts.await(hosts.api("n3").setReplicaCount("g", 2));
    hosts.hosts().forEach(SimHost::crash);
    hosts.startAll();
    assertNone();

    hosts.await(hosts.api("n1").destroyGroup("g"));
    hosts.create("g", "n1");
    assertGap(Kind.SINGLE_COPY, "g");
    assertThat(leader().alarms()).isEmpty();
    assertRejected(hosts, hosts.api("n1").setReplicaCount("h", 3), Reason.GROUP_NOT_FOUND, "'h'");
    assertThat(hosts.failureOf(hosts.api("n1").setReplicaCount("g", 0)))
        .hasMessageContaining("expected 1 to 9");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aChangeThatTheLeadersOwnReplicaHasMissedIsReported(boolean isStopped) {
    hosts = started(1, 5);
    createGroups(hosts, 40, "n1", "n2", "n3", "n4", "n5");
    assertNone();
    String judge = hosts.leader(Roster.REGISTRY).nodeId();
    List<String> others =
        hosts.hosts().stream().map(SimHost::nodeId).filter(id -> !id.equals(judge)).toList();
    String group = id(0);
    hosts.await(hosts.api(judge).stopReplica(group));
    hosts.traffic().drop(sent -> group.equals(sent.groupId()) && sent.to().equals(judge));
    if (!isStopped) {
      hosts.await(hosts.api(judge).startReplica(group));
    }
    hosts.run(5_000);

    MembershipChange change = new MembershipChange().remove(others.get(0));
    hosts.await(hosts.api(others.get(1)).replica(group).changeMembership(change));

    assertThat(leader().registry().gaps())
        .containsExactly(new Gap(Kind.FEW_REPLICAS, 1, List.of(group)));
  }

  @Test
  void theNumberOfAnAdoptedGroupIsRecordedOnce() {
    hosts = new SimHosts(1, 3, new RaftHostOptions());
    hosts.hosts().forEach(host -> host.startPlain("g", "n1", "n2", "n3"));
    hosts.require(() -> hosts.hasConverged("g"), 60_000, "plain nodes converge");
    hosts.run(1_000);
    hosts.hosts().forEach(SimHost::kill);
    hosts.startAll().run(5_000);
    assertRejected(
        hosts, hosts.api("n1").setReplicaCount("g", 3), Reason.VERSION_UNSUPPORTED, "finalize");
    hosts.await(hosts.api("n1").finalizeUpgrade());
    assertNone();

    hosts.await(hosts.api("n1").replica("g").changeMembership(new MembershipChange().remove("n3")));

    assertGap(Kind.FEW_REPLICAS, "g");
  }

  @Test
  void aShardIsMissingOnlyFromACompleteStoreAlsoAfterARebuild() {
    hosts = started(1, 3);
    ShardSet store = new ShardSet(2, 3, false);
    assertThat(hosts.await(hosts.host("n1").api().recordShards(store))).isEqualTo(store);
    assertThat(hosts.await(hosts.host("n2").api().recordShards(new ShardSet(5, 1, true))))
        .isEqualTo(store);
    hosts.create("shard-0-of-2", "n1", "n2", "n3");
    assertNone();

    hosts.await(hosts.host("n2").api().recordShards(store.completed()));
    assertGap(Kind.MISSING_SHARD, "shard-1-of-2");

    List.of("n2", "n3").forEach(id -> hosts.host(id).wipe());
    hosts.startAll().run(30_000);
    assertThat(hosts.host("n1").api().parts().roster().generation()).isGreaterThan(1);
    assertGap(Kind.MISSING_SHARD, "shard-1-of-2");
  }

  @Test
  void theRecordSurvivesWhenNodesAreEmptiedAsSoonAsThePreviousOneIsReady() {
    hosts = started(1, 5);
    hosts.create("g", "n1", "n2", "n3");
    hosts.await(hosts.api("n1").setReplicaCount("g", 4));

    for (String id : List.of("n4", "n5", "n3")) {
      hosts.host(id).wipe();
      hosts.await(hosts.host(id).start());
      for (int i = 0; status(hosts, id).attributes().containsKey(OwnAttributes.REFILLING); i++) {
        assertThat(i).isLessThan(600);
        hosts.run(100);
      }
    }

    hosts.run(30_000);
    assertGap(Kind.FEW_REPLICAS, "g");
  }

  @Test
  void anEmptiedNodeLearnsTheZoneOfOneThatIsDown() {
    hosts = inZones("abcde", new RaftHostOptions());
    hosts.run(5_000);
    hosts.host("n5").kill();
    hosts.host("n1").wipe();

    hosts.await(hosts.host("n1").start());
    hosts.run(5_000);

    assertThat(status(hosts, "n1").nodes())
        .extracting(NodeInfo::zone)
        .containsExactly("a", "b", "c", "d", "e");
  }
}
