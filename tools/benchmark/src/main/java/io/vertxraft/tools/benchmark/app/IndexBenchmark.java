package io.vertxraft.tools.benchmark.app;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.tools.benchmark.member.Directories;
import io.vertxraft.tools.benchmark.report.PairedTable;
import io.vertxraft.tools.harness.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Compares two declared indexes with two that the handlers maintain. Each side is a group of one
 * member in this process, with LevelDB and fsync, and the sides take turns.
 */
public final class IndexBenchmark implements AutoCloseable {
  private static final int IN_FLIGHT = 256;
  private static final int WARM_UP_ROUNDS = 2;
  private static final int RESTARTS = 3;

  private final List<Vertx> instances = new ArrayList<>();
  private final SplittableRandom random = new SplittableRandom(1);
  private final Path directory;
  private final int rows;
  private final long roundMs;

  IndexBenchmark(Path directory, int rows, long roundMs) {
    this.directory = directory;
    this.rows = rows;
    this.roundMs = roundMs;
  }

  /** Arguments: a directory on the disk to be measured; rows (1000000); rounds (9). */
  public static void main(String[] args) throws IOException {
    if (args.length < 1
        || args.length > 3
        || !Stream.of(args).skip(1).allMatch(number -> number.matches("[1-9]\\d{0,7}"))) {
      System.err.println("usage: indexes DIRECTORY [ROWS] [ROUNDS]");
      System.exit(2);
    }
    Path directory = Files.createTempDirectory(Path.of(args[0]), "index-benchmark");
    int rows = args.length > 1 ? Integer.parseInt(args[1]) : 1_000_000;
    try (IndexBenchmark benchmark = new IndexBenchmark(directory, rows, 1_000)) {
      System.out.print(benchmark.run(args.length > 2 ? Integer.parseInt(args[2]) : 9));
    } finally {
      Directories.delete(directory);
    }
  }

  /** Returns the tables. */
  String run(int rounds) {
    PairedTable table = new PairedTable("hand-kept", "declared");
    PairedTable starts = new PairedTable("no index", "two declared");
    Side handKept = new Side(UserTable.HAND_KEPT);
    Side declared = new Side(UserTable.DECLARED);
    table.add("Heap, MiB", handKept.fill(), declared.fill());
    // Lookups come first, because the other loads change the addresses.
    compare(
        table,
        "Lookup, mean in us",
        rounds,
        handKept,
        declared,
        side -> 1e6 / side.perSecond(1, Side::find));
    compare(
        table,
        "Writes/s, both values change",
        rounds,
        handKept,
        declared,
        side -> side.perSecond(IN_FLIGHT, Side::move));
    compare(
        table,
        "Writes/s, neither changes",
        rounds,
        handKept,
        declared,
        side -> side.perSecond(IN_FLIGHT, Side::logIn));
    handKept.stop();
    declared.stop();
    for (int i = 0; i < RESTARTS; i++) {
      double indexed = declared.restartMs(UserTable.DECLARED);
      table.add("Restart, ms", handKept.restartMs(UserTable.HAND_KEPT), indexed);
      starts.add("Restart, ms", declared.restartMs(UserTable.UNINDEXED), indexed);
    }
    return table + "\n" + starts;
  }

  private static void compare(
      PairedTable table,
      String row,
      int rounds,
      Side one,
      Side other,
      ToDoubleFunction<Side> figure) {
    for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
      double first = figure.applyAsDouble(one);
      double second = figure.applyAsDouble(other);
      if (round >= 0) {
        table.add(row, first, second);
      }
    }
  }

  @Override
  public void close() {
    instances.forEach(vertx -> vertx.close().await());
  }

  /** One group. It has its own Vert.x, so that both sides use the event loops in the same way. */
  private final class Side {
    private final Vertx vertx = Vertx.vertx();
    private final UserTable kind;
    private final int port = FreePorts.next();
    private RaftApp<?> app;
    private String deployment;
    private long nextNumber = rows;

    Side(UserTable kind) {
      this.kind = kind;
      instances.add(vertx);
    }

    private void start(UserTable release) {
      RaftOptions raft =
          new RaftOptions()
              .setBootstrap(Bootstrap.AUTO)
              .setNodeId("n1")
              .setMembers(List.of(new Member("n1", "127.0.0.1", port)));
      String data = directory.resolve(kind.name()).toString();
      app = new RaftApp<>(release.model(), new RaftAppOptions().setRaft(raft).setData(data));
      deployment = vertx.deployVerticle(app).await();
      app.whenReady().await();
    }

    /** Returns the heap that the rows take, in MiB. */
    double fill() {
      start(kind);
      long empty = BankMember.heap();
      UserTable.fill(app, rows);
      return (BankMember.heap() - empty) / (1024.0 * 1024);
    }

    Future<?> find() {
      return app.read(new UserTable.Find(UserTable.email(random.nextInt(rows))));
    }

    Future<?> move() {
      return app.apply(new UserTable.Move(random.nextInt(rows), nextNumber++));
    }

    Future<?> logIn() {
      return app.apply(new UserTable.LogIn(random.nextInt(rows)));
    }

    double perSecond(int inFlight, Function<Side, Future<?>> call) {
      return Callers.run(vertx, inFlight, i -> call.apply(this), () -> vertx.timer(roundMs))
          .perSecond();
    }

    /** Leaves no entries to replay. */
    void stop() {
      app.node().snapshot().await();
      vertx.undeploy(deployment).await();
      app = null;
    }

    /** Returns the time from the deployment of a release until it is ready. */
    double restartMs(UserTable release) {
      System.gc();
      long startedAt = System.nanoTime();
      start(release);
      double ms = (System.nanoTime() - startedAt) / 1e6;
      vertx.undeploy(deployment).await();
      app = null;
      return ms;
    }
  }
}
