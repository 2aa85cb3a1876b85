package io.vertxraft.testkit.impl.sim;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.spi.DiskBudget;
import io.vertxraft.spi.Room;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import io.vertxraft.testkit.impl.snapshot.SnapshotMedium.Step;
import java.util.function.Supplier;

/**
 * The free space of a disk. A fault sets it directly. With a capacity, it follows the content
 * instead, and the disk has a {@link DiskBudget}.
 */
final class DiskRoom {
  /** Below this many free bytes the disk is low on space. */
  static final long LOW_BYTES = 1024 * 1024;

  /** With a capacity, snapshots leave this much free for the log. */
  private static final long SNAPSHOT_FLOOR_BYTES = LOW_BYTES / 2;

  /** What a disk holds: all bytes, its largest snapshot, and the number of groups. */
  record Content(long bytes, long snapshotBytes, int groups) {}

  private final String disk;
  private long freeBytes = Long.MAX_VALUE;
  private long capacity;
  private Supplier<Content> content;
  private DiskBudget budget;

  DiskRoom(String disk) {
    this.disk = disk;
  }

  long freeBytes() {
    return freeBytes;
  }

  /** Sets the free space, and returns whether the disk has crossed the low-space threshold. */
  boolean set(long bytes) {
    boolean wasLow = isLow();
    freeBytes = bytes;
    return wasLow != isLow();
  }

  /** Sets the size of the disk; {@link #use} then measures it. */
  void capacity(long bytes, Supplier<Content> newContent) {
    capacity = bytes;
    content = newContent;
  }

  /** Returns whether a step that handles {@code bytes} of a snapshot can be carried out. */
  boolean hasSpaceFor(Step step, long bytes) {
    return content == null
        ? !step.writes() || bytes <= freeBytes
        : step != Step.APPEND || bytes <= freeBytes - SNAPSHOT_FLOOR_BYTES;
  }

  /**
   * Like {@link #set}, after {@code bytes} were written; a negative number frees space. With a
   * capacity, also returns true if the headroom has fallen below a power of two.
   */
  boolean use(long bytes) {
    if (content != null) {
      Content held = content.get();
      int before = headroomBits();
      budget =
          DiskBudget.of(capacity - held.bytes(), LOW_BYTES, held.snapshotBytes(), held.groups());
      return set(capacity - held.bytes()) || headroomBits() < before;
    }
    return freeBytes != Long.MAX_VALUE && set(freeBytes - bytes);
  }

  private int headroomBits() {
    return budget == null
        ? Long.SIZE
        : Long.SIZE - Long.numberOfLeadingZeros(Math.max(0, budget.headroomBytes()));
  }

  boolean isLow() {
    return freeBytes < LOW_BYTES;
  }

  Room room() {
    String reason =
        isLow() ? format("disk '%s' has %d bytes free: free some space", disk, freeBytes) : "";
    return new Room(isLow(), freeBytes, reason, -1, budget == null ? 0 : LOW_BYTES, budget);
  }

  StorageException refusal() {
    return new StorageException(
        Kind.DISK_FULL,
        format(
            "disk '%s' has %d bytes free, nothing was written: free some space", disk, freeBytes));
  }
}
