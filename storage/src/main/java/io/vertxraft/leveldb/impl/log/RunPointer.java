package io.vertxraft.leveldb.impl.log;

import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.protocol.UnknownFormatException;
import java.nio.ByteBuffer;

/**
 * The location of a long run in the {@link Journal}. The database stores the pointer instead of the
 * run, which avoids writing the run again to LevelDB's log and tables.
 *
 * <pre>
 *  0  u8   format version (2, which no {@linkplain RunCodec run} begins with)
 *  1  u64  number of the segment
 *  9  u32  offset of the run in it
 * 13  u32  its length
 * 17  u32  CRC32C over it
 * </pre>
 *
 * <p>The checksum only detects a segment that has been reused. The entries have their own checksums
 * for corruption.
 *
 * @param segment the segment number
 * @param at the offset in bytes
 * @param length the length in bytes
 * @param checksum the checksum of the run
 */
record RunPointer(long segment, int at, int length, int checksum) {
  private static final byte VERSION = 2;
  private static final int BYTES = 21;

  /** Returns whether a database record is a pointer. */
  static boolean is(byte[] key, byte[] value) {
    return Keys.isType(key, Keys.RUN) && value.length == BYTES && value[0] == VERSION;
  }

  /**
   * Returns a record that has passed the checksum of LevelDB or of its pointer.
   *
   * @throws UnknownFormatException if it is a run or a pointer of a later release
   */
  static byte[] requireKnown(byte[] key, byte[] value) {
    int version = value.length == 0 ? 0 : Byte.toUnsignedInt(value[0]);
    if (version > VERSION && Keys.isType(key, Keys.RUN)) {
      throw new UnknownFormatException(
          "the run of entries at index " + Keys.index(key), version, VERSION);
    }
    return value;
  }

  /** Decodes a record for which {@link #is} returned true. */
  static RunPointer decode(byte[] value) {
    ByteBuffer bytes = ByteBuffer.wrap(value, 1, BYTES - 1);
    return new RunPointer(bytes.getLong(), bytes.getInt(), bytes.getInt(), bytes.getInt());
  }

  byte[] encode() {
    return ByteBuffer.allocate(BYTES)
        .put(VERSION)
        .putLong(segment)
        .putInt(at)
        .putInt(length)
        .putInt(checksum)
        .array();
  }

  /** Returns whether these bytes are the run that the pointer was created for. */
  boolean holds(byte[] run) {
    return Digests.crc32c(run, 0, run.length) == checksum;
  }
}
