package io.vertxraft.peer.impl;

import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * A rate limit in bytes per second that several queues share. Each queue has a {@link Lane}, and
 * lanes are served in request order. Never blocks: a lane that must wait is called back. Confined
 * to one context.
 */
final class Bandwidth {
  private static final Bandwidth UNLIMITED = new Bandwidth(null, null, null);

  private final TokenBucket bucket;
  private final Timers timers;
  private final LongAdder delayed;

  /** The clock and timers, which tests replace. */
  interface Timers {
    /** A monotonic clock. */
    long nanoTime();

    /** Runs {@code task} once on this context, after at least {@code delayMs}. */
    long start(long delayMs, Runnable task);

    /** Cancels a timer, unless it has already fired. */
    void cancel(long id);

    /** Returns the real clock and timers. */
    static Timers of(Vertx vertx) {
      return new Timers() {
        @Override
        public long nanoTime() {
          return System.nanoTime();
        }

        @Override
        public long start(long delayMs, Runnable task) {
          return vertx.setTimer(delayMs, id -> task.run());
        }

        @Override
        public void cancel(long id) {
          vertx.cancelTimer(id);
        }
      };
    }
  }

  private Bandwidth(TokenBucket bucket, Timers timers, LongAdder delayed) {
    this.bucket = bucket;
    this.timers = timers;
    this.delayed = delayed;
  }

  /** Returns an instance without a limit. */
  static Bandwidth unlimited() {
    return UNLIMITED;
  }

  /**
   * Returns a limit of {@code bytesPerSecond}, or no limit if that is 0.
   *
   * @param delayed counts the messages that had to wait
   */
  static Bandwidth of(long bytesPerSecond, Timers timers, LongAdder delayed) {
    return bytesPerSecond == 0
        ? UNLIMITED
        : new Bandwidth(new TokenBucket(bytesPerSecond, timers.nanoTime()), timers, delayed);
  }

  /**
   * Creates the lane for one queue.
   *
   * @param resume called when the waiting message may be sent
   */
  Lane lane(Runnable resume) {
    return new Lane(resume);
  }

  /** One queue's access to the limit. */
  final class Lane {
    private final Runnable resume;
    private boolean granted;
    private long timer;
    private long takenBytes;

    private Lane(Runnable resume) {
      this.resume = resume;
    }

    /** Returns whether there is a limit, in which case messages are admitted one at a time. */
    boolean isLimited() {
      return bucket != null;
    }

    /**
     * Returns whether the next message may be sent now, in which case the caller must send it.
     * Otherwise the caller is called back and asks again for the same message.
     */
    boolean admits(long bytes) {
      if (bucket == null) {
        return true;
      }
      if (takenBytes == 0) {
        takenBytes = bytes;
        long waitNanos = bucket.take(bytes, timers.nanoTime());
        granted = waitNanos == 0;
        if (!granted) {
          delayed.increment();
          // Round up. Any excess delay becomes credit for the next message.
          long waitMs = TimeUnit.NANOSECONDS.toMillis(waitNanos) + 1;
          timer = timers.start(waitMs, this::grant);
        }
      }
      if (granted) {
        granted = false;
        takenBytes = 0;
        return true;
      }
      return false;
    }

    private void grant() {
      granted = true;
      resume.run();
    }

    /** Cancels the pending reservation, because its message will not be sent. */
    void leave() {
      if (takenBytes > 0) {
        timers.cancel(timer);
        bucket.giveBack(takenBytes);
        takenBytes = 0;
        granted = false;
      }
    }
  }
}
