package io.vertxraft.tools.benchmark.app;

import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;

/** One process of {@link StartCommand}: starts a member with a console, and writes once. */
public final class StartMember {
  /** Begins the line with the times of the steps, in milliseconds since the epoch. */
  static final String MARK = "reached ";

  private StartMember() {}

  /** Arguments: the bank, a directory, the peer port and the console's port. */
  public static void main(String[] args) {
    Vertx vertx = Vertx.vertx();
    long vertxAt = System.currentTimeMillis();
    JsonObject config =
        new JsonObject()
            .put("nodeId", "n1")
            .put("bootstrap", "auto")
            .put("members", "n1=127.0.0.1:" + args[2])
            .put("data", args[1])
            .put("console", "127.0.0.1:" + args[3]);
    RaftApp<?> app = new RaftApp<>(Bank.valueOf(args[0]).model(), new RaftAppOptions(config));
    long modelAt = System.currentTimeMillis();
    vertx
        .deployVerticle(app)
        .compose(deployed -> app.apply(new Bank.Open(0, 1)))
        .onSuccess(
            written ->
                System.out.println(
                    MARK + vertxAt + " " + modelAt + " " + System.currentTimeMillis()))
        .onFailure(Throwable::printStackTrace)
        .onComplete(ended -> Runtime.getRuntime().halt(ended.succeeded() ? 0 : 1));
  }
}
