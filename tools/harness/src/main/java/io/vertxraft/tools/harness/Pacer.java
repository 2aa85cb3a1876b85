package io.vertxraft.tools.harness;

/**
 * The schedule of an open-loop load. Measuring latency from {@link #scheduledNanos} avoids
 * coordinated omission: a stall is charged to every operation that was due during it.
 *
 * @param startNanos the {@link System#nanoTime} at which operation 0 is due
 * @param ratePerSecond operations per second, more than 0
 */
public record Pacer(long startNanos, long ratePerSecond) {
  /** Returns how many operations should have started by {@code nowNanos}. */
  public long due(long nowNanos) {
    return (nowNanos - startNanos) / 1_000 * ratePerSecond / 1_000_000;
  }

  /** Returns when an operation is due; the first has the number 0. */
  public long scheduledNanos(long number) {
    return startNanos + number * 1_000_000_000L / ratePerSecond;
  }
}
