package io.vertxraft.app.scenarios.reads;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertxraft.Consistency;
import io.vertxraft.RaftException;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.scenarios.reads.Counters.Both;
import io.vertxraft.app.scenarios.reads.Counters.Pair;
import io.vertxraft.app.scenarios.reads.Counters.Step;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.runtime.NodeRuntime;
import io.vertxraft.testkit.linearizability.CheckResult;
import io.vertxraft.testkit.linearizability.CounterModel;
import io.vertxraft.testkit.linearizability.HistoryRecorder;
import io.vertxraft.testkit.linearizability.LinearizabilityChecker;
import io.vertxraft.tools.harness.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Reads on real threads during transfers, pauses, partitions and snapshot installs. The simulator
 * cannot check them, because its turns are atomic. Run more rounds with {@code -Dreads.rounds}.
 */
@Tag("integration")
class LocalReadHistoryTest {
  private static final int ROUNDS = Integer.getInteger("reads.rounds", 1);
  private static final long PACE_NANOS = 200_000;

  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(32));
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Counters counters = new Counters();
  private final HistoryRecorder<CounterModel.Input, Long> history = new HistoryRecorder<>();
  private final AtomicLong acknowledged = new AtomicLong();
  private volatile boolean isOver;

  @AfterEach
  void close() {
    isOver = true;
    threads.shutdownNow();
    vertx.close().await();
  }

  @Test
  void readsAreWholeLinearizableAndNeverGoBack() {
    TestCluster cluster = TestCluster.start(vertx, 3, counters.managed());
    AppClient writer = cluster.client();
    List<CompletableFuture<Void>> callers = new ArrayList<>();
    callers.add(CompletableFuture.runAsync(() -> keepWriting(writer), threads));
    for (String id : cluster.nodeIds()) {
      RaftApp<?> app = cluster.member(id);
      int client = callers.size();
      callers.add(CompletableFuture.runAsync(() -> read(client, app, true), threads));
      callers.add(CompletableFuture.runAsync(() -> read(client + 1, app, false), threads));
    }

    for (int round = 0; round < ROUNDS; round++) {
      Await.until("a transfer", () -> succeeds(cluster.leader().node().transferLeadership()));
      awaitWrites();
      cluster.partition(cluster.leader().node().nodeId());
      awaitWrites();
      cluster.heal();
      awaitWrites();
      pause(cluster.leader(), cluster.follower());
      Await.until("a snapshot install", () -> succeeds(cluster.follower().node().repairReplica()));
      awaitWrites();
    }
    isOver = true;
    callers.forEach(CompletableFuture::join);

    CheckResult result =
        new LinearizabilityChecker().add(new CounterModel(), history.operations()).check();
    assertThat(result.ok()).as(result::report).isTrue();
    assertThat(result.operations()).isGreaterThan(2 * acknowledged.get());
  }

  private static boolean succeeds(Future<?> call) {
    return call.map(true).otherwise(false).await();
  }

  private void awaitWrites() {
    long target = acknowledged.get() + 50;
    Await.until("further writes", () -> acknowledged.get() >= target);
  }

  /** Blocks a member's event loop, until the others have begun another term. */
  private void pause(RaftApp<?> member, RaftApp<?> other) {
    long term = other.node().status().await().getTerm();
    CompletableFuture<Void> resumed = new CompletableFuture<>();
    ((NodeRuntime) member.node()).scheduler().execute(resumed::join);
    try {
      Await.until("another term", () -> other.node().status().await().getTerm() > term);
      write(other);
    } finally {
      resumed.complete(null);
    }
    awaitWrites();
  }

  private void keepWriting(AppClient writer) {
    while (!isOver) {
      write(writer);
    }
  }

  private void write(AppClient writer) {
    Future<Long> write =
        history.record(0, "", new CounterModel.Add(1), () -> writer.apply(new Step()));
    acknowledged.addAndGet(succeeds(write) ? 1 : 0);
  }

  /** A strong reader enters the history. The other one may be stale, but never goes back. */
  private void read(int client, RaftApp<?> app, boolean isStrong) {
    Context loop = eventLoop();
    List<Consistency> levels =
        isStrong
            ? List.of(Consistency.LEASE, Consistency.LEASE, Consistency.LINEARIZABLE)
            : List.of(Consistency.LOCAL, Consistency.LOCAL, Consistency.bounded(50));
    long last = 0;
    for (int i = 0; !isOver; i++) {
      LockSupport.parkNanos(PACE_NANOS);
      Consistency level = levels.get(i % levels.size());
      HistoryRecorder<CounterModel.Input, Long>.Call call =
          isStrong ? history.call(client, "", new CounterModel.Read()) : null;
      Pair pair = readOrNull(app, level, i % 2 == 0 ? loop : null);
      if (pair != null) {
        assertThat(pair.first()).isEqualTo(pair.second()).isGreaterThanOrEqualTo(last);
        last = pair.first();
      }
      if (call != null && pair != null) {
        call.returned(last);
      } else if (call != null) {
        call.rejected();
      }
    }
  }

  private Context eventLoop() {
    Promise<Context> context = Promise.promise();
    vertx.deployVerticle(own -> Future.succeededFuture(context.tryComplete(own)));
    return context.future().await();
  }

  /** Reads on an event loop, or else blocks. */
  private static Pair readOrNull(RaftApp<?> app, Consistency level, Context loop) {
    try {
      return loop == null
          ? app.readBlocking(new Both(), level)
          : Future.<Pair>future(
                  reply -> loop.runOnContext(now -> app.read(new Both(), level).onComplete(reply)))
              .await();
    } catch (RaftException.Rejected unavailable) {
      return null;
    }
  }
}
