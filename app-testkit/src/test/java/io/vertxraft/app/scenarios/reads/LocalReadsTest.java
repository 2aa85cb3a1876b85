package io.vertxraft.app.scenarios.reads;

import static io.vertxraft.Consistency.LEASE;
import static io.vertxraft.Consistency.LINEARIZABLE;
import static io.vertxraft.Consistency.LOCAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertxraft.ApplyOptions;
import io.vertxraft.Bootstrap;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.Consistency;
import io.vertxraft.GroupOptions;
import io.vertxraft.Member;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftOptions;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.AppGroups;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.scenarios.reads.Counters.Both;
import io.vertxraft.app.scenarios.reads.Counters.Fails;
import io.vertxraft.app.scenarios.reads.Counters.Fill;
import io.vertxraft.app.scenarios.reads.Counters.Pair;
import io.vertxraft.app.scenarios.reads.Counters.Shared;
import io.vertxraft.app.scenarios.reads.Counters.Step;
import io.vertxraft.app.scenarios.reads.Counters.Where;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.testkit.MemoryStorage;
import io.vertxraft.tools.harness.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Queries on their callers' threads. A blocked thread holds a member at one point of its work. */
@Tag("integration")
class LocalReadsTest {
  private static final Consumer<RaftAppOptions> LONG_LEASE =
      options -> options.getRaft().setElectionTimeoutMs(2_000);

  /** No two members share an event loop. */
  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(32));

  private final Counters counters = new Counters();
  private final CompletableFuture<Void> reached = new CompletableFuture<>();
  private final CompletableFuture<Void> released = new CompletableFuture<>();

  @AfterEach
  void close() {
    released.complete(null);
    vertx.close().await();
  }

  private TestCluster start(int size, RaftModel<?> model, Consumer<RaftAppOptions> options) {
    return TestCluster.of(size, model).configure(options).start(vertx);
  }

  private RaftApp<?> single() {
    return start(1, counters.transactional(), options -> {}).leader();
  }

  private Context context(ThreadingModel threading) {
    Promise<Context> context = Promise.promise();
    vertx.deployVerticle(
        own -> Future.succeededFuture(context.tryComplete(own)),
        new DeploymentOptions().setThreadingModel(threading));
    return context.future().await();
  }

  private <T> T on(ThreadingModel threading, Supplier<Future<T>> call) {
    Promise<T> result = Promise.promise();
    context(threading)
        .runOnContext(now -> Future.succeededFuture().compose(it -> call.get()).onComplete(result));
    return result.future().await();
  }

  private static String here() {
    return Thread.currentThread().getName();
  }

  private void block() {
    reached.complete(null);
    released.join();
  }

  /** Makes one member block in the middle of each write. */
  private void blockWritesOf(RaftApp<?> member) {
    String applies = member.read(new Where(0), LOCAL).await();
    counters.withinStep =
        () -> {
          if (here().equals(applies)) {
            block();
          }
        };
  }

  @Test
  void aShortQueryRunsOnItsCallersThreadOnEveryMember() {
    TestCluster cluster = start(3, counters.transactional(), options -> {});
    cluster.client().apply(new Fill()).await();

    for (RaftApp<?> app : List.of(cluster.leader(), cluster.follower())) {
      for (Consistency level : List.of(LINEARIZABLE, LEASE, Consistency.bounded(1_000), LOCAL)) {
        Await.until(
            level + " on this thread", () -> app.readBlocking(new Where(1), level).equals(here()));
        assertThat(
                on(
                    ThreadingModel.EVENT_LOOP,
                    () -> app.read(new Where(1), level).map(here()::equals)))
            .isTrue();
      }
    }
    assertThat(cluster.leader().readBlocking(new Where(Counters.FILLED))).contains("queries");
    assertThat(cluster.client().readBlocking(new Where(1))).isNotEqualTo(here());
  }

  @Test
  void withoutTheDeclarationQueriesStayOnOneThread() {
    RaftModel<?> undeclared = counters.model(RaftModel.transactional(Counters.State.class));
    RaftApp<?> app = start(1, undeclared, options -> {}).leader();

    assertThat(app.readBlocking(new Where(1), LOCAL)).isEqualTo(app.read(new Where(1)).await());
    assertThatThrownBy(() -> RaftModel.of(ArrayList::new).threadSafeQueries())
        .hasMessageContaining("needs rows");
  }

  @Test
  void theBlockingFormWorksOnAWorkerAndRefusesAnEventLoop() {
    RaftApp<?> app = single();
    app.apply(new Fill()).await();

    for (int rows : List.of(1, Counters.FILLED)) {
      assertThat(
              on(
                  ThreadingModel.WORKER,
                  () -> Future.succeededFuture(app.readBlocking(new Where(rows)).equals(here()))))
          .isEqualTo(rows == 1);
    }
    assertThatThrownBy(
            () ->
                on(
                    ThreadingModel.EVENT_LOOP,
                    () -> Future.succeededFuture(app.readBlocking(new Both(), LOCAL))))
        .hasMessageContaining("would block an event loop");
  }

  @Test
  void aReadThatWaitsLeavesTheClassLoaderOfItsThread() {
    RaftApp<?> app = single();
    ClassLoader own = new ClassLoader(getClass().getClassLoader()) {};
    Callable<ClassLoader> task =
        () -> {
          Thread.currentThread().setContextClassLoader(own);
          app.readBlocking(new Both());
          return Thread.currentThread().getContextClassLoader();
        };

    assertThat(context(ThreadingModel.WORKER).executeBlocking(task).await()).isSameAs(own);
  }

  @Test
  void largeRepliesArriveWhileTheirReadersFillTheWorkerPool() {
    RaftModel<?> undeclared = counters.model(RaftModel.transactional(Counters.State.class));
    RaftApp<?> app = start(1, undeclared, options -> {}).leader();
    Shared large = new Shared(List.of("x".repeat(200_000)));
    CountDownLatch busy = new CountDownLatch(VertxOptions.DEFAULT_WORKER_POOL_SIZE);
    Callable<Integer> reader =
        () -> {
          busy.countDown();
          busy.await();
          return app.readBlocking(large).size();
        };

    List<Future<Integer>> reads =
        Stream.generate(() -> vertx.executeBlocking(reader, false))
            .limit(VertxOptions.DEFAULT_WORKER_POOL_SIZE)
            .toList();

    Await.until("all replies", () -> reads.stream().allMatch(Future::isComplete));
    assertThat(reads).extracting(Future::result).containsOnly(2);
  }

  @Test
  void refusalsAndFailuresArriveAndNothingMutableIsShared() {
    RaftApp<?> app = single();
    List<String> given = new ArrayList<>();

    app.readBlocking(new Shared(given)).clear();

    assertThat(given).isEmpty();
    assertThat(counters.shared).containsExactly("a");
    assertThatThrownBy(() -> app.readBlocking(new Fails(true)))
        .isInstanceOf(CommandRefusedException.class);
    assertThatThrownBy(() -> app.readBlocking(new Fails(false)))
        .hasMessageContaining("the handler of query 'fails' threw");
  }

  @Test
  void aQueryIsWhatItWasAtTheCall() {
    RaftApp<?> app = single();
    app.readBlocking(new Both());
    List<String> reused = new ArrayList<>(List.of("first"));

    List<String> reply =
        on(
            ThreadingModel.EVENT_LOOP,
            () -> {
              Future<List<String>> read = app.read(new Shared(reused));
              reused.clear();
              return read;
            });

    assertThat(reply).containsExactly("first", "b");
  }

  @Test
  void aReadSeesNoPartOfAWrite() {
    RaftApp<?> app = start(1, counters.managed(), LONG_LEASE).leader();
    app.apply(new Step()).await();
    blockWritesOf(app);

    app.apply(new Step());
    reached.join();

    assertThat(app.readBlocking(new Both(), LOCAL)).isEqualTo(new Pair(1, 1));
  }

  @Test
  void aLeaseReadWaitsForAWriteThatAFollowerHasShown() throws Exception {
    TestCluster cluster = start(3, counters.managed(), LONG_LEASE);
    RaftApp<?> leader = cluster.leader();
    RaftApp<?> follower = cluster.follower();
    awaitLease(leader);
    blockWritesOf(leader);

    leader.apply(new Step());
    reached.join();
    Await.until(
        "the follower's write", () -> follower.readBlocking(new Both(), LOCAL).first() == 1);
    FutureTask<Pair> read = new FutureTask<>(() -> leader.readBlocking(new Both(), LEASE));
    Thread reader = new Thread(read);
    reader.start();
    Await.until("the read", () -> read.isDone() || reader.getState() == Thread.State.WAITING);
    released.complete(null);

    assertThat(read.get()).isEqualTo(new Pair(1, 1));
  }

  @Test
  void theLeaseOfALeaderWhoseEventLoopIsBlockedExpires() throws Exception {
    TestCluster cluster = start(3, counters.transactional(), options -> {});
    RaftApp<?> former = cluster.leader();
    RaftApp<?> other = cluster.follower();
    ApplyOptions brief = new ApplyOptions().setTimeoutMs(500);
    awaitLease(former);
    ((NodeRuntime) former.node()).scheduler().execute(this::block);
    reached.join();

    Await.until(
        "a write of the next leader",
        () -> other.apply(new Step(), brief).otherwise(0L).await() > 0);
    FutureTask<Pair> read = new FutureTask<>(() -> former.readBlocking(new Both(), LEASE));
    Thread reader = new Thread(read);
    reader.start();
    Await.until("the read", () -> read.isDone() || reader.getState() == Thread.State.WAITING);
    released.complete(null);

    assertThat(read.get().first()).isPositive();
  }

  private static void awaitLease(RaftApp<?> leader) {
    leader.readBlocking(new Both(), LEASE);
    Await.until("a lease", () -> leader.node().leaderLease().valid());
  }

  @Test
  void aTransferEndsTheLeaseAndAFallbackKeepsTheDeadline() {
    TestCluster cluster =
        start(
            3,
            counters.transactional(),
            LONG_LEASE.andThen(
                options -> {
                  options.getRaft().setReadTimeoutMs(300);
                  options.getClient().setApplyTimeoutMs(200);
                }));
    RaftApp<?> former = cluster.leader();
    awaitLease(former);

    former.node().transferLeadership().await();
    cluster.partition(former.node().nodeId());
    cluster.leader().apply(new Step(), new ApplyOptions().setTimeoutMs(30_000)).await();

    // The wait for an index uses up the call's time, so the client makes no further attempt.
    assertThatThrownBy(() -> former.readBlocking(new Both(), LEASE))
        .isInstanceOf(Rejected.class)
        .hasMessageContaining("readTimeoutMs");
    assertThatThrownBy(() -> former.readBlocking(new Both(), Consistency.bounded(1)))
        .isInstanceOf(Rejected.class);
  }

  /** Reads again in each callback, until a condition holds. */
  private static void chain(AppClient app, BooleanSupplier isOver, Promise<Void> end) {
    app.read(new Both(), LOCAL)
        .onComplete(
            pair -> {
              if (isOver.getAsBoolean()) {
                end.complete();
              } else {
                chain(app, isOver, end);
              }
            },
            end::fail);
  }

  @Test
  void aCallbackThatReadsAgainDoesNotRecurse() {
    RaftApp<?> app = single();
    app.readBlocking(new Both());

    for (ThreadingModel threading : List.of(ThreadingModel.EVENT_LOOP, ThreadingModel.WORKER)) {
      List<Integer> depths = new ArrayList<>();
      BooleanSupplier isOver =
          () -> depths.add(new Throwable().getStackTrace().length) && depths.size() == 50;
      on(threading, () -> Future.<Void>future(end -> chain(app, isOver, end)));

      assertThat(depths).allMatch(depth -> depth < 100);
    }
  }

  @Test
  void aLoopOfReadsLetsItsEventLoopRunTimers() {
    RaftApp<?> app = single();
    app.readBlocking(new Both());
    AtomicBoolean hasFired = new AtomicBoolean();
    AtomicInteger readsAfterDue = new AtomicInteger();

    on(
        ThreadingModel.EVENT_LOOP,
        () -> {
          vertx.setTimer(1, id -> hasFired.set(true));
          long dueNanos = System.nanoTime() + 1_000_000;
          BooleanSupplier isOver =
              () -> {
                readsAfterDue.addAndGet(System.nanoTime() - dueNanos > 0 ? 1 : 0);
                return hasFired.get();
              };
          return Future.<Void>future(end -> chain(app, isOver, end));
        });

    assertThat(readsAfterDue).hasValueLessThan(100);
  }

  @Test
  void aSlowHandlerIsReported() {
    RaftApp<?> app = single();
    counters.withinBoth = this::block;

    new Thread(() -> app.readBlocking(new Both())).start();

    Await.until(
        "the alarm",
        () ->
            app.node().status().await().getAlarms().stream()
                .anyMatch(alarm -> alarm.getCode().equals(RaftAlarm.STATE_MACHINE_SLOW)));
  }

  @Test
  void aHostReadsItsOwnReplicasAndCountsEachRead() {
    RaftModel<?> model = counters.transactional();
    RaftHostOptions options =
        new RaftHostOptions()
            .setGroupDefaults(new RaftOptions().setBootstrap(Bootstrap.AUTO))
            .setNodeId("n1")
            .addNode(new Member("n1", "127.0.0.1", 1));
    RaftHost host =
        RaftHost.create(
            vertx,
            options,
            new MemoryStorage(),
            new LocalNetwork().transport(),
            AppGroups.stateMachines(vertx, model));
    host.start()
        .compose(started -> host.createGroup("a", new GroupOptions().setReplicas("n1")))
        .await();
    AppGroups groups = AppGroups.of(vertx, model, host);
    AppClient group = groups.group("a");
    group.apply(new Fill()).await();
    long before = host.status().await().traffic().reads();

    assertThat(group.readBlocking(new Where(1))).isEqualTo(here());
    assertThat(group.readBlocking(new Where(1), LOCAL)).isEqualTo(here());
    assertThat(group.readBlocking(new Where(Counters.FILLED))).isNotEqualTo(here());

    assertThat(host.status().await().traffic().reads() - before).isEqualTo(3);
    assertThatThrownBy(() -> groups.group("b").readBlocking(new Both()))
        .isInstanceOf(Rejected.class);
    groups.close().await();
    assertThatThrownBy(() -> group.readBlocking(new Both(), LOCAL)).hasMessageContaining("closed");
  }
}
