package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.assertRejected;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.on;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireGone;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireOn;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.start;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.started;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupState;
import io.vertxraft.RaftException.Rejected.Reason;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.tools.verification.host.SimHosts;
import io.vertxraft.tools.verification.host.Tally;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HostRestartTest {
  @Test
  void aStopLastsUntilTheReplicaOrItsHostIsStarted() {
    SimHosts hosts = started(1, 3);
    hosts.create("g", "n1", "n2", "n3");
    hosts.await(hosts.api("n1").stopReplica("g"));
    hosts.await(hosts.api("n1").stopReplica("g"));
    hosts.write("n1", "g");
    hosts.run(15_000);
    assertThat(hosts.api("n1").replica("g")).isNull();
    assertThat(state(hosts, "n1", "g")).isEqualTo(GroupState.STOPPED);

    hosts.await(hosts.api("n1").startReplica("g"));
    hosts.await(hosts.api("n1").startReplica("g"));
    requireOn(hosts, "g", "n1", "n2", "n3");
    hosts.await(hosts.api("n1").stopReplica("g"));
    hosts.host("n1").kill();
    hosts.startAll();
    requireOn(hosts, "g", "n1", "n2", "n3");
    assertRejected(hosts, hosts.api("n1").stopReplica("x"), Reason.GROUP_NOT_FOUND, "n1", "'x'");
  }

  private static GroupState state(SimHosts hosts, String nodeId, String groupId) {
    GroupFilter filter = new GroupFilter().setGroupId(groupId).setLocal(true);
    return hosts.await(hosts.api(nodeId).listGroups(filter)).groups().get(0).state();
  }

  @Test
  void aReplicaThatCannotStartFailsAloneAndCanBeStartedLater() {
    Set<String> broken = new HashSet<>();
    SimHosts hosts = new SimHosts(2, 1, new RaftHostOptions());
    hosts.stateMachines(
        (nodeId, groupId) -> {
          if (broken.contains(groupId)) {
            throw new IllegalStateException("the database is locked");
          }
          return new Tally(() -> 0);
        });
    start(hosts).create("good", "n1");
    hosts.create("bad", "n1");
    broken.add("bad");
    hosts.host("n1").kill();
    hosts.startAll();

    assertThat(state(hosts, "n1", "bad")).isEqualTo(GroupState.FAILED);
    requireOn(hosts, "good", "n1");
    broken.clear();
    hosts.await(hosts.api("n1").startReplica("bad"));
    requireOn(hosts, "bad", "n1");
  }

  private static List<String> createMany(SimHosts hosts) {
    List<String> ids = IntStream.range(0, 30).mapToObj(i -> "g" + i).toList();
    hosts.await(Future.all(ids.stream().map(id -> hosts.api("n1").createGroup(id, on())).toList()));
    hosts.run(5_000);
    return ids;
  }

  @Test
  void aClosingHostTransfersItsLeaderships() {
    SimHosts hosts = start(new SimHosts(3, 3, new RaftHostOptions().setCampaignsMax(4)));
    List<String> ids = createMany(hosts);
    long since = hosts.nowMs();
    hosts.await(hosts.api("n1").close());

    assertThat(hosts.nowMs() - since).isLessThan(500);
    assertThat(ids).allMatch(id -> hosts.leader(id) != null && hosts.replicas(id).size() == 2);
  }

  @Test
  void silentPeersDelayNeitherCloseNorStartPerReplica() {
    SimHosts hosts = start(new SimHosts(4, 3, new RaftHostOptions().setCampaignsMax(2)));
    List<String> ids = createMany(hosts);
    hosts.network().isolate("n1");
    long since = hosts.nowMs();
    hosts.await(hosts.api("n1").close());
    assertThat(hosts.nowMs() - since).isLessThan(5_000);

    hosts.host("n1").kill();
    since = hosts.nowMs();
    hosts.startAll();
    assertThat(hosts.nowMs() - since).isLessThan(1_000);
    assertThat(ids).allMatch(id -> hosts.api("n1").replica(id) != null);
  }

  @Test
  void aHostThatLosesItsDiskIsRefilledAlthoughAPlainNodeLeads() {
    SimHosts hosts = new SimHosts(6, 3, new RaftHostOptions());
    Stream.of("n1", "n2", "n3").forEach(id -> hosts.host(id).startPlain("g", "n1", "n2", "n3"));
    hosts.require(() -> hosts.hasConverged("g"), 10_000, "the plain nodes elect a leader");
    hosts.run(1_000);
    hosts.host("n1").kill();
    hosts.host("n2").kill();
    hosts.startAll();
    hosts.require(() -> hosts.hasConverged("g"), 10_000, "the hosts adopt their replicas");
    hosts.await(hosts.host("n3").node("g").triggerElection());
    hosts.await(hosts.api("n2").drain());
    long term = hosts.leader("g").core().term();

    // A drained host returns the leadership, and must not take it again after each failed request.
    Runnable deliver = hosts.traffic().drop(sent -> sent.mentions("replica.join"));
    hosts.host("n1").wipe();
    hosts.startAll().run(40_000);
    assertThat(hosts.leader("g").core().term()).isBetween(term + 1, term + 2);

    deliver.run();
    hosts.require(
        () -> hosts.replicas("g").size() == 3 && hosts.hasConverged("g"), 90_000, "n1 is refilled");
  }

  @Test
  void hostsAdoptAGroupOfPlainNodesOneByOne() {
    SimHosts hosts = new SimHosts(5, 4, new RaftHostOptions());
    Stream.of("n1", "n2", "n3").forEach(id -> hosts.host(id).startPlain("g", "n1", "n2", "n3"));
    hosts.require(() -> hosts.hasConverged("g"), 10_000, "the plain nodes elect a leader");
    hosts.await(hosts.host("n1").node("g").apply(hosts.nextCommand()));
    for (String id : List.of("n1", "n2")) {
      hosts.host(id).kill();
      hosts.startAll();
      assertThat(hosts.api(id).replica("g")).isNotNull();
      hosts.require(() -> hosts.hasConverged("g"), 10_000, id + " has adopted its replica");
    }
    hosts.await(hosts.api("n4").createGroup("g", on()));
    assertRejected(hosts, hosts.api("n4").destroyGroup("g"), Reason.VERSION_UNSUPPORTED, "n3");
    hosts.await(hosts.host("n3").node("g").triggerElection());
    assertRejected(hosts, hosts.api("n4").destroyGroup("g"), Reason.VERSION_UNSUPPORTED, "n3");
    assertRejected(
        hosts, hosts.api("n4").moveReplica("g", "n1", "n4"), Reason.VERSION_UNSUPPORTED, "n3");

    hosts.host("n3").kill();
    hosts.startAll();
    hosts.await(hosts.api("n4").moveReplica("g", "n1", "n4"));
    requireOn(hosts, "g", "n2", "n3", "n4");
    assertThat(hosts.write("n1", "g").count()).isEqualTo(2);
    hosts.await(hosts.api("n4").destroyGroup("g"));
    requireGone(hosts, "g");
  }
}
