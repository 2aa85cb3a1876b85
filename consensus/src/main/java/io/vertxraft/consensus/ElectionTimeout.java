package io.vertxraft.consensus;

/**
 * A member's election timeout, which an operator can change while it runs.
 *
 * <p>Lease safety does not depend on a change: a follower's promises keep the length that the
 * member had at startup, which is on disk, and a leader never relies on more than a follower has
 * promised.
 */
public final class ElectionTimeout {
  private final long initialNanos;
  private long nanos;

  /** Creates a timeout with its value at startup. */
  public ElectionTimeout(long nanos) {
    this.initialNanos = nanos;
    this.nanos = nanos;
  }

  long initialNanos() {
    return initialNanos;
  }

  long nanos() {
    return nanos;
  }

  void change(long newNanos) {
    nanos = newNanos;
  }
}
