package io.vertxraft.runtime.apply;

import java.util.concurrent.TimeUnit;

/**
 * Keeps the latest reason for an alarm for ten minutes after it was first seen.
 *
 * @param <T> the type of the reason
 */
final class RecentReason<T> {
  private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(10);

  private T reason;
  private long since;

  /** Takes the latest reason, which may be null, and returns the one that is recent, or null. */
  T recent(T latest, long now) {
    if (latest != null && !latest.equals(reason)) {
      reason = latest;
      since = now;
    }
    return now - since < KEPT_NANOS ? reason : null;
  }
}
