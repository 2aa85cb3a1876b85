package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.assertRejected;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.holders;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.on;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireOn;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.runMessages;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.start;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.Bootstrap;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftException.Rejected.Reason;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Creating a cluster of hosts by a call, and waiting for a late node. */
class ClusterBootstrapTest {
  private static SimHosts hosts(long seed, int size, Bootstrap mode) {
    SimHosts hosts = new SimHosts(seed, size, new RaftHostOptions());
    hosts.hosts().forEach(host -> host.options().getGroupDefaults().setBootstrap(mode));
    return hosts;
  }

  private static void boot(SimHosts hosts, String... nodeIds) {
    List.of(nodeIds).forEach(id -> hosts.await(hosts.host(id).start()));
  }

  private static void assertNoCluster(SimHosts hosts) {
    hosts.run(90_000);
    assertThat(hosts.hosts())
        .filteredOn(SimHost::isUp)
        .noneMatch(host -> host.api().parts().roster().exists());
  }

  private static List<RaftAlarm> alarms(SimHosts hosts, String nodeId) {
    return hosts.await(hosts.api(nodeId).status()).alarms();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aCreationWaitsForTheCallAndEveryNodeSaysSo(int size) {
    SimHosts hosts = start(hosts(1, size, Bootstrap.NEVER));
    String last = "n" + size;
    Future<Void> creation = hosts.api("n1").createGroup("g", on());
    assertRejected(
        hosts, hosts.api("n1").finalizeUpgrade(), Reason.MEMBERSHIP_REFUSED, "raftctl bootstrap");
    assertNoCluster(hosts);
    assertThat(creation.isComplete()).isFalse();
    assertThat(alarms(hosts, last).toString()).contains("raftctl bootstrap");

    assertThat(hosts.await(hosts.api(last).bootstrap())).isTrue();

    hosts.await(creation);
    assertThat(hosts.await(hosts.api("n1").bootstrap())).isFalse();
    assertThat(hosts.write("n1", "g").count()).isOne();
    assertThat(alarms(hosts, last)).isEmpty();
  }

  @Test
  void oneListedNodeWithAutoSuffices() {
    SimHosts hosts = hosts(2, 3, Bootstrap.NEVER);
    hosts.host("n3").options().getGroupDefaults().setBootstrap(Bootstrap.AUTO);

    start(hosts).create("g", "n1");

    requireOn(hosts, Roster.REGISTRY, "n1", "n2", "n3");
  }

  @Test
  void emptiedNodesCreateNoClusterAndRejoinTheirOwn() {
    SimHosts hosts = start(hosts(3, 3, Bootstrap.NEVER));
    hosts.await(hosts.api("n1").bootstrap());
    hosts.create("g", "n3");
    hosts.write("n3", "g");
    hosts.host("n3").kill();
    List.of("n1", "n2").forEach(id -> hosts.host(id).wipe());
    boot(hosts, "n1", "n2");

    assertRejected(hosts, hosts.api("n1").bootstrap(), Reason.NODE_UNAVAILABLE, "n3", "--without");
    Future<Boolean> call = hosts.api("n2").bootstrap();
    hosts.startAll();

    assertThat(hosts.await(call)).isFalse();
    hosts.create("h", "n1");
    assertThat(hosts.write("n1", "g").count()).isEqualTo(2);
  }

  @Test
  void theLossOfAllDisksCreatesNoCluster() {
    SimHosts hosts = start(hosts(4, 3, Bootstrap.NEVER));
    hosts.await(hosts.api("n1").bootstrap());
    hosts.hosts().forEach(SimHost::wipe);

    Future<Void> creation = hosts.startAll().api("n1").createGroup("g", on());

    assertNoCluster(hosts);
    assertThat(creation.isComplete()).isFalse();
  }

  @Test
  void concurrentCallsCreateOneCluster() {
    for (int seed = 1; seed <= 10; seed++) {
      SimHosts hosts = start(hosts(seed, 3, Bootstrap.NEVER));

      hosts.await(Future.all(hosts.hosts().stream().map(host -> host.api().bootstrap()).toList()));

      hosts.create("g", "n1", "n2", "n3");
      assertThat(hosts.hosts().stream().map(host -> host.api().parts().roster().cluster()))
          .containsOnly(hosts.host("n1").api().parts().roster().cluster());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void anInterruptedCallIsRepeated(int running) {
    String[] ids = List.of("n1", "n2", "n3").subList(0, running).toArray(String[]::new);
    List<String> without = running == 2 ? List.of("n3") : List.of();
    for (int step = 1; ; step += Integer.getInteger("lifecycle.stride", 5)) {
      SimHosts hosts = hosts(step, 3, Bootstrap.NEVER);
      boot(hosts, ids);
      if (!runMessages(hosts, step, hosts.api("n2").bootstrap(without))) {
        return;
      }
      List.of(ids).forEach(id -> hosts.host(id).crash());
      boot(hosts, ids);

      hosts.await(hosts.api("n1").bootstrap(without));
      hosts.create("g", ids);
    }
  }

  @Test
  void aClusterOfAnEarlierReleaseExistsAndIsNotFinalized() {
    SimHosts hosts = hosts(5, 3, Bootstrap.NEVER).withoutOracles().withoutRegistry();
    start(hosts.withEarlierGroup("g", "n2")).host("n1").wipe();
    hosts.startAll().create("g", "n2");

    assertThat(hosts.await(hosts.api("n1").bootstrap())).isFalse();

    hosts.run(10_000);
    assertThat(holders(hosts, Roster.REGISTRY)).isEmpty();
    assertThat(alarms(hosts, "n1")).isEmpty();
    hosts.await(hosts.api("n1").finalizeUpgrade());
  }

  @Test
  void withAutoACreationWaitsForALateNode() {
    SimHosts hosts = hosts(6, 3, Bootstrap.AUTO);
    boot(hosts, "n1", "n2");
    Future<Void> creation = hosts.api("n1").createGroup("g", on());
    hosts.run(50_000);

    hosts.startAll().await(creation);

    requireOn(hosts, "g", "n1", "n2", "n3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"NEVER", "AUTO"})
  void theCallGoesOnWithoutANamedNodeWhichJoinsLater(String mode) {
    SimHosts hosts = hosts(7, 3, Bootstrap.valueOf(mode));
    boot(hosts, "n2", "n3");
    Future<Void> creation = hosts.api("n2").createGroup("g", on("n2", "n3"));
    hosts.run(20_000);
    assertThat(hosts.failureOf(hosts.api("n3").bootstrap(List.of("n9"))))
        .hasMessageContaining("not among the known nodes");

    assertThat(hosts.await(hosts.api("n3").bootstrap(List.of("n1")))).isTrue();

    hosts.await(creation);
    hosts.startAll().create("h", "n1");
    requireOn(hosts, Roster.REGISTRY, "n1", "n2", "n3");
    assertThat(hosts.await(hosts.api("n3").bootstrap(List.of("n1")))).isFalse();
  }
}
