package io.vertxraft.impl.layers;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Reads the changes in a block of a {@link Layer}. Each is the length of its key, the key and the
 * value. A directory follows, with the offset of each change and the sum of the weights up to it,
 * and then their number. A change that exceeds a block has one to itself, so 16 bits suffice.
 */
final class Block {
  static final int SLOT_BYTES = 2 * Short.BYTES;

  /** The number of changes, and the checksum. */
  static final int TRAILER_BYTES = Short.BYTES + Layer.CHECKSUM_BYTES;

  private static final VarHandle SHORTS =
      MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.BIG_ENDIAN);

  private final byte[] bytes;
  private final int count;
  private final int directory;

  Block(byte[] bytes) {
    this.bytes = bytes;
    this.count = shortAt(bytes.length - TRAILER_BYTES);
    this.directory = bytes.length - TRAILER_BYTES - count * SLOT_BYTES;
  }

  private short shortAt(int offset) {
    return (short) SHORTS.get(bytes, offset);
  }

  int count() {
    return count;
  }

  private int start(int at) {
    return at == count ? directory : shortAt(directory + at * SLOT_BYTES);
  }

  /** Returns the sum of the weights before a position. */
  int weightBefore(int at) {
    return at == 0 ? 0 : shortAt(directory + at * SLOT_BYTES - Short.BYTES);
  }

  int weight(int at) {
    return weightBefore(at + 1) - weightBefore(at);
  }

  /** Returns the offset of a key in the high half, and the offset after it in the low half. */
  private long keyRange(int at) {
    int offset = start(at);
    int length = 0;
    for (int shift = 0, next = -1; next < 0; shift += 7) {
      next = bytes[offset++];
      length |= (next & 0x7f) << shift;
    }
    return ((long) offset << Integer.SIZE) | (offset + length);
  }

  byte[] key(int at) {
    long range = keyRange(at);
    return Arrays.copyOfRange(bytes, (int) (range >>> Integer.SIZE), (int) range);
  }

  byte[] value(int at) {
    return Arrays.copyOfRange(bytes, (int) keyRange(at), start(at + 1));
  }

  /** Returns the position of a key, or the complement of the one that it would get. */
  int find(byte[] key) {
    int low = 0;
    int high = count - 1;
    while (low <= high) {
      int at = (low + high) >>> 1;
      long range = keyRange(at);
      int order =
          Arrays.compareUnsigned(
              bytes, (int) (range >>> Integer.SIZE), (int) range, key, 0, key.length);
      if (order == 0) {
        return at;
      } else if (order < 0) {
        low = at + 1;
      } else {
        high = at - 1;
      }
    }
    return ~low;
  }

  /** Returns the number of changes below a key. */
  int countBelow(byte[] key) {
    int at = find(key);
    return at < 0 ? ~at : at;
  }
}
