package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireOn;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.DrainOptions;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RestartCheck;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.spi.StorageException;
import io.vertxraft.testkit.impl.sim.SimDisk;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A host whose disk is rolled back to an older copy. */
class OlderCopyTest {
  // The invariants assume that no deleted replica returns.
  private SimHosts hosts = started(3);

  private static SimHosts started(int size) {
    return LifecycleFixture.start(new SimHosts(1, size, new RaftHostOptions()).withoutOracles());
  }

  /** n1 and n3 write and create a group without n2. Then both stop, and n3 is rolled back. */
  private static void loseTheSecondCopy(SimHosts hosts) {
    hosts.create("orders", "n1", "n2", "n3");
    hosts.run(LifecycleFixture.SETTLE_MS);
    hosts.host("n2").kill();
    SimDisk.Copy copy = hosts.host("n3").machine().disk().copy();
    hosts.run(LifecycleFixture.SETTLE_MS);
    hosts.write("n1", "orders");
    hosts.create("later", "n1", "n3");
    hosts.run(LifecycleFixture.SETTLE_MS);
    hosts.host("n1").kill();
    hosts.host("n3").kill();
    hosts.host("n3").machine().disk().restore(copy);
  }

  @Test
  void anIntactHostThatStartsWithTheOthersKeepsItsWritesAndItsRegistry() {
    loseTheSecondCopy(hosts);

    hosts.startAll();

    assertThat(hosts.write("n2", "orders").count()).isEqualTo(2);
    hosts.run(LifecycleFixture.SETTLE_MS);
    assertThat(hosts.failureOf(hosts.api("n2").createGroup("later", LifecycleFixture.on("n2"))))
        .isNotNull();
  }

  @Test
  void theLastCopiesOfAReplicaAndOfTheRegistryAreKept() {
    loseTheSecondCopy(hosts.tolerate(cause -> cause instanceof StorageException));
    hosts.host("n2").start();
    hosts.host("n3").start();
    hosts.run(LifecycleFixture.SETTLE_MS);
    assertThat(hosts.write("n2", "orders").count()).isEqualTo(1);
    SimDisk disk = hosts.host("n1").machine().disk();
    List<String> groups = List.of("orders", Roster.REGISTRY, "later");
    List<Long> before = groups.stream().map(id -> disk.image(id).lastIndex()).toList();

    hosts.host("n1").start();
    hosts.run(LifecycleFixture.SETTLE_MS);

    assertThat(groups.stream().map(id -> disk.image(id).lastIndex())).isEqualTo(before);
    assertThat(hosts.await(hosts.api("n1").status()).toJson().encode())
        .contains(RaftAlarm.REGISTRY_UNAVAILABLE, "which the group lacks");
    assertThat(hosts.write("n1", "orders").count()).isEqualTo(2);
    hosts.await(hosts.api("n1").createGroup("new", LifecycleFixture.on("n1", "n2")));

    hosts.await(hosts.api("n1").rebuildRegistry(List.of()));
    hosts.run(LifecycleFixture.SETTLE_MS);
    assertThat(hosts.await(hosts.api("n1").status()).toJson().encode())
        .doesNotContain(RaftAlarm.REGISTRY_UNAVAILABLE);
  }

  @Test
  void underTheStrictCheckTheOthersWaitForTheIntactHost() {
    RaftHostOptions options = new RaftHostOptions();
    options.getGroupDefaults().setRestartCheck(RestartCheck.STRICT);
    SimHosts strict = LifecycleFixture.start(new SimHosts(1, 3, options).withoutOracles());
    loseTheSecondCopy(strict);
    strict.host("n2").start();
    strict.host("n3").start();
    strict.run(LifecycleFixture.SETTLE_MS);
    assertThat(strict.leader("orders")).isNull();

    strict.host("n1").start();
    strict.run(LifecycleFixture.SETTLE_MS);

    assertThat(strict.write("n2", "orders").count()).isEqualTo(2);
    assertThat(strict.failureOf(strict.api("n2").createGroup("later", LifecycleFixture.on("n2"))))
        .isNotNull();
  }

  @Test
  void aReplicaThatAnotherHistoryOmitsIsDeletedOnlyOnceItIsStopped() {
    SimHosts four = new SimHosts(1, 4, new RaftHostOptions()).withoutOracles();
    LifecycleFixture.start(four.tolerate(cause -> cause instanceof StorageException));
    four.create("orders", "n1", "n2", "n3");
    four.run(LifecycleFixture.SETTLE_MS);
    List<SimHost> rolledBack = List.of(four.host("n2"), four.host("n3"));
    List<SimDisk.Copy> copies =
        rolledBack.stream().map(host -> host.machine().disk().copy()).toList();
    four.write("n1", "orders");
    four.run(LifecycleFixture.SETTLE_MS);
    four.host("n1").kill();
    rolledBack.forEach(SimHost::kill);
    for (int i = 0; i < rolledBack.size(); i++) {
      rolledBack.get(i).machine().disk().restore(copies.get(i));
      rolledBack.get(i).start();
    }
    four.run(LifecycleFixture.SETTLE_MS);
    four.await(four.api("n2").moveReplica("orders", "n1", "n4"));

    four.host("n1").start();
    four.run(LifecycleFixture.SETTLE_MS);
    assertThat(LifecycleFixture.holders(four, "orders")).contains("n1");

    four.await(four.api("n1").stopReplica("orders"));
    requireOn(four, "orders", "n2", "n3", "n4");
  }

  /** Rolls all hosts back after an operation, writes to "g", and returns n2's abandoned volume. */
  private SimDisk.Copy abandon(Supplier<Future<?>> operation) {
    return abandon("n2", operation);
  }

  private SimDisk.Copy abandon(String nodeId, Supplier<Future<?>> operation) {
    hosts.tolerate(cause -> cause instanceof StorageException).run(LifecycleFixture.SETTLE_MS);
    List<SimDisk.Copy> monday =
        hosts.hosts().stream().map(host -> host.machine().disk().copy()).toList();
    hosts.await(operation.get());
    hosts.run(LifecycleFixture.SETTLE_MS);
    SimDisk.Copy tuesday = hosts.host(nodeId).machine().disk().copy();
    for (int i = 0; i < monday.size(); i++) {
      hosts.hosts().get(i).kill();
      hosts.hosts().get(i).machine().disk().restore(monday.get(i));
    }
    hosts.startAll().write("n1", "g");
    hosts.run(LifecycleFixture.SETTLE_MS);
    return tuesday;
  }

  private void restart(String nodeId, SimDisk.Copy volume) {
    hosts.host(nodeId).kill();
    if (volume != null) {
      hosts.host(nodeId).machine().disk().restore(volume);
    }
    hosts.host(nodeId).start();
    hosts.run(LifecycleFixture.SETTLE_MS);
  }

  private SimDisk.Copy abandonDestruction(String nodeId, boolean isForced) {
    return abandon(
        nodeId,
        () ->
            isForced
                ? hosts.api("n1").forceDestroyGroup("g", null)
                : hosts.api("n1").destroyGroup("g"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTombstoneOfAnAbandonedHistoryDestroysNothing(boolean isForced) {
    hosts.create("g", "n1", "n2", "n3");

    restart("n2", abandonDestruction("n2", isForced));
    hosts.await(hosts.api("n1").createGroup("g", LifecycleFixture.on("n1", "n2", "n3")));
    hosts.host("n1").kill();
    hosts.run(LifecycleFixture.SETTLE_MS);
    hosts.host("n1").start();
    hosts.run(LifecycleFixture.SETTLE_MS);

    assertThat(LifecycleFixture.holders(hosts, "g")).containsExactly("n1", "n3");
    assertThat(hosts.write("n1", "g").count()).isEqualTo(2);
  }

  /** Lets the registry's only voter n1 return with a destruction of "g", which n2 must keep. */
  private void returnWithDestruction(boolean isForced, String... replicas) {
    hosts = started(2);
    hosts.create("g", replicas);
    restart("n1", abandonDestruction("n1", isForced));
    restart("n2", null);
    restart("n2", null);

    assertThat(LifecycleFixture.holders(hosts, "g")).containsExactly("n2");
    assertThat(hosts.host("n2").api().parts().replicas().get("g").view().failure())
        .contains("destroyed in another history");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDestructionFromTheRegistrysOnlyVoterDeletesNoWriteSinceTheRollback(boolean isForced) {
    returnWithDestruction(isForced, "n2");

    hosts.host("n1").wipe();
    hosts.host("n1").start();
    hosts.run(60_000);
    hosts.await(hosts.api("n2").startReplica("g"));
    hosts.run(LifecycleFixture.SETTLE_MS);

    assertThat(hosts.write("n2", "g").count()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"false, n2", "true, n2", "false, n1 n2", "true, n1 n2"})
  void aForcedDestructionDeletesAKeptReplica(boolean wasForced, String replicas) {
    returnWithDestruction(wasForced, replicas.split(" "));

    hosts.await(hosts.api("n1").forceDestroyGroup("g", null));

    assertThat(LifecycleFixture.holders(hosts, "g")).isEmpty();
  }

  @Test
  void aReplicaThatWasDownDuringADestructionAfterTheRollbackIsDeleted() {
    hosts = started(2);
    hosts.create("g", "n2");
    abandonDestruction("n1", true);
    hosts.host("n2").kill();
    restart("n1", null);
    hosts.await(hosts.api("n1").forceDestroyGroup("g", null));

    hosts.host("n2").start();
    hosts.run(LifecycleFixture.SETTLE_MS);

    assertThat(LifecycleFixture.holders(hosts, "g")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2", "n3"})
  void aDecommissionOfAnAbandonedHistoryMovesNothingAndEnds(String nodeId) {
    hosts = started(4);
    hosts.create("g", "n1", "n3");

    restart(
        "n2", abandon(() -> hosts.api("n1").decommission(new DrainOptions().setNodeId(nodeId))));
    hosts.run(60_000);

    for (SimHost host : hosts.hosts()) {
      assertThat(host.api().parts().roster().state(nodeId)).isEqualTo(Roster.State.ACTIVE);
      assertThat(host.api().parts().liveness().isDraining(nodeId)).isFalse();
    }
    assertThat(hosts.leader("g").core().configuration().members()).containsExactly("n1", "n3");
    assertThat(LifecycleFixture.holders(hosts, Roster.REGISTRY)).contains("n1", "n3");
  }

  @Test
  void aDecommissionFromTheRegistrysOnlyVoterDeletesNoWriteSinceTheRollback() {
    hosts = started(2);
    hosts.create("g", "n1");
    SimDisk.Copy volume = abandon(() -> hosts.api("n1").decommission());
    SimDisk disk = hosts.host("n1").machine().disk();
    long lastIndex = disk.image("g").lastIndex();

    restart("n2", volume);
    restart("n1", null);
    hosts.run(60_000);

    assertThat(hosts.host("n1").api().parts().roster().excludes("n1")).isTrue();
    assertThat(LifecycleFixture.holders(hosts, "g")).contains("n1");
    assertThat(disk.image("g").lastIndex()).isGreaterThanOrEqualTo(lastIndex);
  }

  @Test
  void anOnlyVoterWithWritesThatAnotherHistoryLacksStopsAndKeepsThem() {
    hosts.create("g", "n1");

    restart("n2", abandon(() -> hosts.api("n1").moveReplica("g", "n1", "n2")));
    restart("n1", null);
    assertThat(hosts.host("n1").api().parts().replicas().get("g").view().failure())
        .contains("another history");

    hosts.host("n2").wipe();
    hosts.host("n2").start();
    restart("n1", null);
    assertThat(hosts.write("n1", "g").count()).isEqualTo(2);
  }

  @Test
  void theOnlyVoterOfAGroupThatHasMovedSinceIsDeleted() {
    hosts.create("moved", "n1");
    hosts.create("kept", "n1");
    hosts.write("n1", "kept");
    SimDisk.Copy copy = hosts.host("n1").machine().disk().copy();
    hosts.await(hosts.api("n1").moveReplica("moved", "n1", "n2"));
    hosts.write("n2", "moved");
    hosts.host("n1").kill();
    hosts.host("n1").machine().disk().restore(copy);

    hosts.startAll();

    requireOn(hosts, "moved", "n2");
    assertThat(hosts.write("n1", "moved").count()).isEqualTo(2);
    assertThat(hosts.write("n1", "kept").count()).isEqualTo(2);
  }
}
