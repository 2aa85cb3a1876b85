package io.vertxraft.runtime.snapshot;

import io.vertxraft.spi.DiskBudget;
import io.vertxraft.spi.Room;

/**
 * Decides what a group gives up for the {@link DiskBudget} of its directory. A group is under
 * pressure once it could free more than the headroom. For example, with a headroom of 300 MiB, a
 * group with 200 MiB of new log and an older snapshot of 150 MiB deletes that snapshot. With the
 * headroom then at 450 MiB, it saves when its log has grown to 325 MiB.
 *
 * @param snapshotBytes the size of the newest snapshot, without the files that the state shared
 * @param logBytes the size of the entries after it and of the shared files replaced since, which
 *     only another snapshot frees
 * @param expendableBytes the size of the older snapshots and of the entries before the newest
 * @param freeingBytes what the group has just given up, which the measured space may not show yet
 */
record DiskPressure(
    Room room, long snapshotBytes, long logBytes, long expendableBytes, long freeingBytes) {
  /** A snapshot must free at least this part of its own size, which bounds its cost per write. */
  private static final int GAIN_PART = 16;

  /** Returns whether the group is to keep only its newest snapshot, and compact up to that. */
  boolean isPresent() {
    return logBytes + expendableBytes - freeingBytes > room.budget().headroomBytes();
  }

  /** Returns whether it is to save, because giving up all that is expendable would not suffice. */
  boolean needsSnapshot() {
    return isWorthwhile(logBytes)
        && logBytes - expendableBytes - freeingBytes > room.budget().headroomBytes();
  }

  /**
   * Returns whether it is to give up what followers still need. That comes last, when writes are
   * about to stop or the next snapshot lacks space, because such a follower must start over.
   */
  boolean abandonsFollowers() {
    DiskBudget budget = room.budget();
    boolean isUrgent =
        budget.spareBytes() < -freeingBytes
            || (needsSnapshot() && budget.headroomBytes() < -freeingBytes);
    // After a restart, the entries before the snapshot count as 0.
    return isUrgent && (room.low() || expendableBytes == 0 || isWorthwhile(expendableBytes));
  }

  /**
   * Returns whether the rest of a due snapshot would leave the space low, so that entries must
   * wait.
   */
  boolean pausesLog(long unwrittenBytes) {
    return needsSnapshot()
        && room.usableBytes() + freeingBytes + expendableBytes - unwrittenBytes < room.lowBytes();
  }

  boolean isWorthwhile(long gainBytes) {
    return gainBytes >= Math.max(room.budget().gainBytesMin(), snapshotBytes / GAIN_PART);
  }
}
