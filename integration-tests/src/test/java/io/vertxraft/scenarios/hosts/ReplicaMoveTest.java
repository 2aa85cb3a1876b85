package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.SETTLE_MS;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.assertRejected;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.holders;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.incarnation;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.on;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.record;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.replay;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireOn;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.runMessages;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.start;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.started;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.Consistency;
import io.vertxraft.MembershipChange;
import io.vertxraft.RaftException.Rejected.Reason;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.tools.verification.host.HostTraffic;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicaMoveTest {
  private static final int STRIDE = 4 * Integer.getInteger("lifecycle.stride", 5);

  private static SimHosts withGroup(long seed, int size) {
    SimHosts hosts = started(seed, size);
    hosts.create("g", "n1", "n2", "n3");
    hosts.write("n1", "g");
    return hosts;
  }

  @Test
  void aReplicaMovesAndReturnsAsANewIncarnation() {
    SimHosts hosts = withGroup(1, 5);
    hosts.require(() -> hosts.isQuiescent("g"), 10_000, "g quiesces");
    long first = incarnation(hosts, "n1", "g");

    hosts.await(hosts.api("n5").moveReplica("g", "n1", "n4"));
    assertThat(holders(hosts, "g")).containsExactly("n2", "n3", "n4");
    hosts.await(hosts.api("n1").moveReplica("g", "n1", "n4"));
    hosts.await(hosts.api("n4").moveReplica("g", "n4", "n1"));

    requireOn(hosts, "g", "n1", "n2", "n3");
    assertThat(incarnation(hosts, "n1", "g")).isNotEqualTo(first);
    assertThat(hosts.read("n1", "g", Consistency.LOCAL).count()).isEqualTo(1);
  }

  @Test
  void aSourceThatWasDownDeletesItsReplicaEvenIfAllItsPeersHaveMoved() {
    SimHosts hosts = withGroup(2, 6);
    hosts.host("n1").crash();
    for (int i = 1; i <= 3; i++) {
      hosts.await(hosts.api("n6").moveReplica("g", "n" + i, "n" + (i + 3)));
    }
    assertThat(hosts.host("n1").stores("g")).isTrue();

    hosts.startAll();
    requireOn(hosts, "g", "n4", "n5", "n6");
  }

  @Test
  void aMoveBackFirstDeletesTheReplicaThatMissedItsRemoval() {
    SimHosts hosts = withGroup(3, 4);
    long first = incarnation(hosts, "n1", "g");
    hosts.host("n1").crash();
    hosts.await(hosts.api("n2").moveReplica("g", "n1", "n4"));
    hosts.startAll();

    hosts.await(hosts.api("n2").moveReplica("g", "n4", "n1"));
    requireOn(hosts, "g", "n1", "n2", "n3");
    assertThat(incarnation(hosts, "n1", "g")).isNotEqualTo(first);
  }

  @Test
  void theTargetOfACompactedGroupStartsFromASnapshot() {
    RaftHostOptions options = new RaftHostOptions();
    options.getGroupDefaults().getSnapshots().setRetainEntries(0).setRetainBytes(0);
    SimHosts hosts = start(new SimHosts(9, 2, options));
    hosts.create("g", "n1");
    NodeRuntime source = hosts.host("n1").node("g");
    for (int i = 0; i < 2; i++) {
      hosts.write("n1", "g");
      hosts.await(source.snapshot());
    }
    hosts.require(() -> source.core().log().firstIndex() > 1, SETTLE_MS, "the log is compacted");

    hosts.await(hosts.api("n1").moveReplica("g", "n1", "n2"));
    requireOn(hosts, "g", "n2");
    assertThat(hosts.write("n1", "g").count()).isEqualTo(3);
  }

  @Test
  void aStoppedReplicaMoves() {
    SimHosts hosts = withGroup(4, 4);
    hosts.await(hosts.api("n1").stopReplica("g"));
    hosts.await(hosts.api("n1").moveReplica("g", "n1", "n4"));
    assertThat(holders(hosts, "g")).containsExactly("n2", "n3", "n4");
  }

  @Test
  void aJoinerIgnoresConfigurationsFromBeforeItsAdmission() {
    SimHosts hosts = withGroup(5, 4);
    String stale = hosts.leader("g").nodeId().equals("n1") ? "n2" : "n1";
    hosts.await(hosts.api(stale).stopReplica("g"));
    hosts.traffic().drop(sent -> sent.to().equals("n4") && sent.message() instanceof AppendEntries);
    hosts.api("n3").moveReplica("g", stale, "n4");
    hosts.require(() -> hosts.host("n4").replica("g") != null, 5_000, "n4 joins");
    long joiner = incarnation(hosts, "n4", "g");

    // Only the stale replica, whose configuration does not list n4, answers its audits.
    hosts.network().partition(Set.of(stale, "n4"));
    hosts.run(15_000);
    assertThat(hosts.host("n4").stores("g")).isTrue();
    assertThat(incarnation(hosts, "n4", "g")).isEqualTo(joiner);
  }

  @Test
  void aCancelledMoveLeavesNoReplicaEvenAfterDelayedRequests() {
    SimHosts hosts = withGroup(6, 4);
    List<HostTraffic.Sent> requests = record(hosts, "\"replica.");
    hosts.traffic().drop(sent -> sent.to().equals("n4") && sent.message() instanceof AppendEntries);
    Future<Void> move = hosts.api("n4").moveReplica("g", "n1", "n4");
    hosts.require(() -> hosts.host("n4").replica("g") != null, 5_000, "n4 joins");

    hosts.await(hosts.api("n2").replica("g").cancelMembershipChange());
    assertRejected(hosts, move, Reason.MEMBERSHIP_ENDED, "cancelled");
    assertThat(holders(hosts, "g")).containsExactly("n1", "n2", "n3");
    replay(hosts, requests);
    requireOn(hosts, "g", "n1", "n2", "n3");
    assertThat(hosts.host("n4").machine().disk().tombstones()).hasSize(1);
  }

  @Test
  void aMoveIsAbortedIfItsTargetDiesAndTheTargetCleansUp() {
    SimHosts hosts = withGroup(7, 4);
    Future<Void> move = hosts.api("n2").moveReplica("g", "n1", "n4");
    hosts.require(() -> hosts.host("n4").stores("g"), 5_000, "n4 joins");
    hosts.host("n4").crash();
    hosts.require(move::isComplete, 2 * MembershipChange.DEFAULT_SILENCE_LIMIT_MS, "the move ends");

    assertRejected(hosts, move, Reason.MEMBERSHIP_ENDED, "n4 did not answer");
    hosts.startAll();
    requireOn(hosts, "g", "n1", "n2", "n3");
  }

  @Test
  void unsuitableMovesAreRefused() {
    SimHosts hosts = new SimHosts(8, 6, new RaftHostOptions());
    hosts.host("n4").options().setGroupsMax(1);
    start(hosts).create("g", "n1", "n2", "n3");
    hosts.create("other", "n4");
    RaftHost api = hosts.api("n1");

    assertRejected(hosts, api.moveReplica("g", "n1", "n4"), Reason.HOST_FULL, "n4 hosts groupsMax");
    assertRejected(hosts, api.moveReplica("g", "n1", "n2"), Reason.MEMBERSHIP_REFUSED, "n2");
    assertRejected(hosts, api.moveReplica("g", "n5", "n6"), Reason.MEMBERSHIP_REFUSED, "n5");
    assertRejected(hosts, api.moveReplica("none", "n1", "n5"), Reason.GROUP_NOT_FOUND, "none");
    assertThat(
            Stream.of(
                    api.moveReplica("g", "n1", "n1"),
                    api.moveReplica("g", "n1", "n9"),
                    api.moveReplica("g", "n9", "n1"))
                .map(hosts::failureOf))
        .allMatch(IllegalArgumentException.class::isInstance);
    hosts.await(hosts.api("n6").drain());
    assertRejected(hosts, api.moveReplica("g", "n1", "n6"), Reason.MEMBERSHIP_REFUSED, "drained");
    assertRejected(hosts, api.createGroup("h", on("n6")), Reason.MEMBERSHIP_REFUSED, "drained");
    hosts.host("n5").crash();
    assertRejected(hosts, api.moveReplica("g", "n1", "n5"), Reason.NODE_UNAVAILABLE, "n5");
    hosts.host("n5").startPlain("old", "n1", "n5");
    hosts.run(2_000);
    assertRejected(hosts, api.moveReplica("g", "n1", "n5"), Reason.VERSION_UNSUPPORTED, "n5");
    requireOn(hosts, "g", "n1", "n2", "n3");
  }

  @ParameterizedTest
  @ValueSource(strings = "leader")
  void aCrashAtAnyStepLosesNothingAndLeavesNoOrphan(String role) {
    for (int step = 1; ; step += STRIDE) {
      SimHosts hosts = withGroup(step, 5);
      String leader = hosts.leader("g").nodeId();
      Future<Void> move = hosts.api("n5").moveReplica("g", "n1", "n4");
      if (!runMessages(hosts, step, move)) {
        return;
      }
      Map<String, String> victims =
          Map.of("source", "n1", "target", "n4", "leader", leader, "caller", "n5");
      hosts.host(victims.get(role)).crash();
      hosts.run(1_500);
      hosts.startAll();

      hosts.await(role.equals("caller") ? hosts.api("n5").moveReplica("g", "n1", "n4") : move);
      requireOn(hosts, "g", "n2", "n3", "n4");
      assertThat(hosts.read("n4", "g", Consistency.LOCAL).count()).isEqualTo(1);
    }
  }

  @Tag("search")
  @ParameterizedTest
  @ValueSource(strings = {"source", "target", "caller"})
  void aCrashInAnyOtherRoleLosesNothing(String role) {
    aCrashAtAnyStepLosesNothingAndLeavesNoOrphan(role);
  }
}
