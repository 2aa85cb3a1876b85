package io.vertxraft.peer.impl;

import static io.vertxraft.peer.impl.TestNode.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A file check that outlasts its Vert.x instance ends quietly. */
class LateBlockingTaskTest {
  @Test
  void aTaskThatEndsAfterVertxHasClosedLogsNothing() throws Exception {
    Vertx vertx = Vertx.vertx();
    Context context = vertx.getOrCreateContext();
    CompletableFuture<Thread> started = new CompletableFuture<>();
    CompletableFuture<String> released = new CompletableFuture<>();
    Callable<String> task =
        () -> {
          started.complete(Thread.currentThread());
          return released.join();
        };
    try (LogCapture log = new LogCapture(Class.forName("io.vertx.core.impl.TaskQueue"))) {
      Future<String> result = EventLoops.blocking(context, task).map(String::strip);
      Thread worker = started.get(TestNode.WAIT_SECONDS, TimeUnit.SECONDS);
      get(vertx.close());
      released.complete("late");
      worker.join(TimeUnit.SECONDS.toMillis(TestNode.WAIT_SECONDS));
      assertThat(worker.isAlive()).isFalse();
      assertThat(result.isComplete()).isFalse();
      assertThat(log.with("Caught unexpected Throwable")).isEmpty();
    }
  }
}
