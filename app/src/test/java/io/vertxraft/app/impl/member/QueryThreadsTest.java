package io.vertxraft.app.impl.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.RaftOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class QueryThreadsTest {
  private final Vertx vertx = Vertx.vertx();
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
    QueryThreads threads =
        new QueryThreads(vertx, "queries", new RaftOptions().setReadsInFlightMax(2));
    List<Future<Boolean>> accepted = new ArrayList<>();
    for (int i = 0; i < QueryThreads.THREADS; i++) {
      accepted.add(threads.run(this::scan));
      started.acquire();
    }
    accepted.addAll(List.of(threads.run(this::scan), threads.run(this::scan)));

    assertThatThrownBy(() -> threads.run(this::scan).await())
        .hasMessageContaining("too many long queries are waiting (readsInFlightMax=2)");
    assertThat(started.availablePermits()).isZero();
    mayEnd.release(accepted.size());
    assertThat(Future.all(accepted).await().list()).containsOnly(true);
  }
}
