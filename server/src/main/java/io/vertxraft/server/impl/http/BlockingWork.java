package io.vertxraft.server.impl.http;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;

/**
 * Runs blocking tasks and awaits them on close, because a task that ends after its event loop has
 * terminated cannot deliver its result. Confined to the HTTP context.
 */
final class BlockingWork {
  private final Vertx vertx;
  private final Set<Future<?>> running = new HashSet<>();
  private boolean closed;

  BlockingWork(Vertx vertx) {
    this.vertx = vertx;
  }

  <T> Future<T> run(Callable<T> task) {
    if (closed) {
      return Future.failedFuture(Problem.rejected(503, "the server is shutting down"));
    }
    Future<T> result = vertx.executeBlocking(task, false);
    running.add(result);
    return result.andThen(done -> running.remove(result));
  }

  /** Rejects further tasks; completes when the running ones have ended. */
  Future<Void> close() {
    closed = true;
    return Future.join(List.copyOf(running)).otherwiseEmpty().mapEmpty();
  }
}
