package io.vertxraft.app.impl.rows;

import io.vertxraft.impl.process.HeapRegions;

/**
 * The heap that a large row takes beyond its bytes. G1 gives whole regions to an array that exceeds
 * half a region, so a row of 520 KiB takes 1 MiB of a heap of up to 2 GiB.
 */
public final class ArraySpace {
  private static final int HEADER_BYTES = 16;
  private static final int REGION_BYTES_MIN = 1 << 20;

  /** The heap that the limit of a state leaves free covers this much of the regions. */
  private static final int TOLERATED_PART = 5;

  private ArraySpace() {}

  /** Returns the bytes to count in addition to the length of an array, which may be null. */
  public static long padding(byte[] array) {
    return array == null || array.length + HEADER_BYTES <= REGION_BYTES_MIN / 2
        ? 0
        : padding(array.length, HeapRegions.BYTES);
  }

  static long padding(int length, long regionBytes) {
    long size = length + HEADER_BYTES;
    if (regionBytes == 0 || size <= regionBytes / 2) {
      return 0;
    }
    long taken = (size + regionBytes - 1) / regionBytes * regionBytes;
    return Math.max(0, taken - taken / TOLERATED_PART - length);
  }
}
