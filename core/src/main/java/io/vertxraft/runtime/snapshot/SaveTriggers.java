package io.vertxraft.runtime.snapshot;

import static io.vertxraft.SnapshotOptions.DEFAULT_ENTRIES;
import static io.vertxraft.SnapshotOptions.DEFAULT_LOG_BYTES;
import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.SnapshotOptions;
import io.vertxraft.runtime.apply.LogSizes;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.spi.Room;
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

  /** A proportional trigger waits only while so many snapshots would fit on the disk. */
  private static final int SNAPSHOTS_OF_SPACE = 4;

  /** The wait ends well before the disk is low. */
  private static final long SPARE_BYTES_MIN = 1024L * 1024 * 1024;

  private static final int SPARE_PART_OF_DISK = 10;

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
   * @param newestBytes the size of the newest snapshot, without the files that the state shared
   */
  String reason(long appliedIndex, String owed, long newestBytes, Room room) {
    if (stopped || retry != null) {
      return null;
    }
    if (owed != null) {
      return owed;
    }
    if (wanted) {
      return "a follower needs one";
    }
    boolean waits = waitsForLog(newestBytes, room);
    if (isReached(appliedIndex - newestIndex, options.getEntries(), DEFAULT_ENTRIES, waits)) {
      return format("%d entries since the last", appliedIndex - newestIndex);
    }
    if (isReached(logBytes(), options.getLogBytes(), DEFAULT_LOG_BYTES, waits)) {
      return format("%d bytes of log since the last", logBytes());
    }
    return timeIsUp ? format("intervalMs = %d has elapsed", options.getIntervalMs()) : null;
  }

  /** Returns false if the options leave all snapshots to the application. */
  boolean areEnabled() {
    return options.getEntries() > 0 || options.getLogBytes() > 0 || options.getIntervalMs() > 0;
  }

  boolean isBackingOff() {
    return retry != null;
  }

  /** Returns the size of the entries that were applied since the newest snapshot. */
  long logBytes() {
    return sizes.total() - newestSum;
  }

  /** See section 5.1.2 of the Raft thesis. */
  private boolean waitsForLog(long newestBytes, Room room) {
    long spare =
        room.lowBytes() + Math.max(SPARE_BYTES_MIN, room.totalBytes() / SPARE_PART_OF_DISK);
    return options.isProportional()
        && logBytes() < newestBytes
        && (room.usableBytes() - spare) / SNAPSHOTS_OF_SPACE >= newestBytes;
  }

  private static boolean isReached(long growth, long limit, long defaultLimit, boolean waits) {
    return limit > 0 && growth >= limit && !(waits && limit == defaultLimit);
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
