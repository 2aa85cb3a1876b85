package io.vertxraft.tools.harness;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Starts numbered operations, either at a fixed rate or as fast as they complete, with a limited
 * number in flight. Late operations are made up afterwards. The first failure ends the load.
 * Thread-safe.
 */
public final class LoadDriver {
  private final Executor executor;
  private final int inFlightMax;
  private final Operation operation;
  private final Semaphore window;
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private final CompletableFuture<Void> done = new CompletableFuture<>();
  private volatile Thread thread;
  private volatile boolean stopped;

  /** One request, including its retries. */
  @FunctionalInterface
  public interface Operation {
    /**
     * Starts the operation.
     *
     * @param number counts from 0
     * @param dueNanos the {@link System#nanoTime} from which to measure its latency; see {@link
     *     Pacer}
     */
    CompletionStage<?> start(long number, long dueNanos);
  }

  /**
   * Describes a load, which can be started once.
   *
   * @param executor starts the operations, for example on the event loop that owns their state
   */
  public LoadDriver(Executor executor, int inFlightMax, Operation operation) {
    this.executor = executor;
    this.inFlightMax = inFlightMax;
    this.operation = operation;
    this.window = new Semaphore(inFlightMax);
  }

  /** Runs {@code count} operations as fast as possible; the result completes after the last. */
  public CompletableFuture<Void> run(long count) {
    launch(count, 0);
    return done;
  }

  /** Runs operations until {@link #stop}, at a rate or, with 0, as fast as possible. */
  public LoadDriver start(long ratePerSecond) {
    launch(Long.MAX_VALUE, ratePerSecond);
    return this;
  }

  /** Starts no further operation. The result completes when none is in flight. */
  public CompletableFuture<Void> stop() {
    halt();
    return done;
  }

  private void halt() {
    stopped = true;
    LockSupport.unpark(thread);
  }

  private void launch(long count, long ratePerSecond) {
    Pacer pacer = ratePerSecond == 0 ? null : new Pacer(System.nanoTime(), ratePerSecond);
    thread = new Thread(() -> drive(count, pacer), "load-driver");
    thread.setDaemon(true);
    thread.start();
  }

  private void drive(long count, Pacer pacer) {
    for (long number = 0; number < count; number++) {
      window.acquireUninterruptibly();
      long due = pacer == null ? System.nanoTime() : pacer.scheduledNanos(number);
      while (!stopped && due - System.nanoTime() > 0) {
        LockSupport.parkNanos(due - System.nanoTime());
      }
      if (stopped) {
        window.release();
        break;
      }
      issue(number, due);
    }
    window.acquireUninterruptibly(inFlightMax);
    if (failure.get() == null) {
      done.complete(null);
    } else {
      done.completeExceptionally(failure.get());
    }
  }

  private void issue(long number, long due) {
    var unused =
        CompletableFuture.completedFuture(number)
            .thenComposeAsync(next -> operation.start(next, due), executor)
            .whenComplete(
                (result, cause) -> {
                  if (cause != null && failure.compareAndSet(null, cause)) {
                    halt();
                  }
                  window.release();
                });
  }
}
