package io.vertxraft.runtime.host.liveness;

import io.vertxraft.RaftOptions;
import java.util.concurrent.TimeUnit;

/**
 * Defers timeouts after a pause of a context, so that the messages which have queued up are read
 * first. It does so at most once per election timeout, so that an overloaded node still times out.
 */
final class PauseGrace {
  private final long intervalNanos;
  private final long timeoutNanos;
  private volatile long ranAt;
  private long grantedAt;

  /** Creates the grace of a context that calls {@link #ran} once per heartbeat interval. */
  PauseGrace(RaftOptions timing, long now) {
    this.intervalNanos = TimeUnit.MILLISECONDS.toNanos(timing.getHeartbeatIntervalMs());
    this.timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timing.getElectionTimeoutMs());
    this.ranAt = now;
    this.grantedAt = now - timeoutNanos;
  }

  void ran(long now) {
    notice(now);
    ranAt = now;
  }

  /** Returns the time since the context's timer last ran. Thread-safe. */
  long age(long now) {
    return now - ranAt;
  }

  /**
   * Returns how long timeouts are still deferred. Other timers may fire before the context's own.
   */
  long remaining(long now) {
    notice(now);
    return Math.max(0, grantedAt + 2 * intervalNanos - now);
  }

  private void notice(long now) {
    if (age(now) > 2 * intervalNanos && now - grantedAt >= timeoutNanos) {
      grantedAt = now;
    }
  }
}
