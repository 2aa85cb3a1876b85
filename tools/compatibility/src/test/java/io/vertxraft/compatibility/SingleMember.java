package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.result;

import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftNode;
import io.vertxraft.SnapshotOutcome;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import java.nio.file.Path;

/** The only member of a group that runs a model on a real directory. */
final class SingleMember implements AutoCloseable {
  private final Vertx vertx;
  private final RaftApp<?> app;
  private final String deployment;

  SingleMember(Vertx vertx, RaftModel<?> model, Path data) {
    RaftAppOptions options =
        new RaftAppOptions(
            JsonObject.of("nodeId", "n1", "members", "n1=127.0.0.1:" + FreePorts.next())
                .put("data", data.toString()));
    options.getRaft().getSnapshots().setRetainEntries(0).setRetainBytes(0);
    Cluster.requestBootstrapIfNew(data);
    this.vertx = vertx;
    this.app = new RaftApp<>(model, options);
    this.deployment = result(vertx.deployVerticle(app));
  }

  RaftApp<?> app() {
    return app;
  }

  RaftNode node() {
    return app.node();
  }

  /** Saves twice, because the log is kept from the older of two snapshots and could replace one. */
  void snapshot() {
    for (int round = 0; round < 2; round++) {
      // Appends an entry, so that there is something to save.
      result(app.node().checkReplicas());
      Await.until(
          "a snapshot", () -> result(app.node().snapshot()).getOutcome() == SnapshotOutcome.TAKEN);
    }
  }

  @Override
  public void close() {
    result(vertx.undeploy(deployment));
  }
}
