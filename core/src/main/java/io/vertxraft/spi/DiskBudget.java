package io.vertxraft.spi;

/**
 * The disk space that the groups of one data directory may still take. Each group compares the
 * {@linkplain #headroomBytes() headroom} with what it could free, so the groups that would free
 * most are the first to save a snapshot and compact their logs.
 *
 * @param spareBytes the bytes that can be written before the space is nearly {@linkplain Room#low()
 *     low}; negative beyond that point
 * @param snapshotBytes the size of the directory's largest snapshot without shared files, for whose
 *     successor space is kept free
 * @param gainBytesMin what a group must be able to free for a snapshot to be worth taking
 */
public record DiskBudget(long spareBytes, long snapshotBytes, long gainBytesMin) {
  /** The part of the low-space threshold that covers the writes until a compaction takes effect. */
  private static final int MARGIN_PART = 4;

  /** The logs that are too short for a snapshot add up to at most this part of the margin. */
  private static final int SHORT_LOGS_PART = 4;

  /**
   * Returns the budget of a directory.
   *
   * @param usableBytes its free space
   * @param lowBytes the free space below which it accepts no entries
   * @param snapshotBytes the size of the largest among its groups' newest snapshots
   * @param groups the number of its open groups
   */
  public static DiskBudget of(long usableBytes, long lowBytes, long snapshotBytes, int groups) {
    long margin = lowBytes / MARGIN_PART;
    return new DiskBudget(
        usableBytes - lowBytes - margin,
        snapshotBytes,
        Math.max(1, margin / SHORT_LOGS_PART / Math.max(1, groups)));
  }

  /** Returns the bytes by which the logs may still grow; negative if they are too long already. */
  public long headroomBytes() {
    return spareBytes - snapshotBytes;
  }
}
