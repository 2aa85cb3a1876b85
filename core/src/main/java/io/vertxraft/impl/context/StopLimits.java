package io.vertxraft.impl.context;

import io.vertxraft.impl.context.StopSequence.Phase;

/**
 * The time that each phase of a {@link StopSequence} gets.
 *
 * @param delayMs how long the process keeps serving after it has withdrawn
 * @param timeoutMs the limit of a phase
 * @param isGraceful false for a plain {@code vertx.close()}, in which verticles take as long as
 *     they need. Members stop beside them after the timeout, which ends a write that waits for a
 *     quorum
 */
public record StopLimits(long delayMs, long timeoutMs, boolean isGraceful) {
  /** Leaves the verticles 8 s after an endless job, if the process is killed after 30 s. */
  public static final long DEFAULT_TIMEOUT_MS = 20_000;

  static final long NONE = Long.MAX_VALUE;
  static final StopLimits PLAIN = new StopLimits(0, DEFAULT_TIMEOUT_MS, false);

  /** The share of requests, from or to this process, which may never be answered. */
  private static final int REQUESTS_PERCENT = 40;

  /** Open requests get at least this time, unless the timeout is below its default. */
  private static final long DEFAULT_REQUESTS_MS = 10_000;

  /** Beyond the delay. A member that still leads tries again when it closes. */
  private static final long TRANSFER_MS = 2_000;

  /** Returns the limit of a phase that begins a given time after the end of the delay. */
  public long of(Phase phase, long elapsedMs) {
    if (!isGraceful && phase.compareTo(Phase.VERTICLES) > 0) {
      return NONE;
    }
    long share = timeoutMs * REQUESTS_PERCENT / 100;
    return switch (phase) {
      case TRANSFER -> TRANSFER_MS;
      case WITHDRAW, ADDRESSES, CLIENTS -> share;
      case REQUESTS ->
          timeoutMs < DEFAULT_TIMEOUT_MS ? share : Math.max(share, DEFAULT_REQUESTS_MS);
      // The work has gone on beside the requests.
      case WORK -> Math.max(1, timeoutMs - elapsedMs);
      default -> timeoutMs;
    };
  }
}
