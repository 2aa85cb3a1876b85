package io.vertxraft.app.scenarios.reads;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.app.AppClient;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.scenarios.reads.Counters.Step;
import io.vertxraft.runtime.node.NodeRuntime;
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

/** Records the writes and reads of {@link Counters} by concurrent callers, and checks them. */
final class ReadHistory implements AutoCloseable {
  private final HistoryRecorder<CounterModel.Input, Long> recorder = new HistoryRecorder<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<CompletableFuture<?>> callers = new ArrayList<>();
  private final AtomicLong acknowledged = new AtomicLong();
  private volatile Future<Void> released = Future.succeededFuture();
  private volatile boolean isOver;

  static boolean succeeds(Future<?> call) {
    return call.map(true).otherwise(false).await();
  }

  /** Returns a new context, as a verticle has one. */
  static Context eventLoop(Vertx vertx) {
    Promise<Context> context = Promise.promise();
    vertx.deployVerticle(own -> Future.succeededFuture(context.tryComplete(own)));
    return context.future().await();
  }

  /** Returns whether the callers should end. */
  boolean isOver() {
    return isOver;
  }

  /** Holds back the writers, and the readers that wait for {@link #released}, while a task runs. */
  void quietly(Runnable task) {
    Promise<Void> release = Promise.promise();
    released = release.future();
    try {
      task.run();
    } finally {
      release.complete();
    }
  }

  Future<Void> released() {
    return released;
  }

  /** Makes {@link #check} wait for a caller, and fail if the caller does. */
  void include(Future<?> caller) {
    callers.add(caller.toCompletionStage().toCompletableFuture());
  }

  /** Like {@link #include}, for a caller that blocks. */
  void run(Runnable caller) {
    callers.add(CompletableFuture.runAsync(caller, threads));
  }

  void keepWriting(AppClient writer) {
    run(
        () -> {
          while (!isOver) {
            write(writer);
            released.await();
          }
        });
  }

  /** Returns whether the write was acknowledged. */
  boolean write(AppClient writer) {
    boolean isAcknowledged =
        succeeds(recorder.record(0, "", new CounterModel.Add(1), () -> writer.apply(new Step())));
    acknowledged.addAndGet(isAcknowledged ? 1 : 0);
    return isAcknowledged;
  }

  void awaitWrites() {
    long target = acknowledged.get() + 50;
    Await.until("further writes", () -> acknowledged.get() >= target);
  }

  /** Records the start of a read. */
  HistoryRecorder<CounterModel.Input, Long>.Call read(int client) {
    return recorder.call(client, "", new CounterModel.Read());
  }

  /** Blocks a member's event loop while a task runs, and then waits for further writes. */
  void pause(RaftApp<?> member, Runnable meanwhile) {
    CompletableFuture<Void> resumed = new CompletableFuture<>();
    ((NodeRuntime) member.node()).scheduler().execute(resumed::join);
    try {
      meanwhile.run();
    } finally {
      resumed.complete(null);
    }
    awaitWrites();
  }

  /**
   * Ends the callers, and asserts that the history is linearizable and consists mostly of reads.
   */
  void check() {
    isOver = true;
    callers.forEach(Await::result);
    CheckResult result =
        new LinearizabilityChecker().add(new CounterModel(), recorder.operations()).check();
    assertThat(result.ok()).as(result::report).isTrue();
    assertThat(result.operations()).isGreaterThan(2 * acknowledged.get());
  }

  @Override
  public void close() {
    isOver = true;
    threads.shutdownNow();
  }
}
