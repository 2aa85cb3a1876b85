package io.vertxraft.impl.layers;

import io.vertxraft.impl.state.BlockCache;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Reads the head of a {@link Layer}, which locates its parts: the blocks, and then the pages of its
 * filter. After their numbers, it has a row for each part and one for the end, with the offset, the
 * sum of the weights before it, and the offset of its <em>low key</em>. Those keys follow. Each is
 * above the keys of the previous block, and at most the first of its own.
 */
record Head(byte[] bytes, BlockCache.Entry[] parts) {
  static final int ROWS_AT = 2 * Integer.BYTES;
  static final int ROW_BYTES = 3 * Integer.BYTES;

  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

  static int intAt(byte[] bytes, int offset) {
    return (int) INTS.get(bytes, offset);
  }

  static int partsIn(byte[] head) {
    return intAt(head, 0) + intAt(head, Integer.BYTES);
  }

  int blocks() {
    return intAt(bytes, 0);
  }

  int filterPages() {
    return intAt(bytes, Integer.BYTES);
  }

  int offset(int part) {
    return intAt(bytes, ROWS_AT + part * ROW_BYTES);
  }

  int weightBefore(int block) {
    return intAt(bytes, ROWS_AT + block * ROW_BYTES + Integer.BYTES);
  }

  private int lowKeyAt(int block) {
    return ROWS_AT
        + (parts.length + 1) * ROW_BYTES
        + intAt(bytes, ROWS_AT + block * ROW_BYTES + 2 * Integer.BYTES);
  }

  byte[] lowKey(int block) {
    return Arrays.copyOfRange(bytes, lowKeyAt(block), lowKeyAt(block + 1));
  }

  /** Returns the block in which a key belongs. */
  int blockOf(byte[] key) {
    int low = 0;
    int high = blocks() - 1;
    while (low < high) {
      int at = (low + high + 1) >>> 1;
      if (Arrays.compareUnsigned(bytes, lowKeyAt(at), lowKeyAt(at + 1), key, 0, key.length) <= 0) {
        low = at;
      } else {
        high = at - 1;
      }
    }
    return low;
  }
}
