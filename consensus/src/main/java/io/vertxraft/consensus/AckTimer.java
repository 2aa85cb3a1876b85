package io.vertxraft.consensus;

import io.vertxraft.protocol.AppendEntriesReply;

/**
 * Measures how long a follower takes to answer an AppendEntries, which includes its fsync. One
 * message is timed at a time, and a retry does not restart the measurement.
 */
final class AckTimer {
  private static final long NONE = -1;

  private long awaitedIndex = NONE;
  private long sentAt;
  private long latestNanos;

  void sent(long lastIndex, long now) {
    if (awaitedIndex == NONE) {
      awaitedIndex = lastIndex;
      sentAt = now;
    }
  }

  void answered(AppendEntriesReply reply, long now) {
    if (awaitedIndex != NONE && (!reply.accepted() || reply.matchIndex() >= awaitedIndex)) {
      awaitedIndex = NONE;
      latestNanos = now - sentAt;
    }
  }

  /** Returns the latest measurement, or the age of the timed message if that is more. */
  long nanos(long now) {
    return awaitedIndex == NONE ? latestNanos : Math.max(latestNanos, now - sentAt);
  }
}
