package io.vertxraft.protocol;

import java.util.concurrent.TimeUnit;

/**
 * Detects two processes that run with the same node id, from messages whose senders alternate.
 * After a restart the old process never sends again. A single switch back is tolerated, because
 * messages may be reordered.
 *
 * @param latest identifies the most recent sender; 0 if it sent no identifier
 * @param other identifies the previous sender; 0 if there was none
 * @param returns the number of recent switches back to the previous sender
 * @param returnedAt time of the last such switch, in nanoseconds
 */
public record Speakers(long latest, long other, int returns, long returnedAt) {
  /** The state before the first message. */
  public static final Speakers NONE = new Speakers(0, 0, 0, 0);

  private static final long LATELY_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Returns the state after a message from {@code speaker}. */
  public Speakers heard(long speaker, long now) {
    if (speaker == latest) {
      return this;
    }
    if (speaker != other || other == 0) {
      return new Speakers(speaker, latest, returns, returnedAt);
    }
    return new Speakers(speaker, latest, isLately(now) ? returns + 1 : 1, now);
  }

  /** Returns whether two processes currently appear to be sending. */
  public boolean areTwo(long now) {
    return returns > 1 && isLately(now);
  }

  private boolean isLately(long now) {
    return returns > 0 && now - returnedAt <= LATELY_NANOS;
  }
}
