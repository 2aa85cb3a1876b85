package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.OperatedHosts.assertRejected;
import static io.vertxraft.scenarios.hosts.OperatedHosts.createGroups;
import static io.vertxraft.scenarios.hosts.OperatedHosts.id;
import static io.vertxraft.scenarios.hosts.OperatedHosts.leadAll;
import static io.vertxraft.scenarios.hosts.OperatedHosts.list;
import static io.vertxraft.scenarios.hosts.OperatedHosts.started;
import static io.vertxraft.scenarios.hosts.OperatedHosts.status;
import static io.vertxraft.scenarios.hosts.OperatedHosts.unbalanced;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.Consistency;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupOptions;
import io.vertxraft.GroupPage;
import io.vertxraft.GroupState;
import io.vertxraft.HostStatus;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Listings, status and alarms of hosts. */
class HostListingTest {
  private final SimHosts hosts = new SimHosts(1, 4, unbalanced());

  private static List<String> ids(GroupPage page) {
    return page.groups().stream().map(GroupInfo::groupId).toList();
  }

  private GroupInfo group(String groupId) {
    return list(hosts, "n4", new GroupFilter().setGroupId(groupId)).groups().get(0);
  }

  @Test
  void aNodeWithoutReplicasListsTheClusterInPagesAndWakesNoGroup() {
    createGroups(started(hosts), 5, "n1", "n2", "n3");
    hosts.run(5_000);
    long messages = hosts.traffic().groupMessages();

    GroupPage first = list(hosts, "n4", new GroupFilter().setLimit(3));
    GroupPage second = list(hosts, "n4", new GroupFilter().setLimit(3).setAfter(first.next()));
    HostStatus n2 = hosts.await(hosts.api("n4").nodeStatus("n2"));
    hosts.run(500);

    assertThat(ids(first)).containsExactly(id(0), id(1), id(2));
    assertThat(ids(second)).containsExactly(id(3), id(4));
    assertThat(second.next()).isNull();
    assertThat(second.total()).isEqualTo(5);
    assertThat(first.counts()).containsEntry(GroupState.QUIESCENT, 5);
    assertThat(first.groups().get(0).leaderId()).isEqualTo(hosts.leader(id(0)).nodeId());
    assertThat(first.groups().get(0).voters()).containsExactly("n1", "n2", "n3");
    assertThat(n2.replicas()).containsEntry(GroupState.QUIESCENT, 5);
    assertThat(n2.nodes()).extracting(NodeInfo::replicas).containsExactly(5, 5, 5, 0);
    assertThat(list(hosts, "n4", new GroupFilter().setLocal(true)).groups()).isEmpty();
    assertThat(hosts.traffic().groupMessages()).isEqualTo(messages);
  }

  @Test
  void theWorstGroupsComeFirstAndFiltersSelect() {
    createGroups(started(hosts), 4, "n1", "n2", "n3");
    leadAll(hosts, "n1");
    hosts.await(hosts.api("n2").stopReplica(id(1)));
    List.of("n1", "n2", "n3").forEach(node -> hosts.await(hosts.api(node).stopReplica(id(2))));
    List.of("n2", "n1").forEach(node -> hosts.await(hosts.api(node).stopReplica(id(3))));
    hosts.run(8_000);

    GroupFilter worst = new GroupFilter().setWorstFirst(true).setLimit(2);
    GroupPage first = list(hosts, "n4", worst);
    GroupPage second = list(hosts, "n4", worst.setAfter(first.next()));

    assertThat(first.groups())
        .extracting(GroupInfo::state)
        .containsExactly(GroupState.NO_LEADER, GroupState.DEGRADED);
    assertThat(ids(first)).containsExactly(id(3), id(1));
    assertThat(ids(second)).containsExactly(id(2), id(0));
    assertThat(group(id(1)).detail()).isEqualTo("the replica on n2 is stopped");
    assertThat(ids(list(hosts, "n4", new GroupFilter().addState(GroupState.STOPPED))))
        .containsExactly(id(2));
    assertThat(ids(list(hosts, "n4", new GroupFilter().setLeaderId("n1"))))
        .containsExactly(id(0), id(1));
    assertThat(ids(list(hosts, "n4", new GroupFilter().setIdContains("03"))))
        .containsExactly(id(3));
    assertThat(ids(list(hosts, "n4", new GroupFilter().setNodeId("n4")))).isEmpty();
    assertThat(hosts.failureOf(hosts.api("n4").listGroups(worst.setWorstFirst(false))))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void aFullDiskIsReportedEvenByAnIdleGroupAndItsHostRelaysReads() {
    createGroups(started(hosts), 1, "n1", "n2", "n3");
    leadAll(hosts, "n1");
    hosts.run(5_000);
    assertThat(group(id(0)).inSync()).containsExactly("n1", "n2", "n3");

    hosts.host("n3").machine().disk().runLow();
    hosts.run(5_000);

    assertThat(group(id(0)).state()).isEqualTo(GroupState.DEGRADED);
    assertThat(group(id(0)).detail()).isEqualTo("the disk of n3 is full");
    assertThat(group(id(0)).inSync()).containsExactly("n1", "n2");
    assertThat(status(hosts, "n3").alarms())
        .extracting(RaftAlarm::getCode)
        .containsExactly(RaftAlarm.DISK_FULL);
    long written = hosts.write("n3", id(0)).count();
    assertThat(hosts.read("n3", id(0), Consistency.LINEARIZABLE).count()).isEqualTo(written);
    assertThat(hosts.read("n3", id(0), Consistency.LOCAL).count()).isLessThan(written);

    hosts.host("n3").machine().disk().freeSpace();
    hosts.run(10_000);
    hosts.require(() -> hosts.isQuiescent(id(0)), 5_000, "the group quiesces");

    assertThat(status(hosts, "n3").alarms()).isEmpty();
    assertThat(group(id(0)).state()).isEqualTo(GroupState.QUIESCENT);
    assertThat(group(id(0)).inSync()).containsExactly("n1", "n2", "n3");
  }

  @Test
  void ifAllDisksAreFullAFollowerServesReadsAndRejectsCommandsAtOnce() {
    createGroups(started(hosts), 1, "n1", "n2", "n3");
    leadAll(hosts, "n1");
    long written = hosts.write("n3", id(0)).count();
    hosts.hosts().forEach(host -> host.machine().disk().runLow());
    hosts.run(5_000);

    for (String node : List.of("n1", "n2", "n3")) {
      long begin = hosts.nowMs();
      assertThat(hosts.read(node, id(0), Consistency.LINEARIZABLE).count()).isEqualTo(written);
      assertThat(hosts.failureOf(hosts.api(node).group(id(0)).apply(hosts.nextCommand())))
          .isInstanceOfSatisfying(
              Rejected.class,
              rejected -> assertThat(rejected.reason()).isEqualTo(Rejected.Reason.STORAGE_FULL));
      assertThat(hosts.nowMs() - begin).isLessThan(1_000);
    }
  }

  @Test
  void anEmptiedNodeIsNeitherHealthyNorInSyncUntilItIsRefilled() {
    createGroups(started(hosts), 1, "n1", "n2", "n3");
    leadAll(hosts, "n1");
    hosts.host("n3").wipe();
    hosts.startAll().run(3_000);

    assertThat(group(id(0)).detail()).isEqualTo("the replica on n3 is empty and will be filled");
    assertThat(group(id(0)).inSync()).containsExactly("n1", "n2");
    assertThat(status(hosts, "n3").replicas()).containsEntry(GroupState.DEGRADED, 1);

    hosts.run(20_000);

    assertThat(group(id(0)).state()).isEqualTo(GroupState.QUIESCENT);
    assertThat(group(id(0)).inSync()).containsExactly("n1", "n2", "n3");
  }

  @Test
  void noVoterCountsAsInSyncWhileTheMembersChange() {
    createGroups(started(hosts), 1, "n1", "n2", "n3");
    leadAll(hosts, "n1");
    hosts.traffic().drop(sent -> sent.to().equals("n4") && sent.message() instanceof AppendEntries);
    assertThat(hosts.api("n1").moveReplica(id(0), "n3", "n4").isComplete()).isFalse();
    hosts.run(3_000);

    assertThat(group(id(0)).state()).isEqualTo(GroupState.MOVING);
    assertThat(group(id(0)).inSync()).isEmpty();
  }

  @Test
  void aGroupThatReplacesADeadVoterIsDegraded() {
    createGroups(started(hosts), 1, "n1", "n2", "n3");
    leadAll(hosts, "n1");
    hosts.host("n3").crash();
    hosts.run(3_000);
    hosts.traffic().drop(sent -> sent.to().equals("n4") && sent.message() instanceof AppendEntries);
    assertThat(hosts.api("n1").moveReplica(id(0), "n3", "n4").isComplete()).isFalse();
    hosts.run(3_000);

    assertThat(group(id(0)).state()).isEqualTo(GroupState.DEGRADED);
    assertThat(group(id(0)).detail()).isEqualTo("n3 is down, and the members are changing");
  }

  @Test
  void groupsThatOneNodeOrZoneCanStopAreFragile() {
    SimHosts zoned = LifecycleFixture.inZones("aabc", new RaftHostOptions());
    zoned.create("one", "n1");
    zoned.create("two", "n1", "n3");
    zoned.create("zone", "n1", "n2", "n3");
    zoned.create("spread", "n1", "n3", "n4");
    zoned.run(3_000);

    assertThat(ids(list(zoned, "n4", new GroupFilter().setFragile(true))))
        .containsExactly("one", "two", "zone");
  }

  @Test
  void aPollTransfersOnlyWhatHasChanged() {
    int count = 100;
    createGroups(started(hosts.withoutOracles()), count, "n1", "n2", "n3");
    hosts.run(5_000);

    long before = hosts.traffic().hostBytes();
    assertThat(list(hosts, "n4", new GroupFilter()).total()).isEqualTo(count);
    long full = hosts.traffic().hostBytes() - before;
    hosts.await(hosts.api("n1").destroyGroup(id(7)));
    hosts.run(5_000);
    before = hosts.traffic().hostBytes();
    GroupPage again = list(hosts, "n4", new GroupFilter());

    assertThat(hosts.traffic().hostBytes() - before).isLessThan(full / 5);
    assertThat(ids(again)).hasSize(count - 1).doesNotContain(id(7));
  }

  @Test
  void aListingLargerThanOneMessageIsComplete() {
    started(hosts.withoutOracles());
    List<Future<Void>> created = new ArrayList<>();
    for (int i = 0; i < 120; i++) {
      created.add(hosts.api("n1").createGroup(id(i), new GroupOptions().setReplicas("n1")));
    }
    hosts.await(Future.join(created));
    // Long details fill several pages with few groups.
    hosts
        .tolerate(cause -> true)
        .stateMachines(
            (node, group) -> {
              throw new IllegalStateException("x".repeat(600));
            });
    hosts.host("n1").kill();
    hosts.startAll().run(500);

    GroupPage page = list(hosts, "n4", new GroupFilter().setLimit(200));

    assertThat(page.groups()).hasSize(120).allMatch(group -> group.state() == GroupState.FAILED);
    assertThat(page.groups().get(0).detail()).startsWith("n1: ").endsWith("xx...");
  }

  @Test
  void aDeadNodeIsReportedAndRaisesOneAlarm() {
    createGroups(started(hosts), 5, "n1", "n2", "n3");
    list(hosts, "n4", new GroupFilter());
    hosts.host("n3").crash();
    assertThat(list(hosts, "n4", new GroupFilter()).unreachable()).containsExactly("n3");
    hosts.run(25_000);

    GroupPage page = list(hosts, "n4", new GroupFilter());
    assertThat(page.unreachable()).containsExactly("n3");
    assertThat(page.groups()).hasSize(5).allMatch(group -> "n3 is down".equals(group.detail()));
    assertThat(status(hosts, "n1").alarms())
        .extracting(alarm -> alarm.getCode() + " " + alarm.getPeerId())
        .containsExactly("PEER_UNREACHABLE n3");
    assertRejected(
        hosts.failureOf(hosts.api("n1").nodeStatus("n3")),
        Rejected.Reason.NODE_UNAVAILABLE,
        "n3 is down");
    assertThat(hosts.failureOf(hosts.api("n1").nodeStatus("n9")))
        .hasMessageContaining("'n9' is not known");

    hosts.startAll().run(8_000);
    assertThat(status(hosts, "n1").alarms()).isEmpty();
    assertThat(list(hosts, "n4", new GroupFilter()).groups())
        .hasSize(5)
        .allMatch(group -> group.state().isHealthy());
  }

  @Test
  void aPeerWithOtherTimingRaisesOneAlarm() {
    hosts.host("n2").options().getGroupDefaults().setElectionTimeoutMs(1_500);
    started(hosts).api("n2").advertise("zone", "b");

    assertThat(status(hosts, "n1").alarms())
        .singleElement()
        .satisfies(
            alarm -> {
              assertThat(alarm.getCode()).isEqualTo(RaftAlarm.TIMING_DIFFERS);
              assertThat(alarm.getText()).startsWith("node n2 has electionTimeoutMs = 1500");
            });
    assertThat(hosts.await(hosts.api("n1").nodeStatus("n2")).attributes())
        .containsEntry("zone", "b");
  }

  @Test
  void aHostCountsTheCallsThatFail() {
    SimHosts hosts = LifecycleFixture.started(1, 3);
    hosts.create("g", "n1", "n2");
    hosts.write("n3", "g");
    assertThat(OperatedHosts.status(hosts, "n3").traffic().failures()).isZero();
    hosts.host("n2").kill();

    for (String node : List.of("n1", "n3")) {
      assertThat(hosts.failureOf(hosts.api(node).group("g").apply(hosts.nextCommand())))
          .isNotNull();
      assertThat(OperatedHosts.status(hosts, node).traffic().failures()).isPositive();
    }
  }
}
