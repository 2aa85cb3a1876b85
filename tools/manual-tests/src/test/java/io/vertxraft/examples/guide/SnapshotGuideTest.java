package io.vertxraft.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Bootstrap;
import io.vertxraft.Codec;
import io.vertxraft.Member;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftVerticle;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.SnapshotOutcome;
import io.vertxraft.SnapshotResult;
import io.vertxraft.StateMachine;
import io.vertxraft.TypedStateMachine;
import io.vertxraft.grpc.GrpcTransport;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What the guide shows of snapshots compiles, and does what the guide says. */
class SnapshotGuideTest {
  private static final int ACCOUNTS = 2_000;

  private final Vertx vertx = Vertx.vertx();
  @TempDir private Path directory;
  private LevelDbStorage storage;
  private String deployment;

  @AfterEach
  void close() throws Exception {
    vertx.close().await();
  }

  @Test
  void aCounterContinuesFromItsSnapshot() throws Exception {
    RaftNode node = start(new Counter());
    assertThat(add(node, 40)).isEqualTo(40);
    node.snapshot().await();
    stop();
    assertThat(add(start(new Counter()), 2)).isEqualTo(42);
  }

  private static long add(RaftNode node, int amount) throws Exception {
    return node.apply(Buffer.buffer().appendInt(amount)).await().getLong(0);
  }

  private static StateMachine typed(TypedStateMachine<Deposit, Long> balances) {
    return StateMachine.typed(Codec.json(Deposit.class), TypedCounter.TOTAL, balances);
  }

  @Test
  void aSmallStateComesBackFromItsSnapshot() throws Exception {
    assertComesBack(() -> typed(new Balances()));
  }

  @Test
  void aStateThatIsSharedWithItsSnapshotComesBackFromIt() throws Exception {
    assertComesBack(() -> typed(new SharedBalances()));
  }

  @Test
  void aDatabaseComesBackByItselfAndAnEmptyOneFromTheSnapshot() throws Exception {
    try (Database first = new Database(directory.resolve("database"));
        Database empty = new Database(directory.resolve("empty"))) {
      assertComesBack(() -> new StoredBalances(vertx, first));
      assertThat(first.replaced()).as("its own data went far enough").isZero();

      RaftNode node = start(new StoredBalances(vertx, empty));
      assertThat(deposit(node, 7, 0)).isEqualTo(7 + 5);
      assertThat(empty.replaced()).isEqualTo(1);
      stop();
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX) // which tells what is open
  void aCheckpointIsClosedOnceItIsSaved() throws Exception {
    try (Database database = new Database(directory.resolve("database"))) {
      RaftNode node = start(new StoredBalances(vertx, database));
      deposit(node, 1, 1);
      node.snapshot().await();
      stop();
    }

    try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
      assertThat(open.map(SnapshotGuideTest::target))
          .noneMatch(file -> file.contains("checkpoint-"));
    }
  }

  private static String target(Path descriptor) {
    try {
      return Files.readSymbolicLink(descriptor).toString();
    } catch (IOException e) {
      return "closed meanwhile";
    }
  }

  /** Deposits, a snapshot, more deposits, and the same again from a new state machine. */
  private void assertComesBack(Supplier<StateMachine> stateMachine) throws Exception {
    RaftNode node = start(stateMachine.get());
    for (int account = 0; account < ACCOUNTS; account++) {
      deposit(node, account, account);
    }
    SnapshotResult result = node.snapshot().await();
    assertThat(result.getOutcome()).isEqualTo(SnapshotOutcome.TAKEN);
    deposit(node, 7, 5);
    stop();

    RaftNode again = start(stateMachine.get());

    assertThat(again.status().await().getSnapshots().getLastIndex())
        .isEqualTo(result.getLastIndex());
    assertThat(deposit(again, 7, 0)).isEqualTo(7 + 5);
    assertThat(deposit(again, ACCOUNTS - 1, 0)).isEqualTo(ACCOUNTS - 1);
    stop();
  }

  private void stop() throws Exception {
    vertx.undeploy(deployment).compose(done -> storage.close()).await();
  }

  private static long deposit(RaftNode node, int account, int amount) throws Exception {
    Buffer command =
        new JsonObject().put("account", "account " + account).put("amount", amount).toBuffer();
    return node.apply(command).await().getLong(0);
  }

  /** A group of one member, which leads as soon as it has started. */
  private RaftNode start(StateMachine stateMachine) throws Exception {
    RaftOptions options =
        new RaftOptions()
            .setBootstrap(Bootstrap.AUTO)
            .setNodeId("n1")
            .addMember(new Member("n1", "127.0.0.1", FreePorts.next()))
            .setSnapshots(new SnapshotOptions().setEntries(0).setIntervalMs(0).setLogBytes(0));
    storage =
        LevelDbStorage.create(
            new LevelDbOptions().setDirectory(directory.resolve("raft").toString()));
    RaftVerticle verticle =
        new RaftVerticle(options, stateMachine, storage, GrpcTransport.create(vertx));
    deployment = vertx.deployVerticle(verticle).await();
    Await.until("a leader", () -> verticle.node().status().await().getRole() == RaftRole.LEADER);
    return verticle.node();
  }
}
