package io.vertxraft.tools.benchmark.app;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.tools.harness.FreePorts;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** One process of {@link BankBenchmark}: the only member of a group, and its callers. */
public final class BankMember {
  /** The file in the member's directory to which each process adds its figures. */
  static final String FIGURES = "figures.json";

  /** What a process measures. */
  enum Phase {
    /** Opens the accounts; measures the heap and the longest write during snapshots. */
    FILL,
    /** Starts from the last snapshot; measures that, and then the throughput. */
    RESTART,
    /** Opens the accounts; measures the bytes that a write causes, with default options. */
    GROWTH
  }

  /** Exists only on Linux. */
  static final Path IO_COUNTERS = Path.of("/proc/self/io");

  private static final int OPENED_PER_WRITE = 1_000;
  private static final int SNAPSHOTS = 5;
  private static final int IN_FLIGHT = 256;

  private final SplittableRandom random = new SplittableRandom(1);
  private final Vertx vertx = Vertx.vertx();
  private final Bank bank;
  private final int entries;
  private final Path directory;
  private final JsonObject figures;
  private RaftApp<?> app;
  private String deployment;

  private BankMember(Bank bank, int entries, Path directory, JsonObject figures) {
    this.bank = bank;
    this.entries = entries;
    this.directory = directory;
    this.figures = figures;
  }

  /**
   * Arguments: the phase, the bank, its entries, a directory, and the seconds or writes of load.
   */
  public static void main(String[] args) throws IOException {
    Path file = Path.of(args[3], FIGURES);
    JsonObject figures =
        Files.exists(file)
            ? new JsonObject(Files.readString(file))
            : new JsonObject().put("port", FreePorts.next());
    BankMember member =
        new BankMember(Bank.valueOf(args[1]), Integer.parseInt(args[2]), Path.of(args[3]), figures);
    try {
      switch (Phase.valueOf(args[0])) {
        case FILL -> member.fill();
        case RESTART -> member.restart(Integer.parseInt(args[4]));
        case GROWTH -> member.growth(Integer.parseInt(args[4]));
      }
      Files.writeString(file, figures.encode());
    } finally {
      member.vertx.close().await();
    }
  }

  private void fill() {
    // Only the snapshots may delay a write.
    start(new RaftOptions().setReplicaCheckIntervalMs(0));
    long empty = heap();
    open();
    figures.put("heapMiB", (heap() - empty) / (1024.0 * 1024));
    double[] longestMs = new double[SNAPSHOTS];
    for (int i = 0; i < SNAPSHOTS; i++) {
      // A snapshot of an unchanged state would be skipped.
      deposit().await();
      longestMs[i] = run(1, () -> app.node().snapshot()).longestMs();
    }
    Arrays.sort(longestMs);
    figures.put("pauseMs", longestMs[SNAPSHOTS / 2]).put("worstPauseMs", longestMs[SNAPSHOTS - 1]);
    // Leaves no entries to replay.
    app.node().snapshot().await();
  }

  private void open() {
    for (int from = 0; from < entries; from += OPENED_PER_WRITE) {
      app.apply(new Bank.Open(from, Math.min(entries, from + OPENED_PER_WRITE))).await();
    }
  }

  private void growth(int writes) throws IOException {
    start(new RaftOptions());
    open();
    app.node().snapshot().await();
    long before = written();
    Promise<Void> sent = Promise.promise();
    IntFunction<Future<?>> call =
        number -> {
          if (number == writes) {
            sent.complete();
          }
          return deposit();
        };
    Callers unused = Callers.run(vertx, IN_FLIGHT, call, sent::future);
    figures.put("bytesPerWrite", (written() - before) / (double) writes);
  }

  /** Returns the bytes that this process has passed to write calls. */
  private static long written() throws IOException {
    return Files.readAllLines(IO_COUNTERS).stream()
        .filter(line -> line.startsWith("wchar:"))
        .mapToLong(line -> Long.parseLong(line.substring("wchar:".length()).strip()))
        .sum();
  }

  private void restart(int seconds) {
    figures.put("restartMs", timedStart());
    vertx.undeploy(deployment).await();
    System.gc();
    figures.put("warmRestartMs", timedStart());
    long loadMs = TimeUnit.SECONDS.toMillis(seconds);
    Callers unused = run(IN_FLIGHT, () -> vertx.timer(loadMs / 2));
    figures.put("writesPerSecond", run(IN_FLIGHT, () -> vertx.timer(loadMs)).perSecond());
  }

  /** Returns the milliseconds from the deployment to the first acknowledged write. */
  private double timedStart() {
    long startedAt = System.nanoTime();
    start(new RaftOptions());
    deposit().await();
    return (System.nanoTime() - startedAt) / 1e6;
  }

  private void start(RaftOptions raft) {
    raft.setNodeId("n1")
        .setBootstrap(Bootstrap.AUTO)
        .setMembers(List.of(new Member("n1", "127.0.0.1", figures.getInteger("port"))));
    String data = directory.resolve("data").toString();
    app = new RaftApp<>(bank.model(), new RaftAppOptions().setRaft(raft).setData(data));
    deployment = vertx.deployVerticle(app).await();
    app.whenReady().await();
  }

  private Future<?> deposit() {
    return app.apply(new Bank.Deposit(Bank.id(random.nextInt(entries))));
  }

  private Callers run(int inFlight, Supplier<Future<?>> until) {
    return Callers.run(vertx, inFlight, i -> deposit(), until);
  }

  static long heap() {
    // The serial collector compacts completely only every fourth time.
    for (int i = 0; i < 4; i++) {
      System.gc();
    }
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }
}
