package io.vertxraft.runtime.host;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.runtime.context.GuardedCalls;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayDeque;
import java.util.function.Supplier;

/** Limits the number of operations in flight, and queues the others. Confined to one context. */
final class Throttle {
  private final RaftScheduler scheduler;
  private final int inFlightMax;
  private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
  private int inFlight;

  Throttle(RaftScheduler scheduler, int inFlightMax) {
    this.scheduler = scheduler;
    this.inFlightMax = inFlightMax;
  }

  /** Returns the number of queued operations, which the caller must limit. */
  int waiting() {
    return waiting.size();
  }

  /** Runs an operation whose future completes on this context. Each starts in its own task. */
  <T> Future<T> run(Supplier<Future<T>> operation) {
    Promise<T> result = Promise.promise();
    waiting.add(
        () ->
            GuardedCalls.guarded(operation)
                .onComplete(
                    done -> {
                      inFlight--;
                      next();
                      result.handle(done);
                    }));
    next();
    return result.future();
  }

  private void next() {
    if (inFlight < inFlightMax && !waiting.isEmpty()) {
      inFlight++;
      scheduler.execute(waiting.poll());
    }
  }
}
