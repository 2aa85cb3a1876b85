package io.vertxraft.app.impl.member;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftOptions;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs queries of a member or a host, a few at a time. A waiting query keeps its version of the
 * rows on the heap, so the limits of reads apply to the queue too. Thread-safe.
 */
final class QueryThreads {
  private final WorkerExecutor threads;
  private final String kind;
  private final long timeoutMs;
  private final int pendingMax;
  private final AtomicInteger pending = new AtomicInteger();

  QueryThreads(WorkerExecutor threads, String kind, RaftOptions options) {
    this.threads = threads;
    this.kind = kind;
    this.timeoutMs = options.getReadTimeoutMs();
    this.pendingMax = options.getReadsInFlightMax();
  }

  <T> Future<T> run(Callable<T> query) {
    if (pending.get() >= pendingMax) {
      return Future.failedFuture(overloaded(format("readsInFlightMax=%d", pendingMax)));
    }
    pending.incrementAndGet();
    long queuedAt = System.nanoTime();
    return threads.executeBlocking(
        () -> {
          pending.decrementAndGet();
          if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - queuedAt) > timeoutMs) {
            throw overloaded(format("readTimeoutMs=%d", timeoutMs));
          }
          return query.call();
        },
        false);
  }

  private Rejected overloaded(String limit) {
    return new Rejected(
        Rejected.Reason.OVERLOADED,
        format("too many %s are waiting (%s): read fewer rows, or retry later", kind, limit),
        null);
  }

  Future<Void> close() {
    return threads.close();
  }
}
