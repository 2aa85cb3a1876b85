package io.vertxraft.impl.state;

/**
 * The two counts of states, or their growth, or their limits. A limit of 0 is none.
 *
 * @param heap what is on the heap
 * @param total all rows, wherever they are. Only a node that can keep files has a limit for it
 */
public record StateBytes(long heap, long total) {
  public static final StateBytes ZERO = new StateBytes(0, 0);

  /** For the log, and for the space that a storage keeps free. */
  private static final long VOLUME_BASE_BYTES = 1L << 30;

  /** The state's files, those that only snapshots still link, and the output of flushes. */
  private static final int PART_OF_VOLUME = 4;

  /** Ranks are ints, and a row counts more than 64 bytes. */
  static final long TOTAL_BYTES_MAX = 128L << 30;

  /** Some file systems vary their size, and other nodes record each new limit. */
  private static final int SIGNIFICANT_BITS = 6;

  /**
   * Returns the limits of a node.
   *
   * @param volumeBytes 0 if its storage keeps no files of states
   */
  public static StateBytes limits(long heapBytesMax, long volumeBytes) {
    if (heapBytesMax == 0 || volumeBytes <= 0) {
      return new StateBytes(heapBytesMax, 0);
    }
    long share = Math.min((volumeBytes - VOLUME_BASE_BYTES) / PART_OF_VOLUME, TOTAL_BYTES_MAX);
    long step = Math.max(1, Long.highestOneBit(share) >> SIGNIFICANT_BITS);
    return new StateBytes(heapBytesMax, Math.max(heapBytesMax, share / step * step));
  }

  public StateBytes plus(StateBytes other) {
    return new StateBytes(heap + other.heap, total + other.total);
  }

  public StateBytes minus(StateBytes other) {
    return new StateBytes(heap - other.heap, total - other.total);
  }

  /** Returns whether a state of this size has moved rows to files. */
  public boolean hasFiles() {
    return total > heap;
  }
}
