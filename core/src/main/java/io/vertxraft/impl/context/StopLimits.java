package io.vertxraft.impl.context;

import io.vertxraft.impl.context.StopSequence.Phase;
import java.util.EnumSet;

/**
 * The time that each phase of a {@link StopSequence} gets.
 *
 * @param delayMs how long the process keeps serving after it has withdrawn
 * @param timeoutMs the limit for all phases after the delay
 * @param isGraceful false for a plain {@code vertx.close()}, which keeps its own rules. The
 *     withdrawal and requests get little time, because Vert.x has already closed the timers and
 *     clients outside verticles. Verticles take as long as they need, but members soon stop beside
 *     them, which ends a write that waits for a quorum
 */
public record StopLimits(long delayMs, long timeoutMs, boolean isGraceful) {
  /** Container platforms kill a process after 30 s. */
  public static final long DEFAULT_TIMEOUT_MS = 25_000;

  static final long NONE = Long.MAX_VALUE;
  static final long PLAIN_MS = 2_000;
  static final StopLimits PLAIN = new StopLimits(0, DEFAULT_TIMEOUT_MS, false);

  /** Returns the limit of a phase that begins a given time after the end of the delay. */
  public long of(Phase phase, long elapsedMs) {
    if (!isGraceful && phase.compareTo(Phase.VERTICLES) > 0) {
      return NONE;
    } else if (!isGraceful && !EnumSet.of(Phase.WORK, Phase.LOCKS, Phase.DRAINED).contains(phase)) {
      return PLAIN_MS;
    }
    long reservedMs = timeoutMs * phase.reservedPercent() / 100;
    long leftMs = timeoutMs - reservedMs - elapsedMs;
    return Math.max(1, Math.min(leftMs, timeoutMs * phase.percentMax() / 100));
  }
}
