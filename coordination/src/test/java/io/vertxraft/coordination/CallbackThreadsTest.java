package io.vertxraft.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertxraft.Codec;
import io.vertxraft.tools.harness.Await;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Callers without a Vert.x context, whose callbacks wait for other calls. */
@Tag("integration")
class CallbackThreadsTest {
  private final Vertx vertx = Vertx.vertx();
  private final Coordination coordination =
      Coordination.create(
          vertx,
          new CoordinationOptions()
              .setMode(CoordinationMode.DEVELOPMENT)
              .setClusterName(UUID.randomUUID().toString()));

  @AfterEach
  void close() {
    vertx.close().await();
  }

  /** Waits for a call, which throws on a thread of Vert.x. */
  private long block() {
    return coordination.counter("calls").incrementAndGet().await();
  }

  private static <T> T result(Future<T> future) {
    Await.until("the result", future::isComplete);
    return future.await();
  }

  @Test
  void theCallbacksOfFuturesAndTheActionOfALock() {
    result(coordination.whenReady().map(ready -> block()));
    result(coordination.counter("other").incrementAndGet().map(count -> block()));
    result(coordination.lock("a", 10_000).compose(CoordinationLock::release).map(free -> block()));
    Future<Long> locked =
        coordination
            .withLock("a", 10_000, lock -> vertx.timer(1).map(block()))
            .map(count -> block());

    assertThat(result(locked)).isEqualTo(5);
  }

  @Test
  void theHandlersOfAWatchAndAStateListener() {
    CoordinationMap<String, String> map = coordination.map("m", Codec.string(), Codec.string());
    List<String> keys = IntStream.range(10, 60).mapToObj(i -> "k" + i).toList();
    keys.forEach(key -> result(map.put(key, "v")));
    List<String> seen = new CopyOnWriteArrayList<>();
    Promise<Long> listened = Promise.promise();

    map.watch().handler(entry -> seen.add(block() > 0 ? entry.key() : null));
    coordination.addStateListener(state -> listened.tryComplete(block()));

    Await.until("all entries", () -> seen.size() == keys.size());
    assertThat(seen).isEqualTo(keys);
    assertThat(result(listened.future())).isPositive();
  }

  @Test
  void aRevocationWaitsForATimerThatTheElectedHandlerHasStarted() {
    Promise<Void> ticking = Promise.promise();
    Semaphore mayEnd = new Semaphore(0);
    List<String> steps = new CopyOnWriteArrayList<>();
    Election election =
        coordination
            .election("e")
            .onElected(
                term ->
                    vertx.setTimer(
                        1,
                        timer -> {
                          ticking.complete();
                          mayEnd.acquireUninterruptibly();
                          steps.add("tick on an event loop: " + Context.isOnEventLoopThread());
                        }))
            .onRevoked(() -> steps.add("revoked"));
    result(election.campaign());
    result(ticking.future());

    Future<Void> resigned = election.resign();
    block();
    block();
    mayEnd.release();

    result(resigned);
    assertThat(steps).containsExactly("tick on an event loop: false", "revoked");
  }

  @Test
  void theBlockingTasksOfAJobAndAnElectionMayWait() {
    Promise<Long> ofJob = Promise.promise();
    Promise<Long> ofElection = Promise.promise();
    ScheduledJob job = coordination.job("j").cron("0 0 1 1 *", "UTC");

    result(job.run(run -> blockInTwoTasks().andThen(ofJob)));
    result(job.runNow());
    assertThat(result(ofJob.future())).isEqualTo(2);

    result(
        coordination
            .election("e")
            .onElected(term -> blockInTwoTasks().onComplete(ofElection))
            .campaign());
    assertThat(result(ofElection.future())).isEqualTo(4);
  }

  private Future<Long> blockInTwoTasks() {
    return vertx
        .executeBlocking(this::block, true)
        .compose(first -> vertx.executeBlocking(this::block, false));
  }

  @Test
  void theBlockingTasksOfAJobOccupyTheWorkerPool() {
    Semaphore mayEnd = new Semaphore(0);
    ScheduledJob job = coordination.job("j").cron("0 0 1 1 *", "UTC");
    Callable<Boolean> task = () -> mayEnd.tryAcquire(1, TimeUnit.MINUTES);
    ThreadPoolExecutor pool = (ThreadPoolExecutor) ((VertxInternal) vertx).workerPool().executor();
    int size = pool.getMaximumPoolSize();

    result(
        job.run(
            run ->
                Future.all(
                    Stream.generate(() -> vertx.executeBlocking(task, false))
                        .limit(size + 5)
                        .toList())));
    result(job.runNow());

    try {
      Await.until(
          "a full pool", () -> mayEnd.getQueueLength() == size && pool.getQueue().size() >= 5);
    } finally {
      mayEnd.release(size + 5);
    }
  }

  @Test
  void aJobWhichCanStillCancelItselfAndAnElectionHandler() {
    Promise<Long> elected = Promise.promise();
    Promise<Void> cancelled = Promise.promise();
    ScheduledJob job = coordination.job("j").cron("0 0 1 1 *", "UTC");

    result(coordination.election("e").onElected(term -> elected.tryComplete(block())).campaign());
    result(
        job.run(
            run ->
                vertx
                    .timer(block())
                    .map(t -> block())
                    .compose(n -> job.cancel())
                    .andThen(cancelled)));
    result(job.runNow());

    assertThat(result(elected.future())).isPositive();
    result(cancelled.future());
  }
}
