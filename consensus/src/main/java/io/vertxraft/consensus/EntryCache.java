package io.vertxraft.consensus;

import io.vertxraft.protocol.LogEntries;
import io.vertxraft.protocol.LogEntry;

/** The newest entries of the log, contiguous, in a ring that grows by doubling. */
final class EntryCache {
  private static final int SLOTS_MIN = 64;

  private LogEntry[] ring = new LogEntry[SLOTS_MIN];
  private long firstIndex;
  private long nextIndex;
  private long bytes;

  /**
   * The last slice, kept until an entry is removed: storage and replication request the same one.
   */
  private LogEntries slice = LogEntries.none();

  private long sliceFrom;

  EntryCache(long nextIndex) {
    this.firstIndex = nextIndex;
    this.nextIndex = nextIndex;
  }

  /** Returns the index of the oldest cached entry, or the next index if the cache is empty. */
  long firstIndex() {
    return firstIndex;
  }

  /** Returns the encoded size of the cached entries. */
  long bytes() {
    return bytes;
  }

  LogEntry get(long index) {
    return ring[slot(index)];
  }

  void append(LogEntry entry) {
    if (nextIndex - firstIndex == ring.length) {
      resize(ring.length * 2);
    }
    ring[slot(nextIndex++)] = entry;
    bytes += entry.encodedBytes();
  }

  void truncateFrom(long index) {
    while (nextIndex > index && nextIndex > firstIndex) {
      nextIndex--;
      remove(nextIndex);
    }
    if (nextIndex > index) {
      nextIndex = index;
      firstIndex = index;
    }
  }

  void evictFirst() {
    remove(firstIndex++);
  }

  /** Evicts all entries before {@code index}. */
  void evictBefore(long index) {
    while (firstIndex < index && firstIndex < nextIndex) {
      evictFirst();
    }
    if (firstIndex < index) {
      firstIndex = index;
      nextIndex = index;
    }
  }

  /** Evicts all entries; the next entry has {@code index}. */
  void restart(long index) {
    while (firstIndex < nextIndex) {
      evictFirst();
    }
    firstIndex = index;
    nextIndex = index;
  }

  /** Returns the entries from {@code from} to {@code to} inclusive, which must be cached. */
  LogEntries slice(long from, long to) {
    int count = (int) (to - from + 1);
    if (sliceFrom != from || slice.size() != count) {
      slice = LogEntries.ofRing(ring, slot(from), count);
      sliceFrom = from;
    }
    return slice;
  }

  private void remove(long index) {
    int slot = slot(index);
    bytes -= ring[slot].encodedBytes();
    ring[slot] = null;
    slice = LogEntries.none();
  }

  /** Replaces a ring that is mostly empty by a smaller one. */
  void trim() {
    int slots = Math.max(SLOTS_MIN, 4 * Integer.highestOneBit((int) (nextIndex - firstIndex)));
    if (slots < ring.length) {
      resize(slots);
    }
  }

  private void resize(int slots) {
    LogEntry[] resized = new LogEntry[slots];
    for (long index = firstIndex; index < nextIndex; index++) {
      resized[(int) (index & (slots - 1))] = get(index);
    }
    ring = resized;
  }

  private int slot(long index) {
    return (int) (index & (ring.length - 1));
  }
}
