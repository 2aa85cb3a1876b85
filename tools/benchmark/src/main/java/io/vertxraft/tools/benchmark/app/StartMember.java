package io.vertxraft.tools.benchmark.app;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

/** One process of {@link StartCommand}: starts a member with a console, and writes once. */
public final class StartMember {
  /** Begins the line with the times of the steps, in milliseconds since the epoch. */
  static final String MARK = "reached ";

  private static final int IN_FLIGHT = 256;

  private StartMember() {}

  /**
   * Arguments: the bank, a directory, the peer port, the console's port, and the numbers of users
   * and of their moves. Users replace the bank, and are stored if the directory is new.
   */
  public static void main(String[] args) {
    int users = Integer.parseInt(args[4]);
    boolean isNew = !Files.exists(Path.of(args[1]));
    Vertx vertx = Vertx.vertx();
    long vertxAt = System.currentTimeMillis();
    JsonObject config =
        new JsonObject()
            .put("nodeId", "n1")
            .put("bootstrap", "auto")
            .put("members", "n1=127.0.0.1:" + args[2])
            .put("data", args[1])
            .put("console", "127.0.0.1:" + args[3]);
    RaftModel<?> model = users > 0 ? UserTable.DECLARED.model() : Bank.valueOf(args[0]).model();
    RaftApp<?> app = new RaftApp<>(model, new RaftAppOptions(config));
    long modelAt = System.currentTimeMillis();
    try {
      vertx.deployVerticle(app).compose(deployed -> app.whenReady()).await();
      if (users > 0 && isNew) {
        UserTable.fill(app, users);
        move(app, users, Integer.parseInt(args[5]));
      }
      Write<?> write = users > 0 ? new UserTable.LogIn(0) : new Bank.Open(0, 1);
      app.apply(write).await();
      System.out.println(MARK + vertxAt + " " + modelAt + " " + System.currentTimeMillis());
    } catch (Throwable failure) {
      Thread self = Thread.currentThread();
      self.getUncaughtExceptionHandler().uncaughtException(self, failure);
    }
    Runtime.getRuntime().halt(0);
  }

  /** Changes both indexed components of random users, in one write each. */
  private static void move(RaftApp<?> app, int users, int moves) {
    SplittableRandom random = new SplittableRandom(1);
    for (int from = 0; from < moves; from += IN_FLIGHT) {
      Future.all(
              LongStream.range(from, Math.min(moves, from + IN_FLIGHT))
                  .mapToObj(i -> app.apply(new UserTable.Move(random.nextInt(users), users + i)))
                  .toList())
          .await();
    }
  }
}
