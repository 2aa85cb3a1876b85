package io.vertxraft.examples.guide;

import static io.vertxraft.examples.guide.RealGroup.await;
import static io.vertxraft.examples.guide.TypedCounter.AMOUNT;
import static io.vertxraft.examples.guide.TypedCounter.TOTAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.reactivex.rxjava3.core.Flowable;
import io.reactivex.rxjava3.subscribers.TestSubscriber;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.AsyncFile;
import io.vertx.core.file.OpenOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.parsetools.RecordParser;
import io.vertxraft.Codec;
import io.vertxraft.Consistency;
import io.vertxraft.RaftClient;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.TypedStateMachine;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.tools.harness.Await;
import java.io.BufferedWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the guide shows around state machines at real size: services and loads go on, and lose
 * nothing, while the leader dies and while all members are restarted.
 */
@Tag("long")
class ServicesAtRealSizeTest {
  private static final int COMMANDS = RealGroup.COMMANDS;

  private final Vertx vertx = Vertx.vertx();
  @TempDir private Path directory;

  @AfterEach
  void close() throws Exception {
    vertx.close().await();
  }

  /** Kills the leader after a quarter of the commands. */
  private static String killLeader(RealGroup group) throws Exception {
    String leader = group.leader();
    group.awaitApplied(leader, COMMANDS / 4);
    group.kill(leader);
    return leader;
  }

  /** Starts the dead again after a half, and restarts everybody after three quarters. */
  private static void restart(RealGroup group, String dead) throws Exception {
    group.awaitApplied(group.leader(), COMMANDS / 2);
    group.start(dead);
    group.awaitApplied(dead, 3 * COMMANDS / 4);
    group.stopAll();
    group.startAll();
  }

  /** Which orders have been taken: the same one twice is one. */
  private static final class Orders implements TypedStateMachine<Buffer, Buffer> {
    private BitSet taken = new BitSet();

    @Override
    public Buffer apply(Buffer order, long index) {
      taken.set(order.getInt(0));
      return order.getBuffer(0, Integer.BYTES);
    }

    @Override
    public Buffer query(Buffer query) {
      return Buffer.buffer().appendInt(taken.cardinality());
    }

    @Override
    public Future<Void> saveSnapshot(SnapshotWriter writer) {
      return writer.write(Buffer.buffer(taken.toByteArray()));
    }

    @Override
    public Future<Void> loadSnapshot(SnapshotReader reader) {
      return reader.load(state -> taken = BitSet.valueOf(state.getBytes()));
    }
  }

  @Test
  void aServiceTakesEveryOrder() throws Exception {
    List<Integer> ports = List.of(FreePorts.next(), FreePorts.next(), FreePorts.next());
    try (RealGroup group =
        new RealGroup(
            vertx,
            directory,
            id -> StateMachine.typed(Codec.buffer(), Codec.buffer(), new Orders()),
            (options, orders, storage, transport) ->
                new OrderService(
                    new HttpServerOptions()
                        .setHost("127.0.0.1")
                        .setPort(ports.get(RealGroup.IDS.indexOf(options.getNodeId()))),
                    options,
                    orders,
                    storage,
                    transport))) {
      group.startAll();
      OrderClient client = new OrderClient(vertx, ports, COMMANDS, ServicesAtRealSizeTest::order);
      Future<Void> allTaken = client.start();
      restart(group, killLeader(group));
      await(allTaken);

      assertThat(client.refused()).as("orders sent again").isPositive();
      for (String id : RealGroup.IDS) {
        group.awaitApplied(id, group.applied(group.leader()));
      }
      for (StateMachine orders : group.stopAll()) {
        assertThat(await(orders.query(Buffer.buffer())).getInt(0)).isEqualTo(COMMANDS);
      }
    }
  }

  private static Buffer order(int number) {
    Buffer order = Buffer.buffer().appendInt(number);
    return number % 2 == 0 ? order.appendBytes(new byte[2_048]) : order;
  }

  @Test
  void aFileIsLoadedInOrderAndOnce() throws Exception {
    Path deposits = directory.resolve("deposits");
    try (BufferedWriter lines = Files.newBufferedWriter(deposits)) {
      for (int number = 1; number <= COMMANDS; number++) {
        lines.write(number == 1 ? "" : "\n");
        lines.write("{\"account\":\"Ada\",\"amount\":1,\"memo\":\"");
        lines.write((number % 2 == 0 ? "m".repeat(2_048) : "") + "\"}");
      }
    }
    Path balances = directory.resolve("balances");
    try (RealGroup group =
        new RealGroup(
            vertx,
            directory,
            id -> StateMachine.typed(Codec.json(Deposit.class), TOTAL, new Balances()))) {
      group.startAll();
      AsyncFile in = await(vertx.fileSystem().open(deposits.toString(), new OpenOptions()));
      AsyncFile out = await(vertx.fileSystem().open(balances.toString(), new OpenOptions()));
      Future<Void> loaded = new BulkLoad().load(client(), RecordParser.newDelimited("\n", in), out);
      restart(group, killLeader(group));
      await(loaded);
    }

    Buffer replies = Buffer.buffer(Files.readAllBytes(balances));
    assertThat(replies.length()).isEqualTo(COMMANDS * Long.BYTES);
    for (int number = 1; number <= COMMANDS; number++) {
      assertThat(replies.getLong((number - 1) * Long.BYTES)).isEqualTo(number);
    }
  }

  private RaftClient client() {
    return RaftClient.overEventBus(vertx);
  }

  @Test
  void aFlowIsCountedInOrderAndOnce() throws Exception {
    try (RealGroup group =
        new RealGroup(
            vertx, directory, id -> StateMachine.typed(AMOUNT, TOTAL, new TypedCounter()))) {
      group.startAll();
      List<Long> leaving =
          new BulkLoad()
              .load(client(), Flowable.just(0).repeat())
              .take(1_000)
              .toList()
              .timeout(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS)
              .blockingGet();
      assertThat(leaving).hasSize(1_000).containsOnly(0L);

      int readAtFirst = COMMANDS / 4 + 1_000;
      TestSubscriber<Long> totals =
          new BulkLoad().load(client(), Flowable.just(1).repeat(COMMANDS)).test(readAtFirst);
      String dead = killLeader(group);
      totals.awaitCount(readAtFirst).request(COMMANDS);
      restart(group, dead);
      totals.awaitDone(120, TimeUnit.SECONDS).assertComplete();
      assertThat(totals.values()).hasSize(COMMANDS).isSorted().doesNotHaveDuplicates();
      assertThat(totals.values()).endsWith((long) COMMANDS);
    }
  }

  private static <T> T on(Context context, Supplier<T> call) throws Exception {
    Promise<T> result = Promise.promise();
    context.runOnContext(now -> result.complete(call.get()));
    return await(result.future());
  }

  private static Buffer change(int number) {
    return new JsonObject()
        .put("key", "setting " + number % 500)
        .put("value", number + (number % 2 == 0 ? "v".repeat(2_048) : ""))
        .toBuffer();
  }

  @Test
  void aCacheHoldsTheLatestValues() throws Exception {
    Buffer query = new JsonObject().toBuffer();
    SettingsCache cache = new SettingsCache();
    try (RealGroup group =
        new RealGroup(
            vertx,
            directory,
            id -> StateMachine.typed(Codec.json(), Codec.json(), new Settings()))) {
      group.startAll();
      RaftClient client = client();
      Context reader = vertx.getOrCreateContext();
      reader.runOnContext(now -> cache.follow(client.follow(query)));
      Load load = new Load(vertx, COMMANDS, ServicesAtRealSizeTest::change, (number, reply) -> {});
      Future<Void> allSet = load.start(client());
      restart(group, killLeader(group));
      await(allSet);

      JsonObject last = change(COMMANDS).toJsonObject();
      JsonObject settings = await(client.read(Consistency.LINEARIZABLE, query)).toJsonObject();
      String lastKey = last.getString("key");
      Await.value(
          "the last change",
          () -> on(reader, () -> cache.get(lastKey)),
          last.getString("value")::equals);
      for (String key : settings.getJsonObject("settings").fieldNames()) {
        assertThat(on(reader, () -> cache.get(key)))
            .isEqualTo(settings.getJsonObject("settings").getString(key));
      }
    }
  }
}
