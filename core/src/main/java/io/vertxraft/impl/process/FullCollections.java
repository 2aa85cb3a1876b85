package io.vertxraft.impl.process;

import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Runs full garbage collections on request, for at most 1 % of the time. No other measurement
 * separates live data from garbage, and an idle JVM never collects by itself. Thread-safe.
 */
public final class FullCollections {
  private static final FullCollections SHARED =
      new FullCollections(System::gc, System::nanoTime, FullCollections::inNewThread);

  private static final int INTERVAL_PER_DURATION = 100;

  private final Runnable collector;
  private final LongSupplier clock;
  private final Executor executor;
  private boolean isRunning;
  private long allowedAt;

  FullCollections(Runnable collector, LongSupplier clock, Executor executor) {
    this.collector = collector;
    this.clock = clock;
    this.executor = executor;
    this.allowedAt = clock.getAsLong();
  }

  /** Starts a collection, unless the previous one is too recent. Does not wait for it. */
  public static void request() {
    SHARED.begin();
  }

  /** A concurrent collector blocks its caller for the whole cycle. */
  private static void inNewThread(Runnable task) {
    Thread thread = new Thread(task, "raft-full-gc");
    thread.setDaemon(true);
    thread.start();
  }

  synchronized void begin() {
    long now = clock.getAsLong();
    if (!isRunning && now - allowedAt >= 0) {
      executor.execute(
          () -> {
            collector.run();
            ended(now);
          });
      isRunning = true;
    }
  }

  private synchronized void ended(long begunAt) {
    allowedAt = begunAt + INTERVAL_PER_DURATION * (clock.getAsLong() - begunAt);
    isRunning = false;
  }
}
