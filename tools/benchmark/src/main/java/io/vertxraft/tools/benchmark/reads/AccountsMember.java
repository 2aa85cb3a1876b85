package io.vertxraft.tools.benchmark.reads;

import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Consistency;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.tools.benchmark.member.MemberMain;

/** A member of the {@link Accounts}, with a caller in its process. */
public final class AccountsMember implements Reader {
  /** Opens the accounts from the first id that follows the word up to the second. */
  static final String OPEN = "open";

  private final RaftApp<Accounts> app;
  private final int rows;
  private final Context caller;

  private AccountsMember(JsonObject options, int rows, boolean hasThreadSafeQueries) {
    this.rows = rows;
    Vertx vertx = Vertx.vertx();
    Promise<Context> deployed = Promise.promise();
    vertx.deployVerticle(
        context -> {
          deployed.complete(context);
          return deployed.future();
        });
    caller = deployed.future().await();
    app = new RaftApp<>(Accounts.model(hasThreadSafeQueries), new RaftAppOptions(options));
    vertx.deployVerticle(app).await();
  }

  /** Arguments: the id, the members, the data directory, the rows, and the declaration. */
  public static void main(String[] args) {
    JsonObject options =
        JsonObject.of("bootstrap", "auto", "nodeId", args[0], "members", args[1], "data", args[2]);
    MemberMain.serve(
        members ->
            members.add(
                new AccountsMember(
                    options, Integer.parseInt(args[3]), Boolean.parseBoolean(args[4]))));
  }

  @Override
  public boolean isLeader() {
    return app.node().status().await().isLeaderReady();
  }

  @Override
  public String answer(String command) {
    String[] words = command.split(" ", -1);
    switch (words[0]) {
      case OPEN -> {
        app.apply(new Accounts.Open(Integer.parseInt(words[1]), Integer.parseInt(words[2])))
            .await();
        return "";
      }
      case MEASURE -> {
        return Double.toString(measure(Read.valueOf(words[2]), Long.parseLong(words[1])));
      }
      default -> {
        return Reader.super.answer(command);
      }
    }
  }

  private double measure(Read read, long millis) {
    Consistency consistency = Consistency.parse(read.consistency);
    ReadLoop loop = new ReadLoop(rows, millis);
    return read == Read.BLOCKING
        ? loop.blocking(id -> app.readBlocking(new Accounts.Get(id), consistency))
        : loop.on(caller, id -> app.read(new Accounts.Get(id), consistency));
  }
}
