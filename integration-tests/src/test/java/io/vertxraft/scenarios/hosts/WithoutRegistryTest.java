package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.assertRejected;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.holders;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.on;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireOn;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.start;
import static io.vertxraft.scenarios.hosts.OperatedHosts.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.DrainOptions;
import io.vertxraft.DrainReport;
import io.vertxraft.DrainReport.Kind;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftException.Rejected.Reason;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.runtime.host.model.GroupCharter;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A cluster that an earlier release has written, and whose upgrade is not finalized. */
class WithoutRegistryTest {
  private static final String FINALIZE = "raftctl finalize-upgrade";

  private final SimHosts hosts =
      new SimHosts(1, 4, new RaftHostOptions())
          .withoutRegistry()
          .withEarlierGroup("g", "n1", "n2", "n3");

  private static DrainOptions of(String nodeId) {
    return new DrainOptions().setNodeId(nodeId);
  }

  /** Restarts a node with the operations that an earlier release has stored on it. */
  private void restartWith(String nodeId, JsonObject operations) {
    HostParts parts = hosts.host(nodeId).api().parts();
    hosts.await(
        Future.<Void>future(
            stored ->
                parts
                    .scheduler()
                    .execute(
                        () -> parts.stored().put("operations", operations).onComplete(stored))));
    restart(nodeId);
  }

  private void restart(String nodeId) {
    hosts.host(nodeId).crash();
    hosts.startAll().run(3_000);
  }

  private List<DrainReport> operations(String nodeId, Kind kind) {
    return status(hosts, nodeId).operations().stream().filter(one -> one.kind() == kind).toList();
  }

  @Test
  void aNewGroupADecommissionAndARebalanceNeedTheFinalization() {
    RaftHost api = start(hosts).api("n4");

    assertRejected(hosts, api.createGroup("new", on()), Reason.VERSION_UNSUPPORTED, FINALIZE);
    assertRejected(hosts, api.decommission(of("n1")), Reason.VERSION_UNSUPPORTED, FINALIZE);
    assertRejected(hosts, api.rebalance(), Reason.VERSION_UNSUPPORTED, FINALIZE);
    assertThat(holders(hosts, "new")).isEmpty();
    assertThat(status(hosts, "n1").operations()).isEmpty();

    hosts.await(api.finalizeUpgrade());

    hosts.create("new", "n2");
    assertThat(hosts.await(api.decommission(of("n1"))).finished()).isTrue();
    requireOn(hosts, "g", "n2", "n3", "n4");
  }

  @Test
  void theCreationOfAnExistingGroupSucceedsAlsoWhileItsNodesStart() {
    hosts.await(hosts.host("n4").start());
    Future<Void> repeated = hosts.api("n4").createGroup("g", on());
    hosts.run(1_000);
    hosts.startAll();

    hosts.await(repeated);
    assertRejected(hosts, hosts.api("n4").createGroup("g", on("n4")), Reason.GROUP_EXISTS, "'g'");
  }

  @Test
  void aLostNodeCanBeDecommissionedAfterARebuild() {
    RaftHost api = start(hosts).api("n4");
    hosts.host("n1").crash();
    hosts.run(5_000);
    assertRejected(hosts, api.finalizeUpgrade(), Reason.VERSION_UNSUPPORTED, "n1");

    hosts.await(api.rebuildRegistry(List.of("n1")));

    assertThat(hosts.await(api.decommission(of("n1"))).finished()).isTrue();
    assertThat(holders(hosts, "g")).contains("n2", "n3", "n4");
  }

  @Test
  void preparedReplicasStartIfTheirCoordinatorHasDecided() {
    GroupCharter charter = hosts.prepareEarlierGroup("decided", "n1", "n2", "n3");
    hosts.decideEarlierGroup("decided", charter, "n1");

    start(hosts);

    requireOn(hosts, "decided", "n1", "n2", "n3");
    assertThat(hosts.write("n4", "decided").count()).isOne();
  }

  @Test
  void preparedReplicasAreDiscardedIfTheirCoordinatorHasNot() {
    hosts.prepareEarlierGroup("aborted", "n1", "n2", "n3");
    hosts.edit(hosts.host("n1"), catalog -> catalog.discard("aborted"));
    assertThat(holders(hosts, "aborted")).containsExactly("n2", "n3");

    start(hosts);

    hosts.require(() -> holders(hosts, "aborted").isEmpty(), 30_000, "the replicas are discarded");
  }

  @Test
  void aStoredDecommissionIsReportedAndContinuesAfterTheFinalization() {
    start(hosts);
    restartWith("n1", JsonObject.of("drain", true, "decommission", JsonArray.of("n1")));
    hosts.run(10_000);

    assertThat(operations("n1", Kind.DECOMMISSION).get(0).steps().get(0).problem())
        .contains("paused", FINALIZE);
    requireOn(hosts, "g", "n1", "n2", "n3");

    hosts.await(hosts.api("n2").finalizeUpgrade());

    requireOn(hosts, "g", "n2", "n3", "n4");
    hosts.require(
        () -> operations("n1", Kind.DECOMMISSION).stream().allMatch(DrainReport::finished),
        30_000,
        "the paused operation has ended");
  }

  @Test
  void aNodeWhoseDecommissionHasFinishedLeavesTheListWhenItStops() {
    start(hosts);
    restartWith("n4", JsonObject.of("drain", true, "decommission", JsonArray.of("n4")));
    assertThat(operations("n4", Kind.DECOMMISSION)).singleElement().matches(DrainReport::finished);

    hosts.host("n4").crash();
    hosts.run(5_000);

    assertThat(status(hosts, "n1").nodes()).extracting(NodeInfo::nodeId).doesNotContain("n4");
    hosts.await(hosts.api("n1").finalizeUpgrade());
  }

  @Test
  void storedOperationsSurviveRestartsAndTheFinalizationUntilTheyAreCancelled() {
    start(hosts);
    restartWith("n4", JsonObject.of("decommission", JsonArray.of("n1"), "rebalance", true));
    hosts.await(hosts.api("n4").drain(of("n4")));
    hosts.await(hosts.api("n2").finalizeUpgrade());
    restart("n4");
    assertThat(operations("n4", Kind.DECOMMISSION)).hasSize(1);
    assertThat(operations("n4", Kind.REBALANCE)).hasSize(1);

    hosts.await(hosts.api("n2").undrain("n1"));
    hosts.await(hosts.api("n2").cancelRebalance());
    restart("n4");

    assertThat(status(hosts, "n4").operations())
        .extracting(DrainReport::kind)
        .containsExactly(Kind.DRAIN);
  }
}
