package io.vertxraft.grpc;

import java.util.concurrent.TimeUnit;

/**
 * Decides from an event loop's recent waits whether polling pays. Waits count whether or not the
 * loop has polled, so a caller that pauses never causes a poll.
 */
final class PollCredit {
  /** The longest poll; the default of Linux's haltpoll. */
  static final long WINDOW_NANOS = TimeUnit.MICROSECONDS.toNanos(200);

  /** A long wait costs as much as so many short ones earn. A call has at most three of those. */
  private static final int MISS = 8;

  private static final int CREDIT_MAX = 4 * MISS;

  /** A short wait saves about 20 µs, so lost time is earned back tenfold before the next poll. */
  private static final long LOST_NANOS_PER_CREDIT = TimeUnit.MICROSECONDS.toNanos(2);

  private static final int DEBT_MAX = 10_000;

  /** A larger batch shares one wake-up, so polling would gain nothing. */
  private static final int BATCH_MAX = 2;

  private long credit = -CREDIT_MAX;

  boolean pays() {
    return credit > 0;
  }

  /** Counts a wait, and the messages that have ended it. */
  void waited(long nanos, int messages) {
    if (nanos <= WINDOW_NANOS && messages <= BATCH_MAX) {
      credit = Math.min(CREDIT_MAX, credit + 1);
    } else if (credit > -CREDIT_MAX) {
      credit -= MISS;
    }
  }

  /**
   * Counts the time for which a poll has yielded its CPU. A sleeping thread preempts another when
   * its message arrives, but one that has yielded waits for the end of that thread's time slice.
   */
  void yielded(long nanos) {
    if (nanos > WINDOW_NANOS) {
      credit = Math.max(-DEBT_MAX, credit - nanos / LOST_NANOS_PER_CREDIT);
    }
  }
}
