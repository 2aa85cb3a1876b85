package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.SETTLE_MS;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.on;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireOn;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.started;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.Bootstrap;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.impl.status.OwnAttributes;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.testkit.impl.sim.SimDisk;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host that starts empty or from an older copy is not ready until it counts in its groups. */
class RefillTest {
  private static final List<String> GROUPS = List.of("a", "b", "c", "d");
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  private static SimHosts withGroups(long seed) {
    SimHosts hosts = started(seed, 3);
    for (String id : GROUPS) {
      hosts.await(hosts.api("n1").createGroup(id, on("n1", "n2", "n3")));
      hosts.write("n1", id);
      hosts.require(() -> hosts.isQuiescent(id), SETTLE_MS, id + " quiesces");
    }
    return hosts;
  }

  /** Returns why a host is not ready, or null. */
  private static String reason(SimHosts hosts, String nodeId) {
    return hosts.await(hosts.api(nodeId).status()).attributes().get(OwnAttributes.REFILLING);
  }

  private static void awaitReady(SimHosts hosts, String nodeId) {
    long deadline = hosts.nowMs() + SETTLE_MS;
    while (reason(hosts, nodeId) != null && hosts.nowMs() < deadline) {
      hosts.run(1);
    }
    assertThat(reason(hosts, nodeId)).isNull();
  }

  private static void replace(SimHosts hosts, String nodeId) {
    hosts.host(nodeId).kill();
    hosts.host(nodeId).wipe();
    hosts.await(hosts.host(nodeId).start());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void allNodesCanBeReplacedInTurnByWaitingForReadiness(long seed) {
    SimHosts hosts = withGroups(seed);

    for (String nodeId : NODES) {
      replace(hosts, nodeId);
      awaitReady(hosts, nodeId);
    }

    for (String id : GROUPS) {
      requireOn(hosts, id, "n1", "n2", "n3");
      assertThat(hosts.write("n1", id).count()).isEqualTo(2);
    }
  }

  @Test
  void aRestartDoesNotEndTheWait() {
    SimHosts hosts = withGroups(1);
    Runnable heal =
        hosts.traffic().drop(sent -> sent.to().equals("n3") && "b".equals(sent.groupId()));
    replace(hosts, "n3");
    hosts.run(20_000);
    assertThat(reason(hosts, "n3")).endsWith("does not count yet in group 'b'");

    hosts.host("n3").kill();
    hosts.await(hosts.host("n3").start());
    hosts.run(20_000);

    assertThat(reason(hosts, "n3")).endsWith("does not count yet in group 'b'");
    heal.run();
    awaitReady(hosts, "n3");
  }

  @Test
  void aHostWhoseNewReplicaFailsIsNotReady() {
    SimHosts hosts = withGroups(1).tolerate(IllegalStateException.class::isInstance);
    hosts.stateMachines(
        (nodeId, groupId) -> {
          throw new IllegalStateException("the new image has no configuration");
        });

    replace(hosts, "n3");
    hosts.run(20_000);

    assertThat(reason(hosts, "n3")).endsWith("does not count yet in 4 groups, such as 'a'");
  }

  @Test
  void aRefilledHostIsReadyAtOnceAfterARestart() {
    SimHosts hosts = withGroups(1);
    replace(hosts, "n3");
    awaitReady(hosts, "n3");
    hosts.run(1_000);

    hosts.host("n3").kill();
    hosts.await(hosts.host("n3").start());

    assertThat(reason(hosts, "n3")).isNull();
  }

  @Test
  void nodesThatStartLateCanStillWithdrawTheReadiness() {
    SimHosts hosts = withGroups(1);
    hosts.traffic().drop(sent -> sent.to().equals("n3") && sent.groupId() != null);
    hosts.host("n1").kill();
    hosts.host("n2").kill();
    replace(hosts, "n3");
    awaitReady(hosts, "n3");

    hosts.await(hosts.host("n1").start());
    hosts.await(hosts.host("n2").start());
    hosts.run(5_000);

    assertThat(reason(hosts, "n3")).endsWith("does not count yet in 4 groups, such as 'a'");
  }

  @Test
  void aPartitionDoesNotMakeAHostReady() {
    SimHosts hosts = withGroups(1);
    Runnable heal = hosts.traffic().drop(sent -> sent.to().equals("n3"));
    replace(hosts, "n3");
    hosts.run(20_000);

    assertThat(reason(hosts, "n3")).contains("waits for the groups of n1, n2");
    heal.run();
    awaitReady(hosts, "n3");
  }

  @Test
  void aPartitionFromTheOtherVotersOfAGroupDoesNotMakeAHostReady() {
    SimHosts hosts = started(1, 7);
    hosts.await(hosts.api("n1").createGroup("g", on("n5", "n6", "n7")));
    Runnable heal =
        hosts
            .traffic()
            .drop(sent -> sent.to().equals("n7") && List.of("n5", "n6").contains(sent.from()));
    replace(hosts, "n7");
    hosts.run(60_000);

    assertThat(reason(hosts, "n7")).contains("waits for the groups of n5, n6");
    heal.run();
    awaitReady(hosts, "n7");
  }

  @Test
  void aPartitionFromItsOnlyListedNodeDoesNotMakeAHostReady() {
    SimHosts hosts = withGroups(1);
    RaftHostOptions options = hosts.host("n3").options();
    options.setNodes(options.getNodes().subList(1, 3));
    hosts.network().isolate("n3");
    replace(hosts, "n3");
    hosts.run(20_000);

    assertThat(reason(hosts, "n3")).contains("waits for the groups of n2");
  }

  @Test
  void aRefilledHostWaitsForNoSilentNodeAfterARestart() {
    SimHosts hosts = started(1, 7);
    hosts.await(hosts.api("n1").createGroup("g", on("n1", "n2", "n3")));
    hosts.network().isolate("n6");
    replace(hosts, "n3");
    awaitReady(hosts, "n3");
    hosts.run(1_000);
    hosts.network().isolate("n7");

    hosts.host("n3").kill();
    hosts.await(hosts.host("n3").start());

    assertThat(reason(hosts, "n3")).isNull();
  }

  @Test
  void theNodesThatABootstrapLeavesOutAreNotAwaited() {
    SimHosts hosts = new SimHosts(1, 5, new RaftHostOptions());
    List.of("n4", "n5").forEach(hosts.network()::isolate);
    NODES.forEach(id -> hosts.await(hosts.host(id).start()));

    hosts.await(hosts.api("n1").bootstrap(List.of("n4", "n5")));

    NODES.forEach(id -> awaitReady(hosts, id));
  }

  @Test
  void aCopyFromBeforeAMoveToItsHostIsNotReadyUntilItCounts() {
    SimHosts hosts = started(1, 4);
    hosts.await(hosts.api("n1").createGroup("g", on("n1", "n2", "n3")));
    hosts.run(20_000);
    SimDisk disk = hosts.host("n4").machine().disk();
    SimDisk.Copy copy = disk.copy();
    hosts.await(hosts.api("n1").moveReplica("g", "n3", "n4"));
    hosts.host("n4").crash();
    disk.restore(copy);

    hosts.await(hosts.host("n4").start());
    hosts.run(5_000);

    assertThat(reason(hosts, "n4")).endsWith("does not count yet in group 'g'");
    awaitReady(hosts, "n4");
  }

  @Test
  void withBootstrapNeverAHostIsNotReadyAlone() {
    SimHosts hosts = withGroups(1);
    hosts.host("n3").options().getGroupDefaults().setBootstrap(Bootstrap.NEVER);
    hosts.host("n1").kill();
    hosts.host("n2").kill();
    replace(hosts, "n3");
    hosts.run(20_000);

    assertThat(reason(hosts, "n3")).contains("waits for its cluster");
  }

  @ParameterizedTest(name = "the copy lacks a whole group: {0}")
  @ValueSource(booleans = {false, true})
  void anOlderCopyIsNotReadyUntilItCounts(boolean lacksGroup) {
    SimHosts hosts = withGroups(1);
    hosts.run(20_000);
    SimDisk disk = hosts.host("n3").machine().disk();
    SimDisk.Copy copy = disk.copy();
    String changed = lacksGroup ? "e" : "b";
    if (lacksGroup) {
      hosts.await(hosts.api("n1").createGroup(changed, on("n1", "n2", "n3")));
    }
    hosts.write("n1", changed);
    hosts.run(5_000);
    hosts.host("n3").crash();
    disk.restore(copy);
    Runnable heal =
        hosts
            .traffic()
            .drop(
                sent ->
                    sent.to().equals("n3")
                        && changed.equals(sent.groupId())
                        && sent.message() instanceof AppendEntries);

    hosts.await(hosts.host("n3").start());
    hosts.run(20_000);

    assertThat(reason(hosts, "n3")).endsWith("does not count yet in group '" + changed + "'");
    heal.run();
    awaitReady(hosts, "n3");
  }

  @Test
  void theFirstNodeOfANewClusterBecomesReadyAlone() {
    SimHosts hosts = new SimHosts(1, 3, new RaftHostOptions());
    hosts.await(hosts.host("n1").start());
    assertThat(reason(hosts, "n1")).isNotNull();

    awaitReady(hosts, "n1");
  }

  @Test
  void aMoveDoesNotWithdrawTheReadinessOfItsTarget() {
    SimHosts hosts = started(1, 5);
    hosts.await(hosts.api("n1").createGroup("g", on("n1", "n2", "n3")));
    hosts.host("n5").kill();
    replace(hosts, "n4");
    awaitReady(hosts, "n4");
    hosts.traffic().drop(sent -> sent.to().equals("n4") && "g".equals(sent.groupId()));

    Future<Void> move = hosts.api("n1").moveReplica("g", "n3", "n4");
    hosts.run(3_000);

    assertThat(move.isComplete()).isFalse();
    assertThat(reason(hosts, "n4")).isNull();
  }
}
