package io.vertxraft.runtime.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.spi.Room;

/**
 * A save that has failed for lack of disk space. The size of a snapshot is known only once it is
 * written, so a member tries, and then does not repeat the attempt while nothing has changed.
 *
 * @param lastIndex the index of the state
 * @param writtenBytes how much of the snapshot has fitted
 * @param usableBytes the free space that the attempt had, less what the log took meanwhile
 * @param wasAlone false if another group's save may have taken the space
 */
record Misfit(long lastIndex, long writtenBytes, long usableBytes, boolean wasAlone) {
  /** The free space must have grown by this part of what has fitted, and by the minimum. */
  private static final int GROWTH_PART = 8;

  private static final long GROWTH_BYTES_MIN = 64 * 1024;

  /** Returns null if the save had another cause, or the storage has no budget. */
  static Misfit of(Throwable cause, SnapshotSave save, Room after) {
    Room before = save.roomAtStart();
    return SnapshotCatalog.isFull(cause) && before.budget() != null
        ? new Misfit(
            save.lastIndex(),
            save.bytesDone(),
            Math.min(before.usableBytes(), after.usableBytes() + save.bytesDone()),
            save.isAlone())
        : null;
  }

  boolean wouldRepeat(long appliedIndex, Room room) {
    return appliedIndex == lastIndex && !hasMoreSpace(room);
  }

  /** Returns whether another attempt would find more space. */
  boolean hasMoreSpace(Room room) {
    return !wasAlone
        || room.usableBytes() - usableBytes >= GROWTH_BYTES_MIN + writtenBytes / GROWTH_PART;
  }

  /** Returns the text of the alarm, given the size of the previous snapshot. */
  String describe(long previousBytes) {
    return format(
        "the disk has no space for a snapshot, so the log cannot be compacted: the state takes more"
            + " than the %d bytes that fit%s. Enlarge the volume to three times the state plus 1"
            + " GiB, or free space on it; the member then resumes automatically",
        writtenBytes,
        previousBytes > writtenBytes ? format(", and took %d in the last one", previousBytes) : "");
  }
}
