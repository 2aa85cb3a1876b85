package io.vertxraft.examples.guide;

import static io.vertxraft.examples.guide.TypedCounter.AMOUNT;
import static io.vertxraft.examples.guide.TypedCounter.TOTAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reactivex.rxjava3.core.Flowable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.AsyncFile;
import io.vertx.core.file.OpenOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.parsetools.RecordParser;
import io.vertx.core.streams.WriteStream;
import io.vertxraft.Bootstrap;
import io.vertxraft.Codec;
import io.vertxraft.Command;
import io.vertxraft.Consistency;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.LeaderTask;
import io.vertxraft.Member;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftVerticle;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.TypedCommands;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.tools.harness.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the guide shows of streams and typed commands compiles, and does what the guide says. */
class StreamsGuideTest {
  private static final Buffer ALL = new JsonObject().toBuffer();

  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  @TempDir private Path directory;
  private LevelDbStorage storage;

  @AfterEach
  void close() throws Exception {
    vertx.close().await();
  }

  @Test
  void aCounterOfNumbersCounts() throws Exception {
    RaftNode node = start(StateMachine.typed(AMOUNT, TOTAL, new TypedCounter()));
    TypedCommands<Integer, Long> counter = node.typed(AMOUNT, TOTAL);

    assertThat(counter.apply(40).await()).isEqualTo(40);
    assertThat(counter.apply(2).await()).isEqualTo(42);
    assertThat(counter.read(Consistency.LINEARIZABLE, 0).await()).isEqualTo(42);
  }

  @Test
  void billsAreWrittenInTheTermInWhichTheOrdersWereReadOrNotAtAll() throws Exception {
    RaftNode node =
        start(
            new DelegatingStateMachine(StateMachine.of(Command::payload)) {
              @Override
              public Future<Buffer> query(Buffer query) {
                return Future.succeededFuture(Buffer.buffer("1 and 2"));
              }
            });
    node.apply(Buffer.buffer("order 2")).await();
    long term = node.status().await().getTerm();

    Promise<Buffer> billed = Promise.promise();
    node.committed(node.status().await().getAppliedIndex() + 1)
        .handler(command -> billed.tryComplete(command.payload()));
    LeaderTask task = Billing.schedule(node);
    assertThat(billed.future().await()).hasToString("bill 1 and 2");
    task.close().await();
    assertThatThrownBy(() -> new Billing(node, term + 1).bill().await())
        .hasMessageContaining("knows of no leader of term " + (term + 1));
  }

  /** An object as Jackson likes them. */
  public static final class Deposit {
    public String account;
    public int amount;
  }

  @Test
  void objectsGoAsJsonWhereJacksonIs() throws Exception {
    Codec<Deposit> deposits = Codec.json(Deposit.class);
    Deposit deposit = new Deposit();
    deposit.account = "Ada";
    deposit.amount = 42;

    Buffer bytes = deposits.encode(deposit);

    assertThat(bytes).hasToString("{\"account\":\"Ada\",\"amount\":42}");
    assertThat(deposits.decode(bytes).amount).isEqualTo(42);
  }

  @Test
  void aFlowOfNumbersIsCountedInOrder() throws Exception {
    RaftNode node = start(StateMachine.typed(AMOUNT, TOTAL, new TypedCounter()));

    Flowable<Long> totals = new BulkLoad().load(node, Flowable.range(1, 5_000));

    assertThat(totals.timeout(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS).toList().blockingGet())
        .hasSize(5_000)
        .isSorted()
        .last()
        .isEqualTo(12_502_500L);
  }

  @Test
  void aFileOfCommandsIsPipedIntoAFileOfReplies() throws Exception {
    RaftNode node = start(StateMachine.of(command -> Buffer.buffer(command.payload() + "!\n")));
    Path lines = directory.resolve("commands");
    // The parser may take what follows a last delimiter, which is nothing, for a line too.
    Files.writeString(lines, "command\n".repeat(4_999) + "command");
    Path replies = directory.resolve("replies");
    AsyncFile in = vertx.fileSystem().open(lines.toString(), new OpenOptions()).await();
    AsyncFile out = vertx.fileSystem().open(replies.toString(), new OpenOptions()).await();

    new BulkLoad().load(node, RecordParser.newDelimited("\n", in), out).await();

    assertThat(Files.readString(replies)).isEqualTo("command!\n".repeat(5_000));
  }

  /** Takes so many items, and fails at the next. */
  private static final class FullDisk implements WriteStream<Buffer> {
    private int room;

    FullDisk(int room) {
      this.room = room;
    }

    @Override
    public Future<Void> write(Buffer data) {
      return room-- > 0 ? Future.succeededFuture() : Future.failedFuture("the disk is full");
    }

    @Override
    public Future<Void> end() {
      return Future.succeededFuture();
    }

    @Override
    public boolean writeQueueFull() {
      return false;
    }

    @Override
    public FullDisk setWriteQueueMaxSize(int maxSize) {
      return this;
    }

    @Override
    public FullDisk drainHandler(Handler<Void> handler) {
      return this;
    }

    @Override
    public FullDisk exceptionHandler(Handler<Throwable> handler) {
      return this;
    }
  }

  @Test
  void aLoadEndsWhenItsRepliesCannotBeDelivered() throws Exception {
    RaftNode node = start(StateMachine.of(Command::payload));
    Path lines = directory.resolve("commands");
    Files.writeString(lines, "command\n".repeat(49_999) + "command");
    AsyncFile in = vertx.fileSystem().open(lines.toString(), new OpenOptions()).await();

    Future<Void> loaded =
        new BulkLoad().load(node, RecordParser.newDelimited("\n", in), new FullDisk(1_000));

    assertThatThrownBy(() -> loaded.await()).hasMessage("the disk is full");
  }

  @Test
  void aCacheFollowsTheSettingsAlsoFromWhereTheLogHasBeenCut() throws Exception {
    RaftNode node = start(StateMachine.typed(Codec.json(), Codec.json(), new Settings()));
    TypedCommands<JsonObject, JsonObject> settings = node.typed(Codec.json(), Codec.json());
    SettingsCache early = new SettingsCache();
    Context context = vertx.getOrCreateContext();
    context.runOnContext(ignored -> early.follow(node.follow(ALL)));
    for (int snapshot = 1; snapshot <= 3; snapshot++) {
      settings.apply(change("colour", "red " + snapshot)).await();
      node.snapshot().await();
    }
    assertThat(node.status().await().getFirstIndex()).isGreaterThan(1);
    SettingsCache late = new SettingsCache();
    context.runOnContext(ignored -> late.follow(node.follow(ALL)));

    settings.apply(change("size", "large")).await();

    for (SettingsCache cache : new SettingsCache[] {early, late}) {
      Await.until(() -> "large".equals(on(context, () -> cache.get("size"))));
      assertThat(on(context, () -> cache.get("colour"))).isEqualTo("red 3");
    }
  }

  private static JsonObject change(String key, String value) {
    return new JsonObject().put("key", key).put("value", value);
  }

  private static <T> T on(Context context, Callable<T> call) throws Exception {
    Promise<T> promise = Promise.promise();
    context.runOnContext(
        ignored -> {
          try {
            promise.complete(call.call());
          } catch (Exception e) {
            promise.fail(e);
          }
        });
    return promise.future().await();
  }

  /** A group of one member, which leads as soon as it has started, and keeps nothing of its log. */
  private RaftNode start(StateMachine stateMachine) throws Exception {
    RaftOptions options =
        new RaftOptions()
            .setBootstrap(Bootstrap.AUTO)
            .setNodeId("n1")
            .addMember(new Member("n1", "127.0.0.1", FreePorts.next()))
            .setSnapshots(
                new SnapshotOptions()
                    .setEntries(0)
                    .setIntervalMs(0)
                    .setLogBytes(0)
                    .setRetainEntries(0));
    storage =
        LevelDbStorage.create(
            new LevelDbOptions().setDirectory(directory.resolve("raft").toString()));
    RaftVerticle verticle =
        new RaftVerticle(options, stateMachine, storage, GrpcTransport.create(vertx));
    vertx.deployVerticle(verticle).await();
    Await.until(() -> verticle.node().status().await().getRole() == RaftRole.LEADER);
    return verticle.node();
  }
}
