package io.vertxraft.runtime.meters;

import java.util.concurrent.TimeUnit;

/**
 * Detects when an operation's latency rises to several times its baseline, and when it recovers.
 * The baseline is learned while the latency is normal. Confined to the node's context.
 */
final class SlowdownDetector {
  /** Is notified of transitions between normal and slow. */
  interface Listener {
    /**
     * Reports that the operation has become slow.
     *
     * @param sinceNanos when the slowdown began
     * @param nanos the current latency
     * @param usualNanos the baseline latency
     */
    void slow(long sinceNanos, long nanos, long usualNanos);

    /**
     * Reports that the slowdown has ended.
     *
     * @param sinceNanos when the slowdown began
     * @param untilNanos when it ended
     * @param nanos the mean latency during the slowdown
     * @param usualNanos the baseline latency
     */
    void normal(long sinceNanos, long untilNanos, long nanos, long usualNanos);
  }

  private static final int SLOW_TIMES = 3;
  private static final int CALM_TIMES = 2;
  private static final long SLOW_NANOS_MORE = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long CALM_NANOS_MORE = TimeUnit.MILLISECONDS.toNanos(25);

  /** The number of consecutive checks that must agree before a transition. */
  private static final int LOOKS_TO_BEGIN = 2;

  private static final int LOOKS_TO_END = 3;

  /** The number of checks with samples that establish the baseline. */
  private static final int LOOKS_TO_LEARN = 5;

  /** The inverse weight of each check in the baseline's moving average. */
  private static final int LEARNING_PARTS = 32;

  /** A slowdown that lasts this long becomes the new baseline. */
  private static final long SLOW_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

  private long sumNanos;
  private long count;
  private long presentNanos;
  private long usualNanos;
  private int learned;
  private int looksThatDiffer;
  private long differsSince;
  private boolean slow;
  private long slowSince;
  private long slowSumNanos;
  private int slowLooks;
  private long lookedAt;

  /** Records one duration. */
  void add(long nanos) {
    sumNanos += nanos;
    count++;
  }

  /**
   * Evaluates the samples since the last check; call about once a second.
   *
   * @param oldestNanos the age of the oldest operation in flight, or 0 if there is none
   */
  void look(long oldestNanos, long now, Listener listener) {
    long before = lookedAt == 0 ? now : lookedAt;
    lookedAt = now;
    long mean = count == 0 ? 0 : sumNanos / count;
    boolean isSeen = count > 0 || oldestNanos > 0;
    presentNanos = isSeen ? Math.max(mean, oldestNanos) : presentNanos;
    long judgedNanos = isSeen ? presentNanos : 0;
    if (slow) {
      lookForEnd(judgedNanos, before, now, listener);
    } else if (learned >= LOOKS_TO_LEARN && isSlow(judgedNanos)) {
      differs(oldestNanos >= mean ? now - oldestNanos : before);
      if (looksThatDiffer >= LOOKS_TO_BEGIN) {
        slow = true;
        slowSince = differsSince;
        slowSumNanos = judgedNanos;
        slowLooks = 1;
        looksThatDiffer = 0;
        listener.slow(slowSince, presentNanos, usualNanos);
      }
    } else {
      looksThatDiffer = 0;
      learn(mean);
    }
    sumNanos = 0;
    count = 0;
  }

  private boolean isSlow(long nanos) {
    return nanos > SLOW_TIMES * usualNanos && nanos > usualNanos + SLOW_NANOS_MORE;
  }

  private void differs(long since) {
    if (looksThatDiffer++ == 0) {
      differsSince = since;
    }
  }

  private void learn(long mean) {
    if (count > 0) {
      long difference = mean - usualNanos;
      usualNanos += learned < LOOKS_TO_LEARN ? difference / ++learned : difference / LEARNING_PARTS;
    }
  }

  private void lookForEnd(long judgedNanos, long before, long now, Listener listener) {
    boolean calm = judgedNanos <= Math.max(CALM_TIMES * usualNanos, usualNanos + CALM_NANOS_MORE);
    if (calm) {
      differs(before);
    } else {
      looksThatDiffer = 0;
      slowSumNanos += judgedNanos;
      slowLooks++;
    }
    boolean lasts = now - slowSince > SLOW_NANOS_MAX;
    if (looksThatDiffer >= LOOKS_TO_END || lasts) {
      long took = slowSumNanos / slowLooks;
      listener.normal(slowSince, lasts ? now : differsSince, took, usualNanos);
      slow = false;
      looksThatDiffer = 0;
      usualNanos = lasts ? took : usualNanos;
    }
  }

  /** Returns the baseline latency, or 0 if it is not established yet. */
  long usualNanos() {
    return learned < LOOKS_TO_LEARN ? 0 : usualNanos;
  }

  /**
   * Returns the latency at the last check that saw activity or, during a slowdown, the mean since
   * it began.
   */
  long presentNanos() {
    return slow ? slowSumNanos / slowLooks : presentNanos;
  }

  /** Returns the duration of the current slowdown, or 0 if there is none. */
  long slowNanos(long now) {
    return slow ? now - slowSince : 0;
  }
}
