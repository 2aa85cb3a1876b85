package io.vertxraft.app.impl.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.RaftOptions;
import io.vertxraft.app.impl.model.Worker;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WorkerThreadsTest {
  private final Vertx vertx = Vertx.vertx();
  private final Worker worker =
      WorkerThreads.open(vertx, "", 1, new RaftOptions().setReadsInFlightMax(2)).newWorker();
  private final Semaphore started = new Semaphore(0);
  private final Semaphore mayEnd = new Semaphore(0);

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private boolean scan() throws InterruptedException {
    started.release();
    mayEnd.acquire();
    return true;
  }

  @Test
  void aFewQueriesRunAndALimitedNumberWait() throws InterruptedException {
    List<Future<Boolean>> accepted = new ArrayList<>();
    for (int i = 0; i < WorkerThreads.QUERY_THREADS; i++) {
      accepted.add(worker.runQuery(this::scan));
      started.acquire();
    }
    accepted.addAll(List.of(worker.runQuery(this::scan), worker.runQuery(this::scan)));

    assertThatThrownBy(() -> worker.runQuery(this::scan).await())
        .hasMessageContaining("too many long queries are waiting (readsInFlightMax=2)");
    assertThat(started.availablePermits()).isZero();
    mayEnd.release(accepted.size());
    assertThat(Future.all(accepted).await().list()).containsOnly(true);
  }

  @Test
  void flushesAndLongQueriesDelayNeitherSnapshotsNorColdQueries() throws InterruptedException {
    for (int i = 0; i < 20; i++) {
      worker.runFlush(this::scan);
      worker.runQuery(this::scan);
    }

    assertThat(worker.run(() -> "saved").await()).isEqualTo("saved");
    assertThat(worker.runAside(() -> "verified").await()).isEqualTo("verified");
    Semaphore reading = new Semaphore(0);
    for (int i = 0; i < WorkerThreads.COLD_QUERY_THREADS; i++) {
      worker.runColdQuery(
          () -> {
            reading.release();
            return scan();
          });
      assertThat(reading.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
    }
    mayEnd.release(100);
  }

  @Test
  void allFuturesCompleteInTasksOfTheGivenContext() throws InterruptedException {
    BlockingQueue<Runnable> context = new LinkedBlockingQueue<>();
    Worker bound = worker.on(context::add);
    List<Function<Callable<String>, Future<String>>> kinds =
        List.of(bound::run, bound::runAside, bound::runFlush, bound::runQuery, bound::runColdQuery);

    for (Function<Callable<String>, Future<String>> kind : kinds) {
      Future<String> result = kind.apply(() -> "done");
      Runnable completion = context.poll(1, TimeUnit.MINUTES);
      assertThat(result.isComplete()).isFalse();
      completion.run();
      assertThat(result.result()).isEqualTo("done");
    }
  }
}
