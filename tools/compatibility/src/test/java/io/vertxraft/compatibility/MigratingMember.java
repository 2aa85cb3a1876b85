package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.result;

import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertxraft.Bootstrap;
import io.vertxraft.RaftStatus;
import io.vertxraft.ReplicaResult;
import io.vertxraft.SnapshotResult;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.compatibility.JsonMigration.Route;

/** A process of {@link RollingMigrationTest}, which runs on the bridge release or on this build. */
public final class MigratingMember {
  /** The deployments, in their order. */
  enum Stage {
    JSON,
    MIGRATING,
    MIGRATED
  }

  private MigratingMember() {}

  /** Arguments: the stage, the route, the options as JSON, and the port of the test's requests. */
  public static void main(String[] arguments) throws Exception {
    Route route = Route.valueOf(arguments[1]);
    RaftModel<?> model =
        switch (Stage.valueOf(arguments[0])) {
          case JSON -> Orders.MIGRATION.json();
          case MIGRATING -> Orders.MIGRATION.migrating(route);
          case MIGRATED -> Orders.MIGRATION.migrated(route);
        };
    RaftAppOptions options = new RaftAppOptions(new JsonObject(arguments[2]));
    options.getTransport().setServeClients(true);
    options
        .getRaft()
        .setBootstrap(Bootstrap.AUTO)
        .getSnapshots()
        .setRetainEntries(0)
        .setRetainBytes(0);
    Vertx vertx = Vertx.vertx();
    RaftApp<?> app = new RaftApp<>(model, options);
    result(vertx.deployVerticle(app));

    Router router = Router.router(vertx);
    router.get("/status").respond(call -> app.node().status().map(RaftStatus::toJson));
    router.get("/snapshot").respond(call -> app.node().snapshot().map(SnapshotResult::toJson));
    router.get("/state").respond(call -> app.read(new Orders.Describe()));
    router
        .get("/check")
        .respond(
            call ->
                app.node()
                    .checkReplicas()
                    .map(all -> all.stream().map(ReplicaResult::getVerdict).toList()));
    result(
        vertx
            .createHttpServer()
            .requestHandler(router)
            .listen(Integer.parseInt(arguments[3]), "127.0.0.1"));
  }
}
