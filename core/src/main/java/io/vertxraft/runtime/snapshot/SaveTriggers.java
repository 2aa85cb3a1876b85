package io.vertxraft.runtime.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.SnapshotOptions;
import io.vertxraft.runtime.apply.LogSizes;
import io.vertxraft.spi.RaftScheduler;
import java.util.concurrent.TimeUnit;

/**
 * Decides when an automatic snapshot is due: by time, by the number or size of applied entries, or
 * because a follower needs one. Failures are retried with exponential backoff, so that a full disk
 * is not written to continuously. Confined to the node's context.
 */
final class SaveTriggers {
  private static final long WAIT_FIRST_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long WAIT_LONGEST_NANOS = TimeUnit.MINUTES.toNanos(5);

  /** The maximum backoff while a follower waits, because it may be needed for a quorum. */
  private static final long WAIT_WANTED_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final RaftScheduler scheduler;
  private final SnapshotOptions options;
  private final LogSizes sizes;
  private final Runnable due;
  private RaftScheduler.Timer interval;
  private RaftScheduler.Timer retry;
  private long newestIndex;
  private long newestSum;
  private boolean timeIsUp;
  private boolean wanted;
  private long waitNanos;
  private boolean stopped;

  /**
   * Creates triggers of which none is due.
   *
   * @param newestIndex the last index of the newest snapshot
   * @param due called when a snapshot may have become due
   */
  SaveTriggers(
      RaftScheduler scheduler,
      SnapshotOptions options,
      LogSizes sizes,
      long newestIndex,
      Runnable due) {
    this.scheduler = scheduler;
    this.options = options;
    this.sizes = sizes;
    this.newestIndex = newestIndex;
    this.newestSum = sizes.total();
    this.due = due;
  }

  /**
   * Starts the interval timer, or restarts it. The first delay is random, so that groups do not
   * save together.
   */
  void start() {
    if (interval != null) {
      interval.cancel();
    }
    long nanos = TimeUnit.MILLISECONDS.toNanos(options.getIntervalMs());
    if (nanos > 0 && !stopped) {
      armInterval(1 + scheduler.random(nanos), nanos);
    }
  }

  private void armInterval(long delay, long nanos) {
    interval =
        scheduler.schedule(
            delay,
            () -> {
              armInterval(nanos, nanos);
              timeIsUp = true;
              due.run();
            });
  }

  void stop() {
    stopped = true;
    if (interval != null) {
      interval.cancel();
    }
    cancelRetry();
  }

  /** Requests a snapshot for a follower, because there is none to offer. */
  void want() {
    if (!wanted && retry != null && waitNanos > WAIT_WANTED_NANOS) {
      waitNanos = WAIT_WANTED_NANOS;
      retryLater();
    }
    wanted = true;
    due.run();
  }

  /** Returns whether a follower is waiting for a snapshot. */
  boolean isWanted() {
    return wanted;
  }

  /**
   * Returns why a snapshot is due at {@code appliedIndex}, or null if none is or a backoff applies.
   *
   * @param owed why one is needed regardless of the options, or null
   */
  String reason(long appliedIndex, String owed) {
    if (stopped || retry != null) {
      return null;
    }
    if (owed != null) {
      return owed;
    }
    if (wanted) {
      return "a follower needs one";
    }
    if (options.getEntries() > 0 && appliedIndex - newestIndex >= options.getEntries()) {
      return format("%d entries since the last", appliedIndex - newestIndex);
    }
    if (options.getLogBytes() > 0 && sizes.total() - newestSum >= options.getLogBytes()) {
      return format("%d bytes of log since the last", sizes.total() - newestSum);
    }
    return timeIsUp ? format("intervalMs = %d has elapsed", options.getIntervalMs()) : null;
  }

  /**
   * Resets the triggers after a new snapshot.
   *
   * @param sum the total size of the entries applied when it was taken
   */
  void taken(long lastIndex, long sum) {
    newestIndex = lastIndex;
    newestSum = sum;
    timeIsUp = false;
    wanted = false;
    waitNanos = 0;
    cancelRetry();
  }

  /** Falls back to an older snapshot because the newest one is unreadable. */
  void lost(long newest) {
    newestIndex = newest;
  }

  /** Drops the pending triggers because too little has been applied since the last snapshot. */
  void nothingNew() {
    timeIsUp = false;
    wanted = false;
  }

  /** Backs off after a failed save. */
  void failed() {
    if (stopped) {
      return;
    }
    long longest = wanted ? WAIT_WANTED_NANOS : WAIT_LONGEST_NANOS;
    waitNanos = waitNanos == 0 ? WAIT_FIRST_NANOS : Math.min(2 * waitNanos, longest);
    retryLater();
  }

  private void retryLater() {
    cancelRetry();
    retry =
        scheduler.schedule(
            waitNanos,
            () -> {
              retry = null;
              due.run();
            });
  }

  private void cancelRetry() {
    if (retry != null) {
      retry.cancel();
      retry = null;
    }
  }
}
