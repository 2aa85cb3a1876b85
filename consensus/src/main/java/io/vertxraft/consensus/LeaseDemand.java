package io.vertxraft.consensus;

/**
 * Decides whether this member's leases are in use. Their promises rule out fast failover, so the
 * demand lapses when the application stops asking. Only availability depends on it.
 *
 * <p>A lease that no reader has recently asked for is never valid, so the first reader pays for one
 * round. When a lease lapses, the promises already made run out as usual.
 */
final class LeaseDemand {
  private static final int LAPSE_TIMEOUTS = 10;

  private final CoreSettings settings;
  private boolean wasUsed;
  private long until;
  private boolean wasPolled;
  private long polledAt;

  LeaseDemand(CoreSettings settings) {
    this.settings = settings;
  }

  /** Records a lease read. It falls back to ReadIndex, so a lapse costs it only one round. */
  void read(long now) {
    extend(0, now);
  }

  /**
   * Records a request for the lease state. The demand lasts for twice the time since the previous
   * one, because an application that polls rarely would otherwise never see a valid lease.
   */
  void polled(long now) {
    extend(wasPolled ? 2 * (now - polledAt) : 0, now);
    wasPolled = true;
    polledAt = now;
  }

  private void extend(long nanos, long now) {
    long end = now + Math.max(nanos, LAPSE_TIMEOUTS * settings.electionTimeoutNanos());
    if (!isPresent(now) || end - until > 0) {
      until = end;
    }
    wasUsed = true;
  }

  boolean isPresent(long now) {
    return wasUsed && now - until < 0;
  }
}
