package io.vertxraft.runtime.snapshot;

/**
 * The bytes that a group has deleted, but that the file system does not report as free yet. Without
 * this credit, the group would delete more while a deletion is still in progress.
 *
 * <p>{@link SpaceReclaimer} calls {@link #add} after a deletion, {@link #observe} with each
 * measurement, and {@link #reset} once all deletions should have shown.
 */
final class FreedSpace {
  private long pendingBytes;
  private long lastUsableBytes;

  /** Returns the deleted bytes that no measurement has shown yet. */
  long pendingBytes() {
    return pendingBytes;
  }

  void add(long deletedBytes) {
    pendingBytes += deletedBytes;
  }

  /** Counts any growth of the usable space as the effect of the deletions. */
  void observe(long usableBytes) {
    long growth = Math.max(0, usableBytes - lastUsableBytes);
    pendingBytes = Math.max(0, pendingBytes - growth);
    lastUsableBytes = usableBytes;
  }

  void reset() {
    pendingBytes = 0;
  }
}
