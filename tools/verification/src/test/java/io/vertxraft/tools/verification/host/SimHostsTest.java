package io.vertxraft.tools.verification.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.testkit.impl.sim.SimMachine;
import io.vertxraft.testkit.impl.sim.SimWorld;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** The fixture itself: power cuts of its catalogue, its network between hosts, and plain nodes. */
class SimHostsTest {
  private static final byte[] RECORD = {1};

  private final SimWorld world = new SimWorld(1, List.of("n1"));
  private final SimMachine machine = world.machine("n1");

  private <T> T await(Future<T> future) {
    world.loop().runUntil(future::isComplete, 1_000_000_000L);
    assertThat(future.cause()).isNull();
    return future.result();
  }

  private GroupCatalog boot() {
    SimMachine.Life life = machine.boot();
    return await(life.storage().catalog("c", "n1", life.scheduler()));
  }

  @Test
  void aPowerCutKeepsSyncedCatalogueChangesAndLosesSomeOthers() {
    await(boot().create("synced", RECORD));
    machine.crash();
    for (int i = 0; i < 20; i++) {
      boot().create("unsynced" + i, RECORD);
      machine.crash();
    }

    assertThat(boot().replicas().stream().map(GroupCatalog.Replica::groupId))
        .contains("synced")
        .hasSizeBetween(2, 20);
  }

  @Test
  void hostsSeeEachOtherUntilThePowerFails() {
    SimHosts hosts = new SimHosts(1, 3, new RaftHostOptions()).startAll();
    BooleanSupplier seen = () -> hosts.host("n1").api().parts().liveness().isUp("n2");
    hosts.require(seen, 1_000, "n1 sees n2");

    hosts.host("n2").crash();

    assertThat(hosts.runUntil(() -> !seen.getAsBoolean(), 1_500)).isTrue();
    assertThat(hosts.traffic().hostMessages()).isPositive();
  }

  @Test
  void plainNodesAreCheckedLikeHostedReplicas() {
    SimHosts hosts = new SimHosts(1, 3, new RaftHostOptions());
    hosts.hosts().forEach(host -> host.startPlain("g", "n1", "n2", "n3"));
    hosts.require(() -> hosts.hasConverged("g"), 5_000, "g converges");

    Buffer reply = hosts.await(hosts.host("n2").node("g").apply(hosts.nextCommand()));

    assertThat(hosts.oracles().histories("g").get(0).oracles().ledger().lastIndex())
        .isEqualTo(Tally.Reply.of(reply).index());
  }
}
