package io.vertxraft.leveldb.impl.directory;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.spi.DiskBudget;
import io.vertxraft.spi.Room;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Protects LevelDB from a full disk. The native engine writes through memory maps, so running out
 * of space crashes the process with SIGBUS. Confined to the writer thread, except for {@link
 * #requireFloor}.
 *
 * <p>There are two limits. Below {@code freeSpaceBytesMin}, space is <em>low</em>: members stop
 * appending entries, but terms, votes and truncations are still written. Below the <em>floor</em>,
 * nothing is written to LevelDB. The floor covers LevelDB's background writes after a last batch:
 * its log and the flush of two memtables (three write buffers), and one level-0 compaction of at
 * most the twelve files at which it stops writers plus one (thirteen write buffers), together with
 * the overlapping part of level 1 or a compaction of a deeper level (64 MiB).
 *
 * <p>A {@link DiskQuota} makes the space low and drives the budget as the free space does. The
 * floor does not apply to it, because a directory that has filled its quota must still start and
 * compact.
 *
 * <p>Another program that consumes more than the floor between two checks can still cause a crash.
 * Use a dedicated file system, or quotas for other programs.
 */
public final class DiskSpaceGuard {
  private static final int FLOOR_WRITE_BUFFERS = 16;
  private static final long FLOOR_BYTES = 64L * 1024 * 1024;

  /** The minimum gap between the two limits, reserved for terms, votes and truncations. */
  private static final long RESERVE_BYTES = 32L * 1024 * 1024;

  /**
   * A volume should hold this many snapshots of each group, beside twice the low-space threshold.
   */
  private static final int SNAPSHOTS_PER_VOLUME = 3;

  private final Path home;
  private final SnapshotSizes snapshots;
  private final FreeSpace freeSpace;
  private final DiskQuota quota;
  private final long floorBytes;
  private final long lowBytes;
  private final long journalBytes;
  private Room room = Room.UNLIMITED;

  /** The free space and the capacity that the file system has last reported. */
  private long reportedBytes = Long.MAX_VALUE;

  private long reportedTotalBytes = -1;

  public DiskSpaceGuard(
      Path home,
      StorageSettings settings,
      FreeSpace freeSpace,
      DiskQuota quota,
      SnapshotSizes snapshots) {
    this.quota = quota;
    this.snapshots = snapshots;
    this.home = home;
    this.freeSpace = freeSpace;
    this.floorBytes = floorBytes(settings);
    this.lowBytes = lowBytes(settings);
    this.journalBytes = settings.journalBytes();
  }

  public static long floorBytes(StorageSettings settings) {
    return (long) FLOOR_WRITE_BUFFERS * settings.writeBufferBytes() + FLOOR_BYTES;
  }

  static long lowBytes(StorageSettings settings) {
    return Math.max(settings.freeSpaceBytesMin(), snapshotFloorBytes(settings));
  }

  public DiskQuota quota() {
    return quota;
  }

  /** Returns the space that snapshots must leave free: the floor plus the reserve. */
  public static long snapshotFloorBytes(StorageSettings settings) {
    return floorBytes(settings) + RESERVE_BYTES;
  }

  /** Fails if the file system is so small that space would be low even if it were empty. */
  public void requireLargeEnough() throws IOException {
    long total = freeSpace.totalBytes(home);
    long needed = lowBytes + journalBytes;
    if (total < needed) {
      throw new StorageException(
          Kind.DISK_FULL,
          format(
              "storage directory '%s' is on a file system of %d bytes, which is too small:"
                  + " %d are reserved (freeSpaceBytesMin) and the journal needs %d. Provide %d"
                  + " bytes plus space for the log and snapshots, or lower freeSpaceBytesMin and"
                  + " writeBufferBytes",
              home, total, lowBytes, journalBytes, needed));
    }
  }

  /**
   * Measures the free space, on the file system or within the quota, whichever is nearer to being
   * low. A low state ends only at one eighth above the threshold.
   */
  public Room look() throws IOException {
    long reported = freeSpace.usableBytes(home);
    // The size rarely changes, so it is not measured again before every write.
    if (reportedTotalBytes < reported || reported > reportedBytes) {
      reportedTotalBytes = freeSpace.totalBytes(home);
    }
    reportedBytes = reported;
    long limit = quota.limitBytes();
    long withinQuota = quota.usableBytes();
    // Under a small quota, the usual threshold would never allow an entry.
    long lowOfQuota = Math.min(lowBytes, limit / 2);
    boolean isQuota = limit != DiskQuota.NONE && withinQuota - lowOfQuota < reported - lowBytes;
    long usable = isQuota ? withinQuota : reported;
    long threshold = isQuota ? lowOfQuota : lowBytes;
    long total = isQuota ? limit : reportedTotalBytes;
    boolean low = usable < (room.low() ? resumeBytes(threshold) : threshold);
    room =
        new Room(
            low,
            usable,
            low ? lowReason(usable, threshold, isQuota) : "",
            total == Long.MAX_VALUE ? -1 : total,
            threshold,
            DiskBudget.of(usable, threshold, snapshots.largestBytes(), snapshots.groups()));
    return room;
  }

  private static long resumeBytes(long threshold) {
    return threshold + threshold / 8;
  }

  /** Returns the last measurement. */
  public Room last() {
    return room;
  }

  /** Returns whether the last measurement was at least twice the threshold of low space. */
  public boolean isAmple() {
    return room.usableBytes() / 2 >= lowBytes;
  }

  /** Returns whether the last measurement was below the floor. */
  public boolean isBelowFloor() {
    return reportedBytes < floorBytes;
  }

  /** Returns how much could still be written at the last measurement, even if space was low. */
  public long reserveBytes() {
    return Math.max(
        0, Math.min(reportedBytes - floorBytes, room.usableBytes() - DiskQuota.FLOOR_BYTES));
  }

  /** Returns the size of the file system at the last measurement, or the quota if it is smaller. */
  public long volumeBytes() {
    return Math.min(reportedTotalBytes, quota.limitBytes());
  }

  /** Runs {@link DiskQuota#maintain} with the last measurement. */
  public boolean maintainQuota() {
    return quota.maintain(reportedBytes, room.low());
  }

  /**
   * Checks the floor again on the thread that is about to call LevelDB. An fsync or a queue may
   * have delayed that call for seconds since the writer's check. From any thread.
   *
   * @throws ShortageException if less than the floor is free
   */
  public void requireFloor() throws ShortageException {
    long usable;
    try {
      usable = freeSpace.usableBytes(home);
    } catch (IOException | RuntimeException e) {
      // The writer's own checks report that.
      return;
    }
    if (usable < floorBytes) {
      throw new ShortageException(
          new IOException(format("%d bytes are free, LevelDB needs %d", usable, floorBytes)));
    }
  }

  private String lowReason(long usable, long threshold, boolean isQuota) {
    long stateBytes = snapshots.totalBytes();
    return format(
        "storage directory '%s' has %d bytes free %s, and accepts no entries since less than"
            + " %d were free (freeSpaceBytesMin). It resumes automatically once %d more are free."
            + " If its own compaction does not achieve that, free some space or enlarge the"
            + " %s%s",
        home,
        usable,
        isQuota ? "within " + quota.describe() : "on disk",
        threshold,
        resumeBytes(threshold) - usable,
        isQuota ? "quota" : "volume",
        stateBytes == 0
            ? ""
            : format(
                ": the state has at least the %d bytes of its last snapshots, and so needs at least %d",
                stateBytes, SNAPSHOTS_PER_VOLUME * stateBytes + 2 * lowBytes));
  }

  /**
   * Measures the free space before {@code bytes} are written.
   *
   * @return the error if they must not be written, else null
   */
  public StorageException refusal(long bytes) throws IOException {
    Room unused = look();
    long usable = reportedBytes;
    if (usable >= floorBytes + bytes) {
      return null;
    }
    return new StorageException(
        Kind.DISK_FULL,
        format(
            "storage directory '%s' has %d bytes free on disk, too few to write%s:"
                + " %d are reserved because a full disk can crash LevelDB. Nothing was written."
                + " To continue, free some space; a running member resumes automatically",
            home, usable, bytes == 0 ? "" : " " + bytes + " more", floorBytes));
  }
}
