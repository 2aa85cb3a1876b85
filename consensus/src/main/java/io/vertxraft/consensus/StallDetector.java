package io.vertxraft.consensus;

import java.util.ArrayDeque;

/**
 * Measures the age of pending writes and the time since storage last made progress. The two differ
 * under overload: a queued write ages even on a healthy disk.
 */
final class StallDetector {
  private record Issued(long seq, long at) {}

  private final ArrayDeque<Issued> issued = new ArrayDeque<>();
  private long lastCompletedAt = Long.MIN_VALUE;
  private long latestNanos;

  void issued(long seq, long now) {
    issued.add(new Issued(seq, now));
  }

  void completed(long seq, long now) {
    lastCompletedAt = now;
    while (!issued.isEmpty() && issued.peek().seq() <= seq) {
      latestNanos = now - issued.poll().at();
    }
  }

  /** Returns how long the latest completed write took; 0 before the first. */
  long latestNanos() {
    return latestNanos;
  }

  /** Returns the age of the oldest pending write; 0 if there is none. */
  long oldestAge(long now) {
    return issued.isEmpty() ? 0 : now - issued.peek().at();
  }

  /** Returns how long writes have been pending without any completing; 0 if none is pending. */
  long silence(long now) {
    return issued.isEmpty() ? 0 : now - Math.max(issued.peek().at(), lastCompletedAt);
  }
}
