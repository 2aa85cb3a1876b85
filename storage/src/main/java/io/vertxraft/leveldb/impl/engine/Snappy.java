package io.vertxraft.leveldb.impl.engine;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Decompresses Snappy blocks. Neither engine writes them, but other LevelDB programs do by default.
 *
 * <p>A block is a varint of its original size, followed by elements. The low two bits of an
 * element's first byte select a literal, or a copy of earlier output whose distance follows in one,
 * two or four bytes.
 */
final class Snappy {
  /** A copy of 64 bytes takes three. */
  private static final int EXPANSION_MAX = 22;

  /** From this value on, a literal's first byte gives the size of its length field. */
  private static final int LONG_LITERAL = 60;

  private Snappy() {}

  /**
   * Returns the original bytes, in little-endian order.
   *
   * @throws BufferUnderflowException if the block is malformed
   */
  static ByteBuffer uncompress(ByteBuffer in) {
    long bytesMax = Math.min(Integer.MAX_VALUE, (long) EXPANSION_MAX * in.remaining());
    byte[] out = new byte[Decoder.varint(in, (int) bytesMax)];
    int at = 0;
    while (at < out.length) {
      int tag = Byte.toUnsignedInt(in.get());
      int kind = tag & 3;
      int code = tag >>> 2;
      if (kind == 0) {
        long length = 1 + (code < LONG_LITERAL ? code : number(in, code - LONG_LITERAL + 1));
        require(length <= out.length - at);
        in.get(out, at, (int) length);
        at += (int) length;
      } else {
        int length = kind == 1 ? 4 + (code & 7) : 1 + code;
        long distance = number(in, 1 << (kind - 1)) | (kind == 1 ? (code >>> 3) << 8 : 0);
        require(distance > 0 && distance <= at && length <= out.length - at);
        // Byte by byte, because a copy may overlap its own output.
        for (int end = at + length; at < end; at++) {
          out[at] = out[at - (int) distance];
        }
      }
    }
    return ByteBuffer.wrap(out).order(ByteOrder.LITTLE_ENDIAN);
  }

  private static long number(ByteBuffer in, int bytes) {
    long value = 0;
    for (int i = 0; i < bytes; i++) {
      value |= Byte.toUnsignedLong(in.get()) << (Byte.SIZE * i);
    }
    return value;
  }

  private static void require(boolean wellFormed) {
    if (!wellFormed) {
      throw new BufferUnderflowException();
    }
  }
}
