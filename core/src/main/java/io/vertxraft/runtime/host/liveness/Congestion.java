package io.vertxraft.runtime.host.liveness;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the work that a host starts by itself: waking and auditing replicas, and their campaigns.
 * Without a limit, thousands of awake groups delay the pings, the nodes consider each other down,
 * and that wakes the remaining groups.
 *
 * <p>The limits halve after each heartbeat interval in which a timer or a ping was late, and grow
 * linearly otherwise. They never reach zero, and never apply to callers or to Raft messages.
 * Thread-safe.
 */
public final class Congestion {
  /** The number of steps from the smallest limit to the full one. */
  private static final int STEPS = 16;

  private final long timeoutNanos;
  private final AtomicLong worstLagNanos = new AtomicLong();
  private volatile int share = STEPS;

  Congestion(long electionTimeoutNanos) {
    this.timeoutNanos = electionTimeoutNanos;
  }

  /** Records how late a timer or a message was. */
  void lagged(long nanos) {
    worstLagNanos.accumulateAndGet(nanos, Math::max);
  }

  /** Adapts the limits. Called once per heartbeat interval, on the host's context. */
  void adapt() {
    long lag = worstLagNanos.getAndSet(0);
    if (lag > timeoutNanos / 2) {
      share = 1;
    } else {
      share = lag > timeoutNanos / 10 ? Math.max(1, share / 2) : Math.min(STEPS, share + 1);
    }
  }

  /** Returns whether the limits are reduced. */
  boolean isCongested() {
    return share < STEPS;
  }

  /** Returns the current value of a limit, between 1 and {@code max}. */
  public int limit(int max) {
    return (int) Math.max(1, (long) max * share / STEPS);
  }
}
