package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.assertRejected;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.holders;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.on;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireGone;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireOn;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.DrainOptions;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.impl.backup.HostDirectory;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.testkit.impl.sim.SimMachine;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Restored replicas that have never had a leader, and so do not know their group's identity. */
class RestoredReplicasTest {
  private static final byte[] RECORD =
      HostDirectory.restoredReplica(List.of("n1", "n2", "n3"), new JsonObject())
          .toBuffer()
          .getBytes();

  // The invariants cannot follow a replica whose record is replaced.
  private final SimHosts hosts =
      LifecycleFixture.start(new SimHosts(1, 5, new RaftHostOptions()).withoutOracles());

  /** Stops a node, and changes its catalogue. */
  private void offline(String nodeId, Function<GroupCatalog, Future<?>> change) {
    SimHost host = hosts.host(nodeId);
    host.kill();
    SimMachine.Life life = host.machine().boot();
    hosts.await(
        life.storage()
            .catalog(host.options().getClusterId(), nodeId, life.scheduler())
            .compose(catalog -> change.apply(catalog).mapEmpty()));
    host.crash();
  }

  private void start(String nodeId) {
    hosts.await(hosts.host(nodeId).start());
    hosts.run(3_000);
  }

  private void restoreWithoutLeader(String nodeId) {
    offline(nodeId, catalog -> catalog.create("g", RECORD));
    start(nodeId);
  }

  /** Lets the group run on n1 and n2, while n3 has not started since the restore. */
  private void restoreWithLateNode() {
    hosts.create("g", "n1", "n2", "n3");
    offline("n3", catalog -> catalog.discard("g").compose(gone -> catalog.create("g", RECORD)));
    for (String id : List.of("n1", "n2")) {
      offline(id, catalog -> catalog.update("g", RECORD));
      start(id);
    }
    hosts.write("n1", "g");
  }

  @Test
  void aLateNodeDeletesAReplicaThatHasMovedAway() {
    restoreWithLateNode();
    hosts.await(hosts.api("n1").moveReplica("g", "n3", "n4"));

    start("n3");

    requireOn(hosts, "g", "n1", "n2", "n4");
    hosts.await(hosts.api("n1").decommission(new DrainOptions().setNodeId("n3")));
    assertThat(hosts.write("n3", "g").count()).isEqualTo(2);
  }

  @Test
  void aLateNodeDeletesItsReplicaOfADestroyedGroupBesideANewOne() {
    restoreWithLateNode();
    hosts.await(hosts.api("n1").destroyGroup("g"));
    hosts.create("g", "n1", "n2", "n4");
    hosts.host("n1").kill();
    hosts.host("n2").kill();

    hosts.startAll();

    requireOn(hosts, "g", "n1", "n2", "n4");
  }

  @Test
  void anotherGroupWithItsIdProvesNothing() {
    hosts.create("g", "n1", "n2", "n4");
    restoreWithoutLeader("n3");
    hosts.run(20_000);
    hosts.await(hosts.api("n1").destroyGroup("g"));
    hosts.run(20_000);

    assertThat(holders(hosts, "g")).containsExactly("n3");
  }

  @Test
  void aGroupThatHasNeverHadALeaderIsDestroyedByForce() {
    restoreWithoutLeader("n1");
    restoreWithoutLeader("n2");

    hosts.await(hosts.api("n4").forceDestroyGroup("g"));

    requireGone(hosts, "g");
    hosts.await(hosts.api("n4").createGroup("g", on("n1", "n2", "n3")));
    assertThat(hosts.write("n1", "g").count()).isEqualTo(1);
  }

  @Test
  void theForcedDestructionWaitsForNodesThatCouldElectALeader() {
    restoreWithoutLeader("n1");
    hosts.host("n2").kill();
    hosts.run(3_000);

    assertRejected(
        hosts, hosts.api("n4").forceDestroyGroup("g"), Rejected.Reason.NODE_UNAVAILABLE, "n2");

    hosts.await(hosts.api("n1").decommission(new DrainOptions().setNodeId("n2").setWaitMs(0)));
    hosts.await(hosts.api("n1").forceDestroyGroup("g"));
    requireGone(hosts, "g");
  }

  @Test
  void namingItsNodeSparesAnotherGroupWithItsId() {
    hosts.create("g", "n1", "n2", "n4");
    hosts.write("n1", "g");
    restoreWithoutLeader("n3");

    hosts.await(hosts.api("n1").forceDestroyGroup("g", "n3"));
    hosts.run(20_000);

    requireOn(hosts, "g", "n1", "n2", "n4");
    assertThat(hosts.write("n3", "g").count()).isEqualTo(2);
  }
}
