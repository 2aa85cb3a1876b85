package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.SETTLE_MS;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.assertRejected;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.holders;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.start;
import static io.vertxraft.scenarios.hosts.OperatedHosts.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.DrainOptions;
import io.vertxraft.DrainReport;
import io.vertxraft.DrainReport.Step;
import io.vertxraft.MembershipChange;
import io.vertxraft.RaftException.Rejected.Reason;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The decommission of a node that is down gives up no group. */
class LostNodeTest {
  private SimHosts hosts = LifecycleFixture.started(1, 5);

  private void kill(String... nodeIds) {
    List.of(nodeIds).forEach(id -> hosts.host(id).kill());
    hosts.run(SETTLE_MS);
  }

  private Future<DrainReport> decommission() {
    return hosts.api("n1").decommission(new DrainOptions().setNodeId("n5"));
  }

  private Roster.State state() {
    return hosts.host("n1").api().parts().roster().state("n5");
  }

  private void upgraded(String... holders) {
    hosts = new SimHosts(1, 5, new RaftHostOptions()).withoutOracles().withoutRegistry();
    List.of(holders).forEach(id -> hosts.withEarlierGroup("g", id));
    start(hosts).run(3_000);
  }

  @Test
  void itIsRefusedUntilEachGroupThatOnlyTheNodeHoldsIsDestroyed() {
    hosts.create("orders", "n5");
    hosts.create("users", "n5");
    hosts.create("shared", "n3", "n4", "n5");
    kill("n5");

    assertRejected(hosts, decommission(), Reason.MEMBERSHIP_REFUSED, "[orders, users]");
    hosts.await(hosts.api("n2").forceDestroyGroup("users"));
    assertRejected(hosts, decommission(), Reason.MEMBERSHIP_REFUSED, "[orders]");
    assertThat(state()).isEqualTo(Roster.State.ACTIVE);

    hosts.await(hosts.api("n2").forceDestroyGroup("orders"));
    assertThat(hosts.await(decommission()).finished()).isTrue();
  }

  @Test
  void aDryRunNamesThoseGroupsAndTheReturnOfTheNodeSavesThem() {
    hosts.create("orders", "n5");
    hosts.create("shared", "n3", "n4", "n5");
    hosts.write("n1", "orders");
    kill("n5");

    DrainOptions dryRun = new DrainOptions().setNodeId("n5").setDryRun(true);
    assertThat(hosts.await(hosts.api("n1").decommission(dryRun)).steps())
        .filteredOn(step -> step.problem() != null)
        .extracting(Step::groupId)
        .containsExactly("orders");

    hosts.startAll().run(SETTLE_MS);
    hosts.await(decommission());
    assertThat(hosts.write("n1", "orders").count()).isEqualTo(2);
  }

  @Test
  void anEmptyTargetOfAMoveIsNoCopy() {
    hosts.create("orders", "n5");
    hosts.write("n1", "orders");
    Future<Void> unused = hosts.api("n5").moveReplica("orders", "n5", "n4");
    hosts.require(() -> holders(hosts, "orders").contains("n4"), 10_000, "n4 has a replica");
    kill("n5");

    Future<DrainReport> done = decommission();
    hosts.run(SETTLE_MS);

    assertThat(state()).isEqualTo(Roster.State.LEAVING);
    assertThat(status(hosts, "n1").operations().get(0).steps())
        .extracting(Step::groupId)
        .containsExactly("orders");
    hosts.startAll().await(done);
    assertThat(hosts.write("n1", "orders").count()).isEqualTo(2);
  }

  @Test
  void anOutdatedReplicaThatDoesNotKnowTheNodeIsNoCopy() {
    hosts.create("orders", "n2", "n3", "n4");
    kill("n4");
    hosts.await(hosts.api("n1").moveReplica("orders", "n4", "n5"));
    MembershipChange change = new MembershipChange().remove("n2").remove("n3");
    hosts.await(hosts.leader("orders").host().node("orders").changeMembership(change));
    hosts.write("n1", "orders");
    hosts.run(SETTLE_MS);
    kill("n5");
    hosts.host("n4").start();
    hosts.run(SETTLE_MS);

    Future<DrainReport> done = decommission();
    hosts.run(SETTLE_MS);

    assertThat(state()).isEqualTo(Roster.State.LEAVING);
    hosts.startAll().await(done);
    assertThat(hosts.write("n1", "orders").count()).isEqualTo(2);
  }

  @Test
  void anotherGroupWithTheSameIdIsNoCopy() {
    upgraded("n4", "n5");
    hosts.await(hosts.api("n1").finalizeUpgrade());
    kill("n5");

    assertRejected(hosts, decommission(), Reason.MEMBERSHIP_REFUSED, "[g]");

    hosts.await(hosts.api("n1").forceDestroyGroup("g", "n5"));
    assertThat(hosts.await(decommission()).finished()).isTrue();
  }

  @Test
  void groupsThatTheRegistryHasNotLearnedAreGivenUpOnlyByARebuild() {
    upgraded("n5");
    hosts.traffic().drop(sent -> sent.from().equals("n5") && sent.mentions("registry.apply"));
    assertThat(hosts.failureOf(hosts.api("n1").finalizeUpgrade())).hasMessageContaining("[n5]");
    kill("n5");

    assertRejected(hosts, decommission(), Reason.MEMBERSHIP_REFUSED, "rebuild");

    hosts.await(hosts.api("n1").rebuildRegistry(List.of("n5")));
    hosts.require(() -> state() == Roster.State.LEFT, SETTLE_MS, "n5 leaves");
  }
}
