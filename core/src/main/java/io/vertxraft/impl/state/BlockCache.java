package io.vertxraft.impl.state;

import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Keeps the recently read parts of the files of all states of a node. A hit takes no lock. When the
 * cache is full, it evicts the oldest part that has not been used since its last turn. Thread-safe.
 */
public final class BlockCache {
  private static final int ENTRY_BYTES = 64;

  /** A larger part would displace too many others. */
  private static final int PARTS_MIN = 16;

  private static final int ROOM_PERCENT = 90;

  /** A part of a file. Readers find it in a slot of an array, which an eviction clears. */
  public static final class Entry {
    public final byte[] bytes;

    /** The slots of the parts that this one describes; none unless it is a head. */
    public final Entry[] parts;

    private final BooleanSupplier isDeleted;
    private final Entry[] slots;
    private final int slot;

    /** Racy, because a lost update only evicts the entry early. */
    private boolean isUsed;

    /** Creates an entry for a slot, with what tells whether its file has been deleted. */
    public Entry(BooleanSupplier isDeleted, Entry[] slots, int slot, byte[] bytes, Entry[] parts) {
      this.isDeleted = isDeleted;
      this.slots = slots;
      this.slot = slot;
      this.bytes = bytes;
      this.parts = parts;
    }

    /** Notes a hit. */
    public void use() {
      if (!isUsed) {
        isUsed = true;
      }
    }

    private long heapBytes() {
      return ENTRY_BYTES + bytes.length + (long) Integer.BYTES * parts.length;
    }
  }

  /** Oldest first. */
  private final ArrayDeque<Entry> entries = new ArrayDeque<>(0);

  private final LongSupplier bytesMax;
  private volatile long bytes;

  /** Creates a cache whose limit may change; call {@link #trim} after it has fallen. */
  public BlockCache(LongSupplier bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Returns the approximate memory of the cached parts. */
  public long bytes() {
    return bytes;
  }

  /** Returns whether a further part would evict none. */
  public boolean hasRoom() {
    return bytes < bytesMax.getAsLong() / 100 * ROOM_PERCENT;
  }

  /** Puts an entry into its slot, unless it is too large or another thread has filled that. */
  public synchronized void add(Entry entry) {
    if (entry.slots[entry.slot] == null && entry.heapBytes() <= bytesMax.getAsLong() / PARTS_MIN) {
      entry.slots[entry.slot] = entry;
      entries.add(entry);
      bytes += entry.heapBytes();
      evict();
    }
  }

  /** Evicts what exceeds the limit. */
  public void trim() {
    if (bytes > 0 && bytes > bytesMax.getAsLong()) {
      evict();
    }
  }

  private synchronized void evict() {
    long limit = bytesMax.getAsLong();
    // Readers may mark entries as fast as this unmarks them.
    for (int spared = entries.size(); bytes > limit; ) {
      Entry oldest = entries.remove();
      if (oldest.isUsed && spared-- > 0) {
        oldest.isUsed = false;
        entries.add(oldest);
      } else {
        drop(oldest);
      }
    }
  }

  /** Evicts the parts of all deleted files. */
  public synchronized void dropDeleted() {
    entries.stream().filter(entry -> entry.isDeleted.getAsBoolean()).forEach(this::drop);
    entries.removeIf(entry -> entry.slots[entry.slot] != entry);
  }

  private void drop(Entry entry) {
    entry.slots[entry.slot] = null;
    bytes -= entry.heapBytes();
  }
}
