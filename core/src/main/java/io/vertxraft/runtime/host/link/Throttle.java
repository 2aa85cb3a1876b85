package io.vertxraft.runtime.host.link;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayDeque;
import java.util.function.Supplier;

/**
 * Limits the number of operations in flight, and queues the others. Confined to one context.
 *
 * <p>The limit can adapt to the operations' latency. On a cold or busy JVM, a full window of work
 * would delay the pings on the same event loop until the peers consider the node down.
 */
public final class Throttle {
  private static final int WINDOW_MIN = 2;

  private final RaftScheduler scheduler;
  private final int inFlightMax;
  private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
  private final long targetNanos;
  private int window;
  private int inFlight;

  /** Creates a fixed limit. */
  public Throttle(RaftScheduler scheduler, int inFlightMax) {
    this(scheduler, inFlightMax, Long.MAX_VALUE);
    window = inFlightMax;
  }

  /**
   * Creates a limit with slow start. It grows by one with each operation that succeeds within
   * {@code targetNanos}, and shrinks by one with each slower success.
   */
  public Throttle(RaftScheduler scheduler, int inFlightMax, long targetNanos) {
    this.targetNanos = targetNanos;
    this.window = Math.min(WINDOW_MIN, inFlightMax);
    this.scheduler = scheduler;
    this.inFlightMax = inFlightMax;
  }

  /** Returns the number of queued operations, which the caller must limit. */
  public int waiting() {
    return waiting.size();
  }

  /** Runs an operation whose future completes on this context. Each starts in its own task. */
  public <T> Future<T> run(Supplier<Future<T>> operation) {
    Promise<T> result = Promise.promise();
    waiting.add(
        () -> {
          long start = scheduler.nanoTime();
          GuardedCalls.guarded(operation)
              .onComplete(
                  done -> {
                    inFlight--;
                    if (done.succeeded()) {
                      adapt(scheduler.nanoTime() - start <= targetNanos);
                    }
                    next();
                    result.handle(done);
                  });
        });
    next();
    return result.future();
  }

  private void adapt(boolean wasTimely) {
    window = Math.min(inFlightMax, Math.max(WINDOW_MIN, window + (wasTimely ? 1 : -1)));
  }

  private void next() {
    while (inFlight < window && !waiting.isEmpty()) {
      inFlight++;
      scheduler.execute(waiting.poll());
    }
  }
}
