package io.vertxraft.runtime.command;

import java.util.concurrent.TimeUnit;

/**
 * A leader's log time. It continues from the last applied log time and advances with this member's
 * monotonic clock. Entries applied after the election, such as those replayed after a restart, may
 * move it forward. It goes back only when it is restarted, and never runs faster than the clock.
 *
 * <p>A leader reads it at least once per heartbeat interval. A longer gap between two readings is a
 * pause of the process, during which no keep-alive could arrive, so only part of it counts.
 */
public final class LogClock {
  private long baseMs;
  private long elapsedNanos;
  private long readAtNanos;

  /** Restarts the clock from the last applied log time. */
  public void restart(long seenMs, long nowNanos) {
    baseMs = seenMs;
    elapsedNanos = 0;
    readAtNanos = nowNanos;
  }

  /**
   * Returns the log time in milliseconds.
   *
   * @param seenMs the latest log time that the session table has seen
   * @param gapNanosMax the most that the time since the previous reading may count
   */
  public long nowMs(long seenMs, long nowNanos, long gapNanosMax) {
    elapsedNanos += Math.min(gapNanosMax, nowNanos - readAtNanos);
    readAtNanos = nowNanos;
    long mine = baseMs + TimeUnit.NANOSECONDS.toMillis(elapsedNanos);
    if (seenMs > mine) {
      restart(seenMs, nowNanos);
      return seenMs;
    }
    return mine;
  }
}
