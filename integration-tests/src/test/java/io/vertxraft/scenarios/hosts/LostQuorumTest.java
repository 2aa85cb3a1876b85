package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.SETTLE_MS;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.assertRejected;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.forceRecovery;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.holders;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.incarnation;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.on;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireGone;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireOn;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.start;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.NodeState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftException.Rejected.Reason;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.runtime.hosting.ReplicaView;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The remedies for a group that has permanently lost its quorum, and for the replicas that its
 * forced recovery leaves behind. No acknowledged write of a live group may be lost, and a deleted
 * voter must never return with forgotten votes.
 */
class LostQuorumTest {
  // The oracles know one history per group, and a forced recovery forks it.
  private final SimHosts hosts = new SimHosts(1, 4, new RaftHostOptions()).withoutOracles();

  private long former;

  @BeforeEach
  void createGroup() {
    start(hosts).create("g", "n1", "n2", "n3");
    hosts.write("n1", "g");
    hosts.require(() -> hosts.hasConverged("g"), SETTLE_MS, "all replicas have the write");
    former = incarnation(hosts, "n2", "g");
  }

  /** Recovers the group on n1; n2 then returns with its replica, and n3 does not. */
  private void leaveN2Behind() {
    hosts.host("n2").kill();
    hosts.host("n3").kill();
    recoverOn("n1");
    hosts.await(hosts.host("n2").start());
    hosts.run(3_000);
  }

  private void recoverOn(String nodeId) {
    forceRecovery(hosts, nodeId);
    hosts.await(hosts.host(nodeId).start());
    hosts.require(() -> view(nodeId).ready(), SETTLE_MS, "the survivor leads");
  }

  private ReplicaView view(String nodeId) {
    return hosts.host(nodeId).api().parts().replicas().get("g").view();
  }

  private Future<?> addN2() {
    Member n2 = hosts.host("n2").options().getNodes().get(1);
    return hosts.api("n1").replica("g").changeMembership(new MembershipChange().add(n2));
  }

  private void assertN2KeepsItsReplica() {
    hosts.run(10_000);
    assertThat(incarnation(hosts, "n2", "g")).isEqualTo(former);
  }

  @Test
  void aGroupWithoutAQuorumIsDestroyedAfterAForcedRecovery() {
    hosts.host("n2").kill();
    hosts.host("n3").kill();
    hosts.run(3_000);
    hosts.await(hosts.api("n4").rebuildRegistry(List.of("n2", "n3")));
    assertRejected(hosts, hosts.api("n4").destroyGroup("g"), Reason.NOT_LEADER, "force-members");

    recoverOn("n1");
    hosts.await(hosts.api("n4").destroyGroup("g"));

    assertThat(hosts.host("n1").stores("g")).isFalse();
    hosts.create("g", "n1", "n4");
    assertThat(hosts.write("n1", "g").count()).isEqualTo(1);
  }

  @Test
  void aReplicaThatOutlivesTheRecoveredGroupIsDestroyedInTheSameWay() {
    leaveN2Behind();
    hosts.host("n3").wipe();
    hosts.await(hosts.api("n4").destroyGroup("g"));
    assertThat(holders(hosts, "g")).containsExactly("n2");
    assertRejected(hosts, hosts.api("n4").destroyGroup("g"), Reason.NOT_LEADER, "force-members");

    recoverOn("n2");
    hosts.await(hosts.api("n4").destroyGroup("g"));

    requireGone(hosts, "g");
  }

  @Test
  void aMoveReplacesAReplicaThatWasLeftBehindOnlyAfterItIsStopped() {
    leaveN2Behind();
    hosts.host("n3").wipe();
    hosts.write("n1", "g");
    Future<Void> early = hosts.api("n4").moveReplica("g", "n1", "n2");
    assertRejected(hosts, early, Reason.GROUP_EXISTS, "n2", "stop that replica");
    hosts.await(hosts.api("n2").stopReplica("g"));

    hosts.await(hosts.api("n4").moveReplica("g", "n1", "n2"));

    requireOn(hosts, "g", "n2");
    assertThat(incarnation(hosts, "n2", "g")).isNotEqualTo(former);
    hosts.host("n2").crash();
    assertThat(hosts.startAll().write("n2", "g").count()).isEqualTo(3);
  }

  @Test
  void theIdOfAReplacedReplicaIsReusedWhileTheLostNodeIsSilent() {
    leaveN2Behind();
    hosts.await(hosts.api("n2").stopReplica("g"));
    hosts.await(addN2());
    hosts.await(hosts.api("n4").destroyGroup("g"));
    hosts.create("g", "n1", "n2");
    assertThat(hosts.write("n1", "g").count()).isEqualTo(1);
  }

  @Test
  void anAddedNodeKeepsItsFormerReplicaUntilItIsStopped() {
    leaveN2Behind();
    hosts.host("n3").wipe();
    hosts.await(hosts.api("n2").stopReplica("g"));
    assertN2KeepsItsReplica();
    hosts.failureOf(hosts.api("n2").startReplica("g"));
    Future<?> added = addN2();
    assertN2KeepsItsReplica();
    assertThat(view("n2").state()).isEqualTo(NodeState.FAILED);
    assertThat(view("n2").failure()).contains("stop this replica");

    hosts.await(hosts.api("n2").stopReplica("g"));

    hosts.await(added);
    requireOn(hosts, "g", "n1", "n2");
    assertThat(incarnation(hosts, "n2", "g")).isNotEqualTo(former);
  }

  @Test
  void aStoppedReplicaIsKeptWhileItsGroupHasALeader() {
    // The recovery is a mistake: n3 and n4 are a quorum of the voters n2, n3 and n4.
    hosts.await(hosts.api("n4").moveReplica("g", "n1", "n4"));
    Member n1 = hosts.host("n1").options().getNodes().get(0);
    hosts.await(
        hosts.api("n3").replica("g").changeMembership(new MembershipChange().addLearner(n1)));
    hosts.await(hosts.api("n2").stopReplica("g"));
    hosts.require(() -> hosts.hasConverged("g"), SETTLE_MS, "n1 has caught up");
    recoverOn("n1");
    assertThat(hosts.write("n3", "g").count()).isEqualTo(2);

    Future<Void> move = hosts.api("n1").moveReplica("g", "n1", "n2");
    assertRejected(hosts, move, Reason.GROUP_EXISTS, "still has a leader");
    Future<?> added = addN2();

    assertN2KeepsItsReplica();
    assertThat(added.isComplete()).isFalse();
    assertThat(hosts.write("n3", "g").count()).isEqualTo(3);
  }

  @Test
  void aGroupThatSurvivesItsForcedRecoveryIsADuplicateAndCanBeKept() {
    recoverOn("n1");
    hosts.run(15_000);
    assertThat(RegistryTest.alarms(hosts, "n4")).contains(RaftAlarm.DUPLICATE_GROUP);

    hosts.await(hosts.api("n4").forceDestroyGroup("g", "n1"));

    requireOn(hosts, "g", "n1", "n2", "n3");
    hosts.await(hosts.api("n4").createGroup("g", on()));
    assertThat(hosts.write("n4", "g").count()).isEqualTo(2);
    assertThat(RegistryTest.alarms(hosts, "n4")).isEmpty();
  }

  @Test
  void aDuplicateThatHasLostItsLastReplicaCanBeRemoved() {
    recoverOn("n1");
    hosts.run(15_000);
    hosts.host("n1").wipe();
    hosts.run(5_000);
    hosts.await(hosts.api("n4").createGroup("g", on()));
    assertRejected(
        hosts, hosts.api("n4").forceDestroyGroup("g", "n4"), Reason.NODE_UNAVAILABLE, "n1");

    hosts.await(hosts.api("n4").forceDestroyGroup("g", "n1"));

    assertThat(RegistryTest.alarms(hosts, "n4")).doesNotContain(RaftAlarm.DUPLICATE_GROUP);
    assertThat(hosts.write("n4", "g").count()).isEqualTo(2);
  }
}
