package io.vertxraft.peer.impl;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the received bytes that wait in several inboxes. An inbox may hold as much as the pool has
 * free, so stalled inboxes always leave space for the others. Thread-safe.
 */
public final class InboundBudget {
  /** What an inbox may always hold, so that no backlog elsewhere costs a vote or a heartbeat. */
  static final long GUARANTEED_BYTES = 2 * 1024;

  private final long inboxBytesMax;
  private final long poolBytes;
  private final AtomicLong usedBytes = new AtomicLong();

  /** Creates a pool of twice the capacity of one inbox. */
  public InboundBudget(long inboxBytesMax) {
    this.inboxBytesMax = Math.min(inboxBytesMax, Long.MAX_VALUE / 4);
    this.poolBytes = 2 * this.inboxBytesMax;
  }

  /** Returns what a message counts for. An oversized one must not use up the whole pool. */
  long cost(long bytes) {
    return Math.min(bytes, inboxBytesMax);
  }

  /**
   * Reserves space for a message.
   *
   * @param heldBytes the cost of the messages that its inbox holds already
   * @return false if the message is to be dropped
   */
  boolean reserve(long cost, long heldBytes) {
    long used = usedBytes.addAndGet(cost);
    long held = heldBytes + cost;
    // An empty inbox admits a message of any size, because it may be an entry that is needed.
    if (cost == 0
        || held <= GUARANTEED_BYTES
        || held <= poolBytes - used
        || (heldBytes == 0 && used - cost < poolBytes)) {
      return true;
    }
    release(cost);
    return false;
  }

  void release(long cost) {
    usedBytes.addAndGet(-cost);
  }
}
