package io.vertxraft.consensus;

/**
 * Measures how long a follower takes to store the leader's log (thesis 4.2.1). A round starts with
 * the leader's last index and ends when the follower acknowledges that index. Under steady writes a
 * distant follower is always some entries behind, but its rounds are short.
 */
final class CatchUpRounds {
  /** Index that ends the open round; 0 if no round is open. */
  private long targetIndex;

  private long startedAt;

  /** Duration of the last completed round; -1 before the first. */
  private long lastNanos = -1;

  /** Starts a round unless one is open. */
  void start(long lastIndex, long matchIndex, long now) {
    if (targetIndex == 0) {
      targetIndex = lastIndex;
      startedAt = now;
      acknowledged(matchIndex, now);
    }
  }

  void acknowledged(long matchIndex, long now) {
    if (targetIndex != 0 && matchIndex >= targetIndex) {
      lastNanos = now - startedAt;
      targetIndex = 0;
    }
  }

  boolean hasCompletedOne() {
    return lastNanos >= 0;
  }

  /** Returns the duration of the last round, or the age of the open one if that is greater. */
  long nanos(long now) {
    return Math.max(lastNanos, targetIndex == 0 ? 0 : now - startedAt);
  }
}
