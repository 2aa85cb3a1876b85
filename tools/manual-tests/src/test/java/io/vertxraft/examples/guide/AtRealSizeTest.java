package io.vertxraft.examples.guide;

import static io.vertxraft.examples.guide.RealGroup.await;
import static io.vertxraft.examples.guide.TypedCounter.AMOUNT;
import static io.vertxraft.examples.guide.TypedCounter.TOTAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Codec;
import io.vertxraft.Command;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftVerticle;
import io.vertxraft.StateMachine;
import io.vertxraft.TypedStateMachine;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.Transport;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The state machines of the guide at the size of real ones: 50,000 commands or more, half of them
 * of 2 KiB, from one client. Meanwhile the client and others who follow stop reading for a while or
 * for ever, the leader dies and comes back by a snapshot, and all members are restarted. Every
 * reply must be the one that a single machine would have given that applies each command once.
 */
@Tag("long")
class AtRealSizeTest {
  private static final int COMMANDS = RealGroup.COMMANDS;
  private static final int STOCK = 3 * COMMANDS / 5;

  private final Vertx vertx = Vertx.vertx();
  private ThreadingModel threading = ThreadingModel.EVENT_LOOP;
  @TempDir private Path directory;

  @AfterEach
  void close() throws Exception {
    vertx.close().await();
  }

  /**
   * Plays the story.
   *
   * @return the state machines of all members, which nobody else uses any more
   */
  private List<StateMachine> play(
      Function<String, StateMachine> application, IntFunction<Buffer> command, Load.Replies replies)
      throws Exception {
    return play(application, command, replies, client -> {});
  }

  /** What else is asked of the group in the end. */
  @FunctionalInterface
  private interface Ending {
    void play(RaftClient client) throws Exception;
  }

  private List<StateMachine> play(
      Function<String, StateMachine> application,
      IntFunction<Buffer> command,
      Load.Replies replies,
      Ending ending)
      throws Exception {
    try (RealGroup group = new RealGroup(vertx, directory, application, this::verticle)) {
      group.startAll();
      RaftClient client = client();
      final String leader = group.leader();
      String other = leader.equals("n1") ? "n2" : "n1";
      Follower slow = new Follower(vertx, group.node(other));
      Follower leaving = new Follower(vertx, group.node(other));
      Load load = new Load(vertx, COMMANDS, command, replies);
      Future<Void> third = load.reaches(COMMANDS / 3);
      Future<Void> twoThirds = load.reaches(2 * COMMANDS / 3);
      Future<Void> all = load.start(client);
      await(Future.all(slow.start(false), leaving.start(true)));

      await(third);
      group.kill(leader);
      String next = group.leader();
      long seen = group.applied(next);
      await(twoThirds);
      group.awaitCut(next, seen);
      group.start(leader);
      await(all);

      Future<Void> caughtUp = slow.goOn(group.applied(other));
      replies.take(COMMANDS + 1, reply(client, command.apply(COMMANDS + 1)));
      await(caughtUp);
      assertThat(leaving.read()).isLessThan(slow.read());
      group.awaitApplied(leader, group.applied(other));
      assertThat(group.loads(leader)).as("snapshots that brought it back").isPositive();

      group.stopAll();
      group.startAll();
      replies.take(COMMANDS + 2, reply(client, command.apply(COMMANDS + 2)));
      ending.play(client);
      for (String id : RealGroup.IDS) {
        group.awaitApplied(id, group.applied(group.leader()));
      }
      return group.stopAll();
    }
  }

  private RaftVerticle verticle(
      RaftOptions options, StateMachine application, RaftStorage storage, Transport transport) {
    return new RaftVerticle(
        options.setStateMachineThreading(threading), application, storage, transport);
  }

  private RaftClient client() {
    return RaftClient.overEventBus(vertx);
  }

  /** Also of a command that is refused. */
  private static Buffer reply(RaftClient client, Buffer command) throws Exception {
    return await(client.applyAll(List.of(command))).get(0);
  }

  private static Buffer apply(StateMachine stateMachine, Buffer command) throws Exception {
    return await(stateMachine.apply(List.of(Command.of(1_000_000, command)))).get(0);
  }

  /** Half of the commands are larger than what the state machine looks at. */
  private static Buffer one(int number) {
    Buffer one = Buffer.buffer().appendInt(1);
    return number % 2 == 0 ? one.appendBytes(new byte[2_048]) : one;
  }

  private static void assertCounted(int number, Buffer total) {
    assertThat(total.getLong(0)).isEqualTo(number);
  }

  @Test
  void aCounterCounts() throws Exception {
    for (StateMachine counter :
        play(id -> new Counter(), AtRealSizeTest::one, AtRealSizeTest::assertCounted)) {
      assertCounted(COMMANDS + 3, apply(counter, one(1)));
    }
  }

  private static void assertSold(int number, Buffer reply) {
    if (number <= STOCK) {
      assertThat(reply.getLong(0)).isEqualTo(STOCK - number);
    } else {
      assertThat(CommandRefusedException.in(reply)).hasMessage("0 are left");
    }
  }

  @Test
  void nothingIsSoldThatIsNotThere() throws Exception {
    for (StateMachine stock :
        play(
            id -> StateMachine.typed(AMOUNT, TOTAL, new Stock(STOCK)),
            AtRealSizeTest::one,
            AtRealSizeTest::assertSold)) {
      assertSold(COMMANDS + 3, apply(stock, one(1)));
    }
  }

  private static final int ACCOUNTS = 5_000;

  private static Buffer deposit(int number) {
    return new JsonObject()
        .put("account", "account " + number % ACCOUNTS)
        .put("amount", 1)
        .put("memo", number % 2 == 0 ? "m".repeat(2_048) : "")
        .toBuffer();
  }

  private static void assertDeposited(int number, Buffer balance) {
    assertThat(balance.getLong(0)).isEqualTo((number - 1) / ACCOUNTS + 1);
  }

  private void playBalances(Function<String, StateMachine> application) throws Exception {
    for (StateMachine balances :
        play(application, AtRealSizeTest::deposit, AtRealSizeTest::assertDeposited)) {
      for (int account = 3; account < 100; account++) {
        assertDeposited(COMMANDS + account, apply(balances, deposit(COMMANDS + account)));
      }
    }
  }

  private static StateMachine typed(TypedStateMachine<Deposit, Long> balances) {
    return StateMachine.typed(Codec.json(Deposit.class), TOTAL, balances);
  }

  @Test
  void balancesAddUp() throws Exception {
    playBalances(id -> typed(new Balances()));
  }

  @Test
  void balancesThatAreSharedWithTheirSnapshotsAddUp() throws Exception {
    playBalances(id -> typed(new SharedBalances()));
  }

  @Test
  void balancesInDatabasesAddUp() throws Exception {
    threading = ThreadingModel.WORKER; // a database may block
    Map<String, Database> databases = new HashMap<>();
    try {
      playBalances(
          id -> {
            Database before = databases.remove(id);
            if (before != null) {
              before.close();
            }
            databases.put(id, new Database(directory.resolve(id).resolve("database")));
            return new StoredBalances(vertx, databases.get(id));
          });
    } finally {
      databases.values().forEach(Database::close);
    }
  }

  /** The first thousand locks are kept; of all others each is freed by the next command. */
  private static Buffer lock(int number) {
    String name = (number - 1) / 2 + ((number - 1) / 2 % 2 == 0 ? "n".repeat(2_048) : "");
    return number <= 1_000
        ? Buffer.buffer("lock kept " + number)
        : Buffer.buffer((number % 2 == 1 ? "lock " : "unlock ") + name);
  }

  @Test
  void locksAreHeldUntilTheirSessionEnds() throws Exception {
    long[] tokens = new long[COMMANDS + 3];
    play(
        id -> new Locks(),
        AtRealSizeTest::lock,
        (number, token) -> {
          tokens[number] = token.getLong(0);
          if (number > 1_000 && number % 2 == 0) {
            assertThat(tokens[number]).isEqualTo(tokens[number - 1]);
          } else {
            assertThat(tokens[number]).isGreaterThan(tokens[Math.max(0, number - 2)]);
          }
        },
        holder -> {
          RaftClient other = client();
          assertThat(await(other.apply(lock(1))).getLong(0)).as("held by the first").isZero();
          await(holder.close());
          for (int number = 1; number <= 1_000; number++) {
            assertThat(await(other.apply(lock(number))).getLong(0))
                .isGreaterThan(tokens[COMMANDS + 1]);
          }
          await(other.close());
        });
  }
}
