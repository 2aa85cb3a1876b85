package io.vertxraft.spi;

import java.util.concurrent.Executor;

/**
 * Provides the clocks, timers, randomness and serial context of one member. The consensus code has
 * no other source of time, so a simulator can control it.
 */
public interface RaftScheduler extends Executor {
  /** Returns monotonic time in nanoseconds. Only differences are meaningful. */
  long nanoTime();

  /**
   * Returns a number that changes whenever {@link #nanoTime()} may have stopped since the last
   * call, as it does on Linux and macOS during system sleep. A change invalidates everything that
   * depends on elapsed time, such as a leader lease. Thread-safe.
   *
   * @return always 0 by default, for a clock that never stops
   */
  default long clockEpoch() {
    return 0;
  }

  /**
   * Returns the process's resource usage and pause times. Cheap and thread-safe.
   *
   * @return {@link ProcessUse#UNKNOWN} by default
   */
  default ProcessUse processUse() {
    return ProcessUse.UNKNOWN;
  }

  /**
   * Requests a full garbage collection, so that {@link #processUse()} soon shows the heap without
   * garbage. Does not wait for it, and does nothing by default. Thread-safe.
   */
  default void collectGarbage() {}

  /** Returns wall-clock time in milliseconds since the epoch. Consensus never depends on it. */
  long wallMillis();

  /** Returns a random number, uniformly distributed in {@code [0, bound)}. */
  long random(long bound);

  /** Runs a task asynchronously on the member's context, in call order. Thread-safe. */
  @Override
  void execute(Runnable task);

  /** Returns whether the caller is on the member's context. */
  boolean inContext();

  /**
   * Runs a task on the member's context after a delay. Called on the member's context.
   *
   * @param delayNanos the delay; rounded up to the timer's resolution
   * @return the timer; once it is cancelled on the context, the task will not run
   */
  Timer schedule(long delayNanos, Runnable task);

  /**
   * Returns the serial context on which the caller's futures complete: its own, or the member's if
   * it has none. Thread-safe. Results for the same executor may be completed in one task.
   */
  Executor callerContext();

  /** A pending timer. */
  interface Timer {
    /** Cancels the timer; does nothing if it has run. */
    void cancel();
  }
}
