package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.assertRejected;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.holders;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.on;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireOn;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.runMessages;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.start;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.started;
import static io.vertxraft.scenarios.hosts.RegistryTest.alarms;
import static io.vertxraft.scenarios.hosts.RegistryTest.boot;
import static io.vertxraft.scenarios.hosts.RegistryTest.kill;
import static io.vertxraft.scenarios.hosts.RegistryTest.roster;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftException.Rejected.Reason;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.runtime.host.HostBackups;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Building the registry of a new cluster, of an upgraded one, and of one that has lost it. */
class RegistryFoundingTest {
  /** Returns a cluster without a registry, in which each named node has a group g of its own. */
  private static SimHosts upgraded(long seed, int size, String... holders) {
    SimHosts hosts = new SimHosts(seed, size, new RaftHostOptions()).withoutOracles();
    List.of(holders).forEach(id -> hosts.withEarlierGroup("g", id));
    return start(hosts.withoutRegistry());
  }

  @Test
  void aNewClusterWaitsForAllNodesOrForTheOperator() {
    SimHosts hosts = new SimHosts(1, 3, new RaftHostOptions());
    boot(hosts, "n2", "n3");
    assertRejected(
        hosts,
        hosts.api("n2").createGroup("g", on("n2")),
        Reason.NODE_UNAVAILABLE,
        "n1",
        "rebuild");

    hosts.await(hosts.api("n3").rebuildRegistry(List.of("n1")));

    hosts.create("g", "n2");
  }

  @Test
  void aRebuildSucceedsWhileARestartedHostWaitsForTheFormerRegistry() {
    SimHosts hosts = started(1, 5);
    hosts.create("g", "n1", "n2");
    hosts.hosts().forEach(SimHost::kill);
    List.of("n1", "n2").forEach(id -> hosts.await(hosts.host(id).start()));
    hosts.run(2_000);

    hosts.await(hosts.api("n1").rebuildRegistry(List.of("n3", "n4", "n5")));

    assertThat(roster(hosts, "n1").isComplete()).isTrue();
  }

  @Test
  void theFirstCreationDoesNotDelayTheFounding() {
    SimHosts hosts = new SimHosts(1, 1, new RaftHostOptions());
    hosts.host("n1").machine().disk().latency(40_000_000, 0);
    hosts.startAll().create("g", "n1");

    assertThat(hosts.nowMs()).isLessThan(4_500);
  }

  @Test
  void aWipedNodeThatListsOnlyItselfListensBeforeItCreatesAGroup() {
    SimHosts hosts = new SimHosts(2, 3, new RaftHostOptions());
    hosts.host("n1").options().getNodes().subList(1, 3).clear();
    start(hosts).create("g", "n1", "n2", "n3");
    hosts.write("n2", "g");
    hosts.host("n1").wipe();
    hosts.network().isolate("n1");
    Future<Void> repeated = hosts.startAll().api("n1").createGroup("g", on());
    hosts.run(1_000);
    hosts.network().healAll();

    assertThat(hosts.failureOf(repeated)).hasMessageContaining("of an existing cluster calls");
    assertThat(roster(hosts, "n1").exists()).isFalse();
    assertThat(hosts.write("n2", "g").count()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void aCreationOutlastsTheRebuildOfAWipedRegistry(int size) {
    SimHosts hosts = started(size, size);
    hosts.hosts().subList(0, size - 1).forEach(SimHost::wipe);

    hosts.startAll().create("g", "n1");

    assertThat(roster(hosts, "n1").generation()).isEqualTo(2);
  }

  @Test
  void anUpgradedClusterBuildsTheRegistryWhenItIsFinalized() {
    SimHosts hosts = upgraded(3, 4, "n4");
    hosts.host("n1").wipe();
    hosts.startAll().run(20_000);
    assertThat(holders(hosts, Roster.REGISTRY)).isEmpty();
    assertThat(hosts.await(hosts.api("n4").status()).finalizationsPending()).isOne();

    hosts.await(hosts.api("n2").finalizeUpgrade());

    assertThat(hosts.await(hosts.api("n4").status()).finalizationsPending()).isZero();
    kill(hosts, "n4");
    assertRejected(hosts, hosts.api("n1").createGroup("g", on("n1")), Reason.GROUP_EXISTS, "n4");
  }

  @Test
  void theOptionFinalizesTheUpgrade() {
    RaftHostOptions options = new RaftHostOptions();
    options.getGroupDefaults().setAutoFinalizeUpgrade(true);
    SimHosts hosts = start(new SimHosts(4, 3, options).withoutRegistry());

    requireOn(hosts, Roster.REGISTRY, "n1", "n2", "n3");
  }

  @Test
  void doubledGroupsRaiseAnAlarmAndTheOperatorChooses() {
    SimHosts hosts = upgraded(5, 3, "n1", "n2");
    hosts.write("n1", "g");
    hosts.run(3_000);
    RaftHost api = hosts.api("n3");
    assertThat(hosts.failureOf(new HostBackups(hosts.api("n1")).contents(false)))
        .hasMessageContaining("more than one group");
    assertRejected(hosts, api.destroyGroup("g"), Reason.GROUP_EXISTS, "choose");

    hosts.await(api.finalizeUpgrade());

    assertThat(alarms(hosts, "n3")).containsExactly(RaftAlarm.DUPLICATE_GROUP);
    assertThat(hosts.await(api.listGroups(new GroupFilter())).groups())
        .singleElement()
        .satisfies(
            group -> {
              assertThat(group.state()).isEqualTo(GroupState.FAILED);
              assertThat(group.detail()).contains("[n1]", "[n2]");
            });
    assertRejected(hosts, api.destroyGroup("g"), Reason.GROUP_EXISTS, "choose");
    assertRejected(hosts, api.forceDestroyGroup("g"), Reason.GROUP_EXISTS, "choose");
    hosts.await(api.forceDestroyGroup("g", "n2"));
    assertThat(hosts.write("n2", "g").count()).isEqualTo(2);
    assertThat(alarms(hosts, "n3")).isEmpty();
  }

  @Test
  void aGroupThatMovesWhileTheRegistryIsBuiltIsRegistered() {
    SimHosts hosts = upgraded(6, 7, "n6");
    Runnable heal =
        hosts.traffic().drop(sent -> sent.from().equals("n6") && sent.mentions("registry.apply"));
    hosts.traffic().drop(sent -> sent.from().equals("n7") && sent.mentions("LIVE"));
    assertThat(hosts.failureOf(hosts.api("n1").finalizeUpgrade())).hasMessageContaining("[n6]");

    hosts.await(hosts.api("n1").moveReplica("g", "n6", "n7"));
    hosts.run(10_000);
    kill(hosts, "n7");
    heal.run();

    assertRejected(hosts, hosts.api("n1").createGroup("g", on("n1")), Reason.GROUP_EXISTS, "n6");
  }

  @Test
  void theOperatorRebuildsTheRegistryWithoutLostNodes() {
    SimHosts hosts = started(7, 5);
    hosts.create("g", "n3", "n4", "n5");
    RaftHost api = hosts.api("n5");
    assertThat(hosts.failureOf(api.rebuildRegistry(List.of("n1")))).hasMessageContaining("is up");
    kill(hosts, "n1");
    hosts.run(5_000);
    assertRejected(
        hosts, api.rebuildRegistry(List.of("n1")), Reason.MEMBERSHIP_REFUSED, "decommission");
    hosts.network().partition(Set.of("n4", "n5"));
    hosts.startAll().run(5_000);
    assertRejected(hosts, api.rebuildRegistry(List.of("n1", "n2")), Reason.NODE_UNAVAILABLE, "n3");

    hosts.await(api.rebuildRegistry(List.of("n1", "n2", "n3")));

    hosts.create("h", "n4", "n5");
    assertRejected(hosts, api.createGroup("g", on("n5")), Reason.GROUP_EXISTS, "n3");
    // The nodes were not lost after all, and give up the former registry.
    hosts.network().healAll();
    requireOn(hosts, Roster.REGISTRY, "n4");
    assertThat(roster(hosts, "n1").excludes("n1")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = true)
  void anInterruptedFoundingIsRepeated(boolean hitsAll) {
    for (int step = 1; ; step += Integer.getInteger("lifecycle.stride", 5)) {
      SimHosts hosts = new SimHosts(step, 3, new RaftHostOptions()).startAll();
      if (!runMessages(hosts, step, hosts.api("n1").createGroup("g", on()))) {
        return;
      }
      (hitsAll ? hosts.hosts() : List.of(hosts.host("n1"))).forEach(SimHost::crash);

      hosts.await(hosts.startAll().api("n2").createGroup("g", on()));

      requireOn(hosts, "g", "n1", "n2", "n3");
    }
  }

  @Tag("search")
  @ParameterizedTest
  @ValueSource(booleans = false)
  void aFoundingThatLosesOneNodeIsRepeated(boolean hitsAll) {
    anInterruptedFoundingIsRepeated(hitsAll);
  }
}
