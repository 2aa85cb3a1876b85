package io.vertxraft.tools.benchmark.database;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.tools.benchmark.peer.RaftMember;
import java.util.concurrent.Executor;

/** A process that calls a model: one of its members, or a remote client. */
abstract class ModelProcess implements RaftMember {
  /** The id of the process that is no member. */
  static final String CLIENT = "client";

  final Vertx vertx = Vertx.vertx();
  final AppClient client;
  private volatile Context callers;

  ModelProcess(RaftModel<?> model, String id, String members, String directory) {
    vertx
        .deployVerticle(
            context -> {
              callers = context;
              return Future.succeededFuture();
            })
        .await();
    if (id.equals(CLIENT)) {
      // Created on the callers' context, as in a verticle's start.
      client =
          Future.<AppClient>future(
                  connected ->
                      callers.runOnContext(
                          started -> connected.complete(RaftApp.connect(vertx, model, members))))
              .await();
    } else {
      JsonObject options =
          JsonObject.of("bootstrap", "auto", "nodeId", id, "members", members, "data", directory)
              .put("transport", JsonObject.of("serveClients", true));
      RaftApp<?> app = new RaftApp<>(model, new RaftAppOptions(options));
      vertx.deployVerticle(app).await();
      client = app;
    }
  }

  @Override
  public boolean isLeader() {
    return !(client instanceof RaftApp<?> app) || app.node().status().await().isLeaderReady();
  }

  @Override
  public Executor loadExecutor() {
    return task -> callers.runOnContext(ignored -> task.run());
  }

  @Override
  public long applied() {
    return client instanceof RaftApp<?> app ? app.node().status().await().getAppliedIndex() : 0;
  }
}
