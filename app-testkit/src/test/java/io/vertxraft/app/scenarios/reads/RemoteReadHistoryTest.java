package io.vertxraft.app.scenarios.reads;

import static io.vertxraft.Consistency.LEASE;
import static io.vertxraft.Consistency.LINEARIZABLE;
import static io.vertxraft.app.scenarios.reads.ProxiedMembers.IDS;
import static io.vertxraft.app.scenarios.reads.ProxiedMembers.others;
import static io.vertxraft.app.scenarios.reads.ReadHistory.succeeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Consistency;
import io.vertxraft.RaftException;
import io.vertxraft.RaftStatus;
import io.vertxraft.SessionOptions;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.scenarios.reads.Counters.Both;
import io.vertxraft.app.scenarios.reads.Counters.Fill;
import io.vertxraft.app.scenarios.reads.Counters.Pair;
import io.vertxraft.app.scenarios.reads.Counters.State;
import io.vertxraft.grpc.GrpcClientChannelOptions;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Like {@link LocalReadHistoryTest}, for remote clients on real sockets. Between the faults, one
 * reader runs alone, so that both sides poll. Run more rounds with {@code -Dreads.rounds}.
 */
@Tag("long")
class RemoteReadHistoryTest {
  private static final List<Consistency> LEVELS = List.of(LEASE, LINEARIZABLE);

  /** Rare enough that the short queries of the same kind return to the socket's thread. */
  private static final int READS_PER_SCAN = 1_000;

  /** A kind of query that is always short. It names its consistency for the {@link Answer}. */
  record Point(String level) implements Query<Pair> {}

  /** Reads so many rows between the two counters. */
  record Across(int rows) implements Query<Pair> {}

  private record Answer(Thread thread, Query<Pair> query) {}

  private final Set<Answer> answers = ConcurrentHashMap.newKeySet();
  private final RaftModel<State> model =
      new Counters()
          .transactional()
          .query("point", Point.class, (state, query) -> answer(state, query, 0))
          .query("across", Across.class, (state, query) -> answer(state, query, query.rows()));
  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(16));
  private final ProxiedMembers members = new ProxiedMembers();
  private final ReadHistory history = new ReadHistory();

  /** Clients that know a single member, and therefore keep calling a deposed leader. */
  private final Map<String, AppClient> pinned = new HashMap<>();

  private int readers;

  static IntStream rounds() {
    return IntStream.range(0, Integer.getInteger("reads.rounds", 1));
  }

  @AfterEach
  void close() {
    history.close();
    vertx.close().await();
    members.close();
  }

  private Pair answer(State state, Query<Pair> query, int rows) {
    long first = state.rows().getOrDefault(0, 0L);
    long zero = state.rows().atLeast(2).values().limit(rows).reduce(0L, Long::sum);
    Pair pair = new Pair(first + zero, state.rows().getOrDefault(1, 0L));
    answers.add(new Answer(Thread.currentThread(), query));
    return pair;
  }

  @ParameterizedTest
  @MethodSource("rounds")
  void readsAreWholeAndLinearizable(int round, @TempDir Path directory) throws IOException {
    members.start(model, directory);
    for (String id : IDS) {
      pinned.put(id, connect(List.of(id)));
    }
    pinned.get(members.leader()).apply(new Fill()).await();
    for (String id : IDS) {
      history.keepWriting(pinned.get(id));
      keepReading(() -> connect(List.of(id)), 1, history::released);
    }
    Supplier<AppClient> following = () -> connect(IDS);
    keepReading(following, 4, history::released);
    keepReading(following, 1, Future::succeededFuture);

    IDS.forEach(this::lead);
    pauseLeader(false);
    pauseLeader(true);
    partitionLeader();
    lead(installSnapshot());

    history.check();
  }

  /** Transfers the leadership to a member, and waits until that has served reads. */
  private void lead(String id) {
    if (members.leader().equals(id)) {
      Await.until("a transfer from " + id, () -> leads(others(id).get(0)));
    }
    awaitDirectReads(id);
    Across scan = new Across(Counters.FILLED);
    List<Thread> socketThreads = IDS.stream().map(members::socketThread).toList();
    for (Consistency level : LEVELS) {
      answers.clear();
      Await.result(read(0, pinned.get(id), level, scan).toCompletionStage());
      assertThat(answers)
          .as("a scan on the state machine's thread")
          .anyMatch(it -> it.query().equals(scan) && !socketThreads.contains(it.thread()));
    }
    history.awaitWrites();
  }

  /** Returns whether a member leads, after one attempt at a transfer if it does not. */
  private boolean leads(String id) {
    String leader = members.leader();
    return leader.equals(id) || succeeds(members.member(leader).node().transferLeadership(id));
  }

  /**
   * Waits until a member leads, and answers on its socket's thread. Only one reader runs meanwhile,
   * because the others would preempt the handlers, which then count as slow.
   */
  private void awaitDirectReads(String id) {
    Thread thread = members.socketThread(id);
    List<Answer> direct =
        LEVELS.stream().map(level -> new Answer(thread, new Point(level.toString()))).toList();
    answers.clear();
    history.quietly(
        () -> Await.until("direct reads on " + id, () -> leads(id) && answers.containsAll(direct)));
  }

  /** Returns the leader, at a time when a fault in its direct reads would show. */
  private RaftStatus leaderThatReadsDirectly() {
    awaitDirectReads(members.leader());
    return members.leaderAmong(IDS);
  }

  /**
   * Pauses the leader while reads arrive in its sockets.
   *
   * @param isIsolated whether the news of the next term stays away, so that only its clock can warn
   *     it
   */
  private void pauseLeader(boolean isIsolated) {
    RaftStatus leader = leaderThatReadsDirectly();
    if (isIsolated) {
      members.isolate(leader.getNodeId());
    }
    history.pause(members.member(leader.getNodeId()), () -> readOnceDeposed(leader));
    if (isIsolated) {
      members.heal();
    }
  }

  private void partitionLeader() {
    RaftStatus leader = leaderThatReadsDirectly();
    String id = leader.getNodeId();
    members.isolate(id);
    readOnceDeposed(leader);
    Pair stale = pinned.get(id).read(new Both(), Consistency.LOCAL).await();
    Pair latest = pinned.get(others(id).get(0)).read(new Both()).await();
    assertThat(stale.first()).as("the count on the old leader").isLessThan(latest.first());
    members.heal();
    history.awaitWrites();
  }

  /** Waits for a write in a later term, and then sends reads to the old leader, which lacks it. */
  private void readOnceDeposed(RaftStatus old) {
    Await.until(
        "a write by the next leader",
        () -> {
          RaftStatus next = members.leaderAmong(others(old.getNodeId()));
          return next.getTerm() > old.getTerm() && history.write(members.member(next.getNodeId()));
        });
    for (Consistency level : LEVELS) {
      history.include(
          read(++readers, pinned.get(old.getNodeId()), level, new Point(level.toString())));
    }
    history.awaitWrites();
  }

  /** Compacts the logs beyond the end of a follower's, and returns that follower. */
  private String installSnapshot() {
    String behind = others(members.leader()).get(0);
    long installs = members.status(behind).getSnapshots().getInstalled();
    members.isolate(behind);
    for (String id : others(behind)) {
      Await.until(
          "a compaction on " + id,
          () ->
              succeeds(members.member(id).node().snapshot())
                  && members.status(id).getFirstIndex()
                      > members.status(behind).getLastIndex() + 1);
    }
    members.heal();
    Await.until(
        "a snapshot install",
        () -> members.status(behind).getSnapshots().getInstalled() > installs);
    return behind;
  }

  private AppClient connect(List<String> ids) {
    JsonObject channel = JsonObject.of("members", members.addresses(ids), "discoverMembers", false);
    return RaftApp.connect(
        vertx, model, new GrpcClientChannelOptions(channel), new SessionOptions());
  }

  /**
   * Starts a client on a context of its own, with so many reads in flight.
   *
   * @param turn completes when a reader may make its next call
   */
  private void keepReading(Supplier<AppClient> connect, int inFlight, Supplier<Future<Void>> turn) {
    Context context = ReadHistory.eventLoop(vertx);
    AppClient client =
        Future.<AppClient>future(made -> context.runOnContext(now -> made.complete(connect.get())))
            .await();
    for (int i = 0; i < inFlight; i++) {
      Reader reader = new Reader(client, context, turn);
      history.include(reader.ended.future());
      reader.schedule();
    }
  }

  private final class Reader {
    private final int id = ++readers;
    private final Promise<Void> ended = Promise.promise();
    private final AppClient client;
    private final Context context;
    private final Supplier<Future<Void>> turn;
    private int count;

    Reader(AppClient client, Context context, Supplier<Future<Void>> turn) {
      this.client = client;
      this.context = context;
      this.turn = turn;
    }

    void schedule() {
      if (history.isOver()) {
        ended.complete();
      } else {
        turn.get().onComplete(due -> context.runOnContext(now -> next()));
      }
    }

    private void next() {
      Consistency level = ++count % 3 == 0 ? LINEARIZABLE : LEASE;
      int rows = count % READS_PER_SCAN == 0 ? Counters.FILLED : 0;
      read(id, client, level, count % 4 == 0 ? new Across(rows) : new Point(level.toString()))
          .onComplete(done -> schedule(), ended::fail);
    }
  }

  /** Fails if the read is torn, or fails for another reason than an unavailable member. */
  private Future<?> read(int reader, AppClient client, Consistency level, Query<Pair> query) {
    var call = history.read(reader);
    return client
        .read(query, level)
        .transform(
            done -> {
              if (done.succeeded()) {
                call.returned(done.result().first());
                assertThat(done.result().second()).isEqualTo(done.result().first());
              } else {
                call.rejected();
                assertThat(done.cause()).isInstanceOf(RaftException.Rejected.class);
              }
              return Future.succeededFuture();
            });
  }
}
