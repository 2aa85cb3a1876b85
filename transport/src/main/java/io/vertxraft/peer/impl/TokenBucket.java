package io.vertxraft.peer.impl;

import java.util.concurrent.TimeUnit;

/**
 * A token bucket that limits bytes per second. A caller takes all the bytes it needs at once,
 * possibly going into debt, and waits until the debt of earlier callers is paid. Callers are
 * therefore served in order, and a message of any size can pass.
 *
 * <p>In any {@code t} seconds, at most {@code t} times the rate is sent, plus the idle credit
 * ({@link #CREDIT_NANOS_MAX}) and one message. The caller supplies the time. Not thread-safe.
 */
final class TokenBucket {
  /** The maximum credit that accumulates while idle. */
  static final long CREDIT_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(250);

  private static final long NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

  private final long bytesPerSecond;

  /** When all bytes taken so far are paid for. A time in the past represents credit. */
  private long paidAtNanos;

  /**
   * Creates a bucket with the maximum credit.
   *
   * @param bytesPerSecond at least 1
   * @param nowNanos the current time on a monotonic clock
   */
  TokenBucket(long bytesPerSecond, long nowNanos) {
    this.bytesPerSecond = bytesPerSecond;
    this.paidAtNanos = nowNanos - CREDIT_NANOS_MAX;
  }

  /**
   * Takes bytes.
   *
   * @return the nanoseconds to wait before sending them; 0 to send immediately
   */
  long take(long bytes, long nowNanos) {
    long earliest = nowNanos - CREDIT_NANOS_MAX;
    if (paidAtNanos - earliest < 0) {
      paidAtNanos = earliest;
    }
    long wait = Math.max(0, paidAtNanos - nowNanos);
    paidAtNanos += costNanos(bytes);
    return wait;
  }

  /** Refunds bytes that were taken but not sent. Waits in progress are not shortened. */
  void giveBack(long bytes) {
    paidAtNanos -= costNanos(bytes);
  }

  // Exact: messages are smaller than 2^31 bytes.
  private long costNanos(long bytes) {
    return (bytes * NANOS_PER_SECOND + bytesPerSecond - 1) / bytesPerSecond;
  }
}
