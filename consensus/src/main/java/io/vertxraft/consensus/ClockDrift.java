package io.vertxraft.consensus;

/**
 * Compares the rate of a follower's clock with the leader's. Leases assume a bound on clock drift,
 * so a follower counts towards the lease only after its clock has been observed to keep that bound.
 *
 * <p>The follower reads its clock between the sending of a heartbeat and the arrival of the reply.
 * Two replies that are far enough apart therefore bound the clock's rate.
 */
final class ClockDrift {
  private final long windowNanos;
  private final double factorMax;
  private boolean anchored;
  private boolean trusted;
  private boolean suspect;
  private long anchorSentAt;
  private long anchorReceivedAt;
  private long anchorClock;

  /**
   * Creates an estimator without samples.
   *
   * @param windowNanos minimum interval over which the rate is measured
   * @param driftMaxPercent how much faster than the leader's clock the follower's may run
   */
  ClockDrift(long windowNanos, int driftMaxPercent) {
    this.windowNanos = windowNanos;
    this.factorMax = 1 + driftMaxPercent / 100.0;
  }

  /** Returns whether the last conclusive measurement was within the bound. */
  boolean isTrusted() {
    return trusted;
  }

  /** Returns whether the last conclusive measurement exceeded the bound. */
  boolean isSuspect() {
    return suspect;
  }

  /** Discards the reference sample, because the leader's clock may have been suspended. */
  void restart() {
    anchored = false;
  }

  /** Discards the reference sample and the trust. */
  void reset() {
    anchored = false;
    trusted = false;
  }

  /** Records that the follower read {@code clock} between {@code sentAt} and {@code receivedAt}. */
  void sample(long sentAt, long receivedAt, long clock) {
    if (!anchored || clock - anchorClock < 0) {
      // A clock that goes backwards belongs to a restarted process.
      anchor(sentAt, receivedAt, clock);
      return;
    }
    long least = sentAt - anchorReceivedAt;
    if (least < windowNanos) {
      return;
    }
    long ran = clock - anchorClock;
    long most = receivedAt - anchorSentAt;
    if (ran <= least * factorMax) {
      trusted = true;
      suspect = false;
    } else if (ran > most * factorMax) {
      trusted = false;
      suspect = true;
    } else {
      // The round trips are too long for a conclusion; wait for a longer interval.
      return;
    }
    anchor(sentAt, receivedAt, clock);
  }

  private void anchor(long sentAt, long receivedAt, long clock) {
    anchored = true;
    anchorSentAt = sentAt;
    anchorReceivedAt = receivedAt;
    anchorClock = clock;
  }
}
