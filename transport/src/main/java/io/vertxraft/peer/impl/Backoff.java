package io.vertxraft.peer.impl;

import java.util.concurrent.ThreadLocalRandom;

/** Exponential backoff with jitter and an upper limit. */
public final class Backoff {
  private final long minMs;
  private final long maxMs;
  private long delayMs;

  /**
   * Creates a backoff that starts at the minimum.
   *
   * @param minMs the first delay
   * @param maxMs the maximum delay
   */
  public Backoff(long minMs, long maxMs) {
    this.minMs = minMs;
    this.maxMs = maxMs;
    this.delayMs = minMs;
  }

  /**
   * Records how long a stream was open, and resets the delay if it was stable.
   *
   * @param openMs the time that it was open
   */
  public void lasted(long openMs) {
    // Otherwise two processes with the same id would keep replacing each other's streams at the
    // minimum interval.
    if (openMs >= maxMs) {
      reset();
    }
  }

  /** Resets the delay to the minimum. */
  void reset() {
    delayMs = minMs;
  }

  /** Switches to the maximum delay, because a refusal usually needs a configuration change. */
  public void refused() {
    delayMs = maxMs;
  }

  /**
   * Returns the next pause, a random value between half and all of the delay, so that nodes that
   * lost a peer together do not retry together.
   */
  public long nextPauseMs() {
    long pauseMs = ThreadLocalRandom.current().nextLong(Math.max(1, delayMs / 2), delayMs + 1);
    delayMs = Math.min(delayMs * 2, maxMs);
    return pauseMs;
  }
}
