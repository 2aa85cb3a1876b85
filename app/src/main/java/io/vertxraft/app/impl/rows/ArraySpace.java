package io.vertxraft.app.impl.rows;

/**
 * The heap that a large row may take beyond its bytes. G1 gives whole regions to an array that
 * exceeds half a region, so a row of 520 KiB takes 1 MiB of a heap of up to 2 GiB.
 *
 * <p>A leader counts for all members, whose regions may have any power of two from 1 MiB on. The
 * count therefore assumes the worst of them, and does not depend on the local JVM.
 */
public final class ArraySpace {
  private static final int HEADER_BYTES = 16;
  private static final int REGION_BYTES_MIN = 1 << 20;

  /** The heap that the limit of a state leaves free covers this much of the regions. */
  private static final int TOLERATED_PART = 5;

  private ArraySpace() {}

  /** Returns the bytes to count in addition to the length of an array, which may be null. */
  public static long padding(byte[] array) {
    if (array == null || array.length <= REGION_BYTES_MIN / 2 - HEADER_BYTES) {
      return 0;
    }
    long taken = 2 * Long.highestOneBit(array.length + (HEADER_BYTES - 1L));
    return Math.max(0, taken - taken / TOLERATED_PART - array.length);
  }
}
