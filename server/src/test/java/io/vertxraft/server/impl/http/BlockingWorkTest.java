package io.vertxraft.server.impl.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.tools.harness.Await;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class BlockingWorkTest {
  @Test
  void close_waits_for_running_tasks_and_rejects_new_ones() throws Exception {
    Vertx vertx = Vertx.vertx();
    var context = vertx.getOrCreateContext();
    Executor onContext = task -> context.runOnContext(v -> task.run());
    BlockingWork work = new BlockingWork(vertx);
    CompletableFuture<String> release = new CompletableFuture<>();
    try {
      Future<String> running =
          CompletableFuture.supplyAsync(() -> work.run(release::get), onContext).get();
      Future<Void> closed = CompletableFuture.supplyAsync(work::close, onContext).get();
      Future<String> late =
          CompletableFuture.supplyAsync(() -> work.run(() -> "late"), onContext).get();
      assertThat(closed.isComplete()).isFalse();
      assertThat(late.cause()).isInstanceOf(Problem.class);

      release.complete("done");

      closed.await(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS);
      assertThat(running.result()).isEqualTo("done");
    } finally {
      release.complete("done");
      vertx.close().await();
    }
  }
}
