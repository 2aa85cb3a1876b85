package io.vertxraft.leveldb.impl.directory;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.logging.Logs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A limit on the size of a storage directory that its file system does not report. The operator
 * states it, or a write shows it by failing although ample space is reported. Thread-safe.
 *
 * <p>Freeing space takes space, for a snapshot and for LevelDB. So while no limit is known, a
 * directory keeps a {@link Ballast}, which the failed write and every start release.
 *
 * <p>A learned limit may be wrong or outdated. If it stops the appends or a snapshot, and the size
 * no longer changes, the ballast tries to grow beyond it, and success ends it. Otherwise it ends
 * after a day: trying earlier would fill the quota under a member that is writing.
 */
public final class DiskQuota implements AutoCloseable {
  /** The value of a limit that does not exist. */
  public static final long NONE = Long.MAX_VALUE;

  /** The part of a quota that snapshots leave to terms, votes and truncations. */
  public static final long FLOOR_BYTES = 16L << 20;

  static final long BALLAST_BYTES = 64L << 20;

  /** A smaller directory has no ballast. */
  static final long BALLAST_FROM_BYTES = 64L << 20;

  private static final System.Logger LOG = Logs.of(DiskQuota.class);
  private static final long LIFE_NANOS = TimeUnit.DAYS.toNanos(1);

  /** For so long, a file system may still count deleted files, so a failure lowers no limit. */
  private static final long FREEING_NANOS = TimeUnit.MINUTES.toNanos(1);

  private static final long PAUSE_NANOS_MIN = TimeUnit.SECONDS.toNanos(2);
  private static final long PAUSE_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);
  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** A smaller change of the size is no progress of a snapshot or a compaction. */
  private static final long PROGRESS_BYTES = 1L << 20;

  private final Path home;
  private final FreeSpace freeSpace;
  private final long statedBytes;
  private final long lowBytes;
  private final long floorBytes;
  private final LongSupplier nanoTime;
  private final DirectoryUsage usage;
  private final Ballast ballast;

  /** Whether this process owns the directory, and so may change it. */
  private boolean isOpen;

  private volatile long learnedBytes = NONE;
  private long learnedAt;
  private long recordedBytes = NONE;

  /** Until when a refused snapshot is taken to be still wanted. */
  private volatile long snapshotWaitsUntil;

  /** When the ballast may grow next. */
  private long growsAt;

  private long pauseNanos = PAUSE_NANOS_MIN;

  /** The size of the directory when the current pause began. */
  private long pausedWithBytes;

  /** Creates the quota of a directory, without reading it. */
  public DiskQuota(
      Path home, StorageSettings settings, FreeSpace freeSpace, LongSupplier nanoTime) {
    this.home = home;
    this.freeSpace = freeSpace;
    this.statedBytes = settings.quotaBytes() == 0 ? NONE : settings.quotaBytes();
    this.lowBytes = DiskSpaceGuard.lowBytes(settings);
    this.floorBytes = DiskSpaceGuard.floorBytes(settings);
    this.nanoTime = nanoTime;
    this.usage = new DirectoryUsage(home, nanoTime);
    this.ballast = new Ballast(home);
    this.snapshotWaitsUntil = nanoTime.getAsLong();
  }

  /** Frees the ballast of an earlier process and reads its limit. Call once the lock is held. */
  public synchronized void open() throws IOException {
    ballast.release();
    LearnedLimit found = LearnedLimit.read(home);
    recordedBytes = found.bytes();
    learnedBytes = statedBytes == NONE ? found.bytes() : NONE;
    learnedAt = nanoTime.getAsLong() - found.ageNanos();
    growsAt = nanoTime.getAsLong();
    isOpen = true;
  }

  /** Frees the ballast. Call before the lock is released. */
  @Override
  public synchronized void close() {
    if (isOpen) {
      ballast.release();
      record();
      isOpen = false;
    }
  }

  /** Returns the size that the directory may have, or {@link #NONE}. */
  public long limitBytes() {
    return Math.min(statedBytes, learnedBytes);
  }

  /** Returns the bytes by which the directory may still grow, or {@link #NONE}. */
  public long usableBytes() {
    if (limitBytes() == NONE) {
      return NONE;
    }
    synchronized (this) {
      return limitBytes() == NONE ? NONE : Math.max(0, limitBytes() - usage.bytes());
    }
  }

  /** Names the limit and its origin. */
  public String describe() {
    return learnedBytes < statedBytes
        ? format("the limit of %d bytes at which a write has failed", learnedBytes)
        : format("its quota of %d bytes (quotaBytes)", statedBytes);
  }

  /** Records that the limit has refused a snapshot, which is a reason to test a learned one. */
  public void snapshotRefused() {
    snapshotWaitsUntil = nanoTime.getAsLong() + 2 * PAUSE_NANOS_MAX;
  }

  /** Learns from a failed write if its cause is a full disk or quota, and frees the ballast. */
  public synchronized void writeFailed(Throwable cause) {
    if (!isOpen || !StorageErrors.isFull(cause)) {
      return;
    }
    boolean isHidden = reportedBytes() >= floorBytes;
    long reached = usage.measure() + ballast.bytes();
    ballast.release();
    long now = nanoTime.getAsLong();
    if (isHidden && learnedBytes == NONE) {
      pauseNanos = PAUSE_NANOS_MIN;
      SafeLog.log(LOG, System.Logger.Level.WARNING, advice(reached), null);
    }
    if (isHidden
        && (learnedBytes == NONE || reached > learnedBytes || now - learnedAt >= FREEING_NANOS)) {
      learnedBytes = reached;
      learnedAt = now;
      record();
    }
    pause(now);
  }

  private String advice(long reached) {
    return format(
        "a write to storage directory '%s' has failed for lack of space at a size of %d bytes,"
            + " although its file system reports %d bytes as free. The member keeps the directory"
            + " below that size for a day. If it has a quota, state that as quotaBytes",
        home, reached, reportedBytes());
  }

  private long reportedBytes() {
    try {
      return freeSpace.usableBytes(home);
    } catch (IOException | RuntimeException e) {
      // The writer's own checks report that.
      return 0;
    }
  }

  private void record() {
    if (recordedBytes != learnedBytes && LearnedLimit.write(home, learnedBytes)) {
      recordedBytes = learnedBytes;
    }
  }

  private void pause(long now) {
    pausedWithBytes = usage.bytes();
    growsAt = now + pauseNanos;
  }

  /**
   * Takes one short step to keep the ballast, or to test a learned limit.
   *
   * @param reportedBytes the free space that the file system has last reported
   * @param isLow whether appends have stopped
   * @return whether another step is due
   */
  public synchronized boolean maintain(long reportedBytes, boolean isLow) {
    long now = nanoTime.getAsLong();
    if (!isOpen || now - growsAt < 0) {
      return false;
    }
    record();
    boolean grows =
        learnedBytes == NONE ? keepsBallast(reportedBytes, now) : tests(reportedBytes, isLow, now);
    try {
      if (grows) {
        ballast.grow();
      }
      return grows;
    } catch (IOException e) {
      if (learnedBytes != NONE) {
        pauseNanos = Math.min(2 * pauseNanos, PAUSE_NANOS_MAX);
      }
      writeFailed(e);
      ballast.release();
      pause(now);
      return false;
    }
  }

  /**
   * Returns whether the ballast must grow. It yields to a shortage that the file system reports.
   */
  private boolean keepsBallast(long reportedBytes, long now) {
    if (reportedBytes / 2 < lowBytes && ballast.bytes() > 0) {
      ballast.release();
    }
    boolean grows =
        statedBytes == NONE
            && ballast.bytes() < BALLAST_BYTES
            && (reportedBytes - 2 * BALLAST_BYTES) / 2 >= lowBytes
            && (ballast.bytes() > 0 || usage.bytes() >= BALLAST_FROM_BYTES);
    if (!grows) {
      growsAt = now + LOOK_NANOS;
    }
    return grows;
  }

  /** Returns whether the ballast must grow to test the learned limit, and ends a refuted one. */
  private boolean tests(long reportedBytes, boolean isLow, long now) {
    long used = usage.bytes();
    boolean obstructs = isLow || snapshotWaitsUntil - now > 0;
    if (!isLow && now - learnedAt >= LIFE_NANOS) {
      forget();
    } else if (!obstructs || Math.abs(used - pausedWithBytes) >= PROGRESS_BYTES) {
      ballast.release();
      pause(now);
    } else if (used + ballast.bytes() >= learnedBytes + FLOOR_BYTES || reportedBytes < lowBytes) {
      forget();
    } else {
      return true;
    }
    return false;
  }

  private void forget() {
    String text = format("storage directory '%s' no longer keeps to %s", home, describe());
    ballast.release();
    learnedBytes = NONE;
    record();
    SafeLog.log(LOG, System.Logger.Level.INFO, text, null);
  }
}
