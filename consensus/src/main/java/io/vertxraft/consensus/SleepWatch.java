package io.vertxraft.consensus;

/**
 * Invalidates the lease when the monotonic clock may have been suspended, as it is on many systems
 * while the machine sleeps. The other members may have elected a new leader meanwhile, although the
 * local clock shows the lease as valid.
 *
 * <p>Callers check the clock before they rely on a lease. A suspension right after the check is
 * harmless: no other leader existed at the time of the check, and a read may take effect at any
 * instant after it began.
 */
public final class SleepWatch {
  private final RaftCore core;
  private long epoch;

  /** The epoch visible to other threads; never newer than the published lease. */
  private volatile long shownEpoch;

  /**
   * Creates a watch.
   *
   * @param epoch identifies the period since the last clock suspension
   */
  public SleepWatch(RaftCore core, long epoch) {
    this.core = core;
    this.epoch = epoch;
    this.shownEpoch = epoch;
  }

  /** Returns the current epoch. Call within a turn. */
  public long epoch() {
    return epoch;
  }

  /** Starts a new epoch after a clock suspension, and invalidates the lease. Call within a turn. */
  public void begin(long newEpoch) {
    epoch = newEpoch;
    core.leadership().clockStoodStill();
  }

  /** Publishes the epoch. Call after the lease state has been published. */
  public void show() {
    if (shownEpoch != epoch) {
      shownEpoch = epoch;
    }
  }

  /** Returns whether a lease that is read after this call may be relied on. Thread-safe. */
  public boolean isSteady(long currentEpoch) {
    return shownEpoch == currentEpoch;
  }
}
