package io.vertxraft.examples.benchmark.app;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Bootstrap;
import io.vertxraft.Command;
import io.vertxraft.Member;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftSession;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.examples.benchmark.member.Directories;
import io.vertxraft.examples.harness.FreePorts;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares small JSON writes through {@link RaftApp} with byte commands in a session. Each side is
 * a group of three in this process, with LevelDB, fsync and loopback, and is called at its leader.
 */
@SuppressWarnings("deprecation") // the JSON state
public final class AppBenchmark {
  private static final int IN_FLIGHT = 512;
  private static final int ACCOUNTS = 1_000;

  /** Rounds of each side that only let the compiler finish. */
  private static final int WARM_UP_ROUNDS = 2;

  record Deposit(String account, long amount) implements Write<Long> {}

  record Accounts(Map<String, Long> balances) {}

  private static final RaftModel<Accounts> BANK =
      RaftModel.json(Accounts.class, () -> new Accounts(new HashMap<>()))
          .write(
              "deposit",
              Deposit.class,
              (s, d, ctx) -> s.balances().merge(d.account(), d.amount(), Long::sum));

  private static final List<String> NAMES =
      IntStream.range(0, ACCOUNTS).mapToObj(i -> "account-" + i).toList();

  private AppBenchmark() {}

  /** Arguments: a directory on the disk to be measured; seconds per round (5); rounds (5). */
  public static void main(String[] args) throws Exception {
    if (args.length < 1
        || !Stream.of(args).skip(1).allMatch(number -> number.matches("[1-9]\\d{0,3}"))) {
      System.err.println("usage: app DIRECTORY [SECONDS-PER-ROUND] [ROUNDS]");
      System.exit(2);
    }
    int seconds = args.length > 1 ? Integer.parseInt(args[1]) : 5;
    int rounds = args.length > 2 ? Integer.parseInt(args[2]) : 5;
    Path directory = Files.createTempDirectory(Path.of(args[0]), "app-benchmark");
    // One instance each, so that both sides spread over the event loops in the same way.
    Vertx ofBytes = Vertx.vertx();
    Vertx ofApp = Vertx.vertx();
    try {
      IntFunction<Future<?>> bytes = startBytes(ofBytes, directory.resolve("bytes"));
      IntFunction<Future<?>> app = startApp(ofApp, directory.resolve("app"));
      double[] ratios = new double[rounds];
      for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
        double byteRate = measure(ofBytes, bytes, seconds);
        double appRate = measure(ofApp, app, seconds);
        System.out.printf(
            Locale.ROOT,
            "%-8s bytes in a session %,9.0f/s   RaftApp %,9.0f/s   ratio %.2f%n",
            round < 0 ? "warm-up" : "round " + (round + 1),
            byteRate,
            appRate,
            appRate / byteRate);
        if (round >= 0) {
          ratios[round] = appRate / byteRate;
        }
      }
      Arrays.sort(ratios);
      System.out.printf(
          Locale.ROOT,
          "median ratio with %d calls in flight: %.2f%n",
          IN_FLIGHT,
          (ratios[(rounds - 1) / 2] + ratios[rounds / 2]) / 2);
    } finally {
      ofBytes.close().await();
      ofApp.close().await();
      Directories.delete(directory);
    }
  }

  /** Returns the options of three members. */
  private static List<RaftOptions> group() {
    List<Member> members = new ArrayList<>();
    for (int i = 1; i <= 3; i++) {
      members.add(new Member("n" + i, "127.0.0.1", FreePorts.next()));
    }
    return members.stream()
        .map(
            member ->
                new RaftOptions()
                    .setBootstrap(Bootstrap.AUTO)
                    .setNodeId(member.getNodeId())
                    .setMembers(members))
        .toList();
  }

  private static IntFunction<Future<?>> startApp(Vertx vertx, Path directory) {
    List<RaftApp<Accounts>> apps = new ArrayList<>();
    for (RaftOptions raft : group()) {
      String data = directory.resolve(raft.getNodeId()).toString();
      apps.add(new RaftApp<>(BANK, new RaftAppOptions().setRaft(raft).setData(data)));
      vertx.deployVerticle(apps.get(apps.size() - 1)).await();
    }
    RaftApp<Accounts> leader = apps.get(leaderOf(apps.stream().map(RaftApp::node).toList()));
    return i -> leader.apply(new Deposit(NAMES.get(i % ACCOUNTS), 1));
  }

  private static IntFunction<Future<?>> startBytes(Vertx vertx, Path directory) {
    List<RaftNode> nodes = new ArrayList<>();
    for (RaftOptions raft : group()) {
      LevelDbOptions storage =
          new LevelDbOptions().setDirectory(directory.resolve(raft.getNodeId()).toString());
      vertx
          .deployVerticle(
              context -> {
                RaftNode node =
                    RaftNode.create(
                        vertx,
                        raft,
                        new ByteBank(),
                        LevelDbStorage.create(storage),
                        GrpcTransport.create(vertx));
                nodes.add(node);
                return node.start();
              })
          .await();
    }
    RaftSession session = nodes.get(leaderOf(nodes)).session().await();
    return i ->
        session.apply(Buffer.buffer(24).appendLong(1).appendString(NAMES.get(i % ACCOUNTS)));
  }

  private static int leaderOf(List<RaftNode> nodes) {
    String leaderId = null;
    while (leaderId == null) {
      nodes.get(0).whenReady().await();
      leaderId = nodes.get(0).status().await().getLeaderId();
    }
    return nodes.stream().map(RaftNode::nodeId).toList().indexOf(leaderId);
  }

  /** The same bank on bytes: an amount, followed by the account. */
  private static final class ByteBank implements StateMachine {
    private final Map<String, Long> balances = new HashMap<>();

    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      List<Buffer> replies = new ArrayList<>(batch.size());
      for (Command command : batch) {
        Buffer bytes = command.payload();
        String account = bytes.getString(Long.BYTES, bytes.length());
        long balance = balances.merge(account, bytes.getLong(0), Long::sum);
        replies.add(Buffer.buffer(Long.BYTES).appendLong(balance));
      }
      return Future.succeededFuture(replies);
    }

    @Override
    public Future<Void> saveSnapshot(SnapshotWriter writer) {
      return writer.write(JsonObject.mapFrom(balances).toBuffer());
    }

    @Override
    public Future<Void> loadSnapshot(SnapshotReader reader) {
      return reader.load(
          state ->
              state
                  .toJsonObject()
                  .forEach(e -> balances.put(e.getKey(), ((Number) e.getValue()).longValue())));
    }
  }

  private static double measure(Vertx vertx, IntFunction<Future<?>> call, int seconds) {
    long roundMs = TimeUnit.SECONDS.toMillis(seconds);
    return Callers.run(vertx, IN_FLIGHT, call, () -> vertx.timer(roundMs)).perSecond();
  }
}
