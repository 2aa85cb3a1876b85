package io.vertxraft.scenarios.hosts;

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
import io.vertx.core.json.JsonObject;
import io.vertxraft.Consistency;
import io.vertxraft.GroupOptions;
import io.vertxraft.RaftException.Rejected.Reason;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.tools.verification.host.HostTraffic;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import io.vertxraft.tools.verification.host.Tally;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GroupCreationTest {
  /** Every how many messages a crash is tried; the extended profile tries all. */
  private static final int STRIDE = Integer.getInteger("lifecycle.stride", 5);

  @Test
  void aGroupElectsItsLeaderAtOnceInOneElection() {
    SimHosts hosts = started(1, 4);
    long since = hosts.nowMs();
    hosts.await(hosts.api("n4").createGroup("g", on("n1", "n2", "n3")));

    assertThat(hosts.nowMs() - since).isLessThan(200);
    assertThat(hosts.leader("g")).isNotNull();
    assertThat(hosts.write("n4", "g").count()).isEqualTo(1);
    requireOn(hosts, "g", "n1", "n2", "n3");
    assertThat(elections(hosts, "g")).isEqualTo(1);
  }

  private static long elections(SimHosts hosts, String groupId) {
    return hosts.hosts().stream()
        .map(host -> host.node(groupId))
        .filter(Objects::nonNull)
        .mapToLong(node -> node.core().electionsStarted())
        .sum();
  }

  @Test
  void concurrentCreationsNeedOneElectionEachAndSpreadTheirLeaders() {
    int count = Integer.getInteger("lifecycle.groups", 150);
    SimHosts hosts = start(new SimHosts(2, 3, new RaftHostOptions()).withoutOracles());
    List<String> ids = IntStream.range(0, count).mapToObj(i -> "g" + i).toList();
    long since = hosts.nowMs();
    hosts.await(Future.all(ids.stream().map(id -> hosts.api("n2").createGroup(id, on())).toList()));

    assertThat(hosts.nowMs() - since).isLessThan(10L * count);
    assertThat(ids.stream().mapToLong(id -> elections(hosts, id)).sum()).isEqualTo(count);
    Map<String, Long> led =
        ids.stream()
            .collect(Collectors.groupingBy(id -> hosts.leader(id).nodeId(), Collectors.counting()));
    assertThat(led.values()).hasSize(3).allMatch(leaders -> Math.abs(leaders - count / 3) <= 1);
  }

  @Test
  void identicalCallsOnAllNodesCreateOneGroup() {
    SimHosts hosts = started(3, 6);
    hosts.await(
        Future.all(hosts.hosts().stream().map(host -> host.api().createGroup("g", on())).toList()));
    hosts.await(hosts.api("n6").createGroup("g", new GroupOptions().setReplicaCount(3)));

    hosts.run(5_000);
    assertThat(holders(hosts, "g")).hasSize(3);
    assertThat(hosts.hasConverged("g")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"n2,n3,n4", "n1,n4,n5", "n4,n5,n6"})
  void ofTwoConflictingCallsOneWins(String rivals) {
    SimHosts hosts = started(4, 6);
    Future<Void> first = hosts.api("n5").createGroup("g", on("n1", "n2", "n3"));
    Future<Void> second = hosts.api("n6").createGroup("g", on(rivals.split(",")));
    hosts.failureOf(Future.join(first, second));

    assertThat(first.succeeded()).isNotEqualTo(second.succeeded());
    assertRejected(hosts, first.failed() ? first : second, Reason.GROUP_EXISTS, "'g'");
    requireOn(hosts, "g", (first.succeeded() ? "n1,n2,n3" : rivals).split(","));
  }

  @Test
  void overridesAreStoredAndCompared() {
    SimHosts hosts = started(5, 3);
    GroupOptions options = on().setOverrides(new JsonObject().put("applyTimeoutMs", 1_234L));
    hosts.await(hosts.api("n1").createGroup("g", options));
    hosts.host("n2").kill();
    hosts.startAll();

    assertThat(hosts.api("n2").replica("g").options().getApplyTimeoutMs()).isEqualTo(1_234);
    hosts.await(hosts.api("n2").createGroup("g", options));
    assertRejected(hosts, hosts.api("n2").createGroup("g", on()), Reason.GROUP_EXISTS, "1234");
  }

  @Test
  void invalidRequestsChangeNothing() {
    SimHosts hosts = started(6, 3);
    RaftHost api = hosts.api("n1");
    GroupOptions timing = on().setOverrides(new JsonObject().put("electionTimeoutMs", 5));

    assertThat(
            Stream.of(
                    api.createGroup("a/b", on()),
                    api.createGroup("g", on("n1", "n9")),
                    api.createGroup("g", on("n1", "n1")),
                    api.createGroup("g", new GroupOptions().setReplicaCount(4)),
                    api.createGroup("g", new GroupOptions().setReplicaCount(10)),
                    api.createGroup("g", timing))
                .map(hosts::failureOf))
        .allMatch(IllegalArgumentException.class::isInstance);
    assertThat(holders(hosts, "g")).isEmpty();
  }

  @Test
  void anInitialMemberThatPausesRepeatedlyIsWaitedFor() {
    SimHosts hosts = started(17, 3);
    Runnable heal = hosts.traffic().drop(sent -> sent.mentions("group.create.prepare"));
    Future<Void> call = hosts.api("n1").createGroup("g", on("n1", "n2", "n3"));
    for (int i = 0; i < 3; i++) {
      hosts.host("n3").pause(1_900);
      hosts.run(2_300);
    }
    heal.run();
    hosts.await(call);
    requireOn(hosts, "g", "n1", "n2", "n3");
  }

  @Test
  void anInitialMemberThatRunsNoHostIsNamed() {
    SimHosts hosts = started(8, 3);
    hosts.host("n3").kill();
    hosts.host("n3").startPlain("old", "n1", "n2", "n3");
    hosts.run(2_000);

    Future<Void> call = hosts.api("n2").createGroup("g", on("n1", "n2", "n3"));
    assertRejected(hosts, call, Reason.VERSION_UNSUPPORTED, "n3");
    assertThat(holders(hosts, "g")).isEmpty();
  }

  @Test
  void concurrentCreationsRespectGroupsMax() {
    SimHosts hosts = new SimHosts(9, 3, new RaftHostOptions());
    hosts.host("n3").options().setGroupsMax(2);
    start(hosts);
    List<Future<Void>> calls =
        IntStream.range(0, 4).mapToObj(i -> hosts.api("n1").createGroup("g" + i, on())).toList();
    hosts.failureOf(Future.join(calls));

    assertThat(calls).filteredOn(Future::succeeded).hasSize(2);
    for (int i = 0; i < calls.size(); i++) {
      if (calls.get(i).failed()) {
        assertRejected(
            hosts,
            calls.get(i),
            Reason.HOST_FULL,
            "n3 hosts groupsMax = 2 groups: raise it or choose another node");
        assertThat(holders(hosts, "g" + i)).isEmpty();
      } else {
        hosts.await(hosts.api("n2").createGroup("g" + i, on()));
      }
    }
  }

  /** n1 coordinates, n2 is another initial member, and n4 calls. */
  @ParameterizedTest
  @ValueSource(strings = "n1")
  void afterACrashAtAnyStepTheGroupIsWholeOrAbsent(String victim) {
    for (int step = 1; ; step += STRIDE) {
      SimHosts hosts = started(step, 4);
      Future<Void> call = hosts.api("n4").createGroup("g", on("n1", "n2", "n3"));
      if (!runMessages(hosts, step, call)) {
        return;
      }
      hosts.host(victim).crash();
      if (!victim.equals("n4")) {
        hosts.host("n4").kill();
      }
      hosts.startAll().run(8_000);

      assertThat(holders(hosts, "g").size()).as("step %d", step).isIn(0, 3);
      hosts.await(hosts.api("n4").createGroup("g", on("n1", "n2", "n3")));
      requireOn(hosts, "g", "n1", "n2", "n3");
    }
  }

  @Tag("search")
  @ParameterizedTest
  @ValueSource(strings = {"n2", "n4"})
  void afterACrashOfAnyOtherNodeTheGroupIsWholeOrAbsent(String victim) {
    afterACrashAtAnyStepTheGroupIsWholeOrAbsent(victim);
  }

  @Test
  void initialMembersThatMissTheStartNeedNoRetry() {
    SimHosts hosts = started(10, 3);
    List<HostTraffic.Sent> starts = record(hosts, "group.create.start");
    hosts.traffic().drop(sent -> sent.mentions("group.create.start"));
    hosts.api("n1").createGroup("g", on());
    hosts.require(() -> !starts.isEmpty(), 1_000, "the creation is decided");
    hosts.hosts().forEach(SimHost::crash);

    hosts.startAll();
    requireOn(hosts, "g", "n1", "n2", "n3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2"})
  void anEmptiedInitialMemberIsRefilledAndDoesNotBootstrap(String founder) {
    SimHosts hosts = started(12, 3);
    List<HostTraffic.Sent> creation = record(hosts, "group.create");
    hosts.await(hosts.api("n3").createGroup("g", on()));
    long identity = hosts.write("n3", "g").identity();
    long before = incarnation(hosts, founder, "g");
    hosts.run(5_000);
    hosts.host(founder).wipe();
    hosts.startAll();

    replay(hosts, creation);
    hosts.await(hosts.api(founder).createGroup("g", on()));
    requireOn(hosts, "g", "n1", "n2", "n3");
    assertThat(incarnation(hosts, founder, "g")).isNotEqualTo(before);
    Tally.Reply state = hosts.read(founder, "g", Consistency.LOCAL);
    assertThat(state.identity()).isEqualTo(identity);
    assertThat(state.count()).isEqualTo(1);
  }

  @Test
  void twoEmptiedInitialMembersElectNoLeader() {
    SimHosts hosts = started(13, 3);
    List<HostTraffic.Sent> creation = record(hosts, "group.create");
    hosts.create("g", "n1", "n2", "n3");
    hosts.write("n1", "g");
    hosts.host("n1").wipe();
    hosts.host("n2").wipe();
    hosts.host("n3").kill();
    hosts.startAll();

    replay(hosts, creation);
    hosts.await(hosts.api("n1").createGroup("g", on()));
    assertThat(hosts.runUntil(() -> hosts.leader("g") != null, 20_000)).isFalse();
    assertThat(holders(hosts, "g")).containsExactly("n3");
  }

  @Test
  void aRetryAfterTheGroupHasMovedCreatesNothing() {
    SimHosts hosts = started(14, 3);
    hosts.create("g", "n1");
    hosts.await(hosts.api("n1").moveReplica("g", "n1", "n2"));
    hosts.await(hosts.api("n1").createGroup("g", on("n1")));
    hosts.host("n2").kill();

    assertRejected(
        hosts, hosts.api("n1").createGroup("g", on("n1")), Reason.NODE_UNAVAILABLE, "n2");
    assertThat(holders(hosts, "g")).containsExactly("n2");
    hosts.startAll();
    hosts.await(hosts.api("n3").destroyGroup("g"));
    hosts.create("g", "n1");
  }

  @Test
  void aRetryDoesNotPlaceAGroupBesideOneThatIsDown() {
    SimHosts hosts = started(15, 2);
    GroupOptions single = new GroupOptions().setReplicaCount(1);
    hosts.await(hosts.api("n2").createGroup("g", single));
    hosts.host("n1").kill();

    assertRejected(hosts, hosts.api("n2").createGroup("g", single), Reason.NODE_UNAVAILABLE, "n1");
    assertThat(holders(hosts, "g")).containsExactly("n1");
  }

  @Test
  void delayedRequestsDoNotReviveADestroyedGroup() {
    SimHosts hosts = started(16, 4);
    List<HostTraffic.Sent> creation = record(hosts, "group.create");
    hosts.await(hosts.api("n4").createGroup("g", on("n1", "n2", "n3")));
    hosts.await(hosts.api("n4").destroyGroup("g"));

    replay(hosts, creation);
    assertThat(hosts.runUntil(() -> !hosts.replicas("g").isEmpty(), 5_000)).isFalse();
    assertThat(holders(hosts, "g")).isEmpty();
  }
}
