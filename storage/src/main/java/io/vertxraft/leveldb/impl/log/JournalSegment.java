package io.vertxraft.leveldb.impl.log;

import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.protocol.UnknownFormatException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The header of a {@link Journal} file. The file has a header of 512 bytes, then consecutive
 * records, then leftovers from its earlier use.
 *
 * <pre>
 * header, big-endian                                  record, big-endian
 *  0  u32  magic                                       0  u32  CRC32C over generation, number
 *  4  u32  format version (1)                                  and everything after this field
 *  8  u64  generation                                  4  u32  length of the changes in bytes
 * 16  u64  number                                      8  u64  sequence number before the changes
 * 24  u64  sequence number before the first record    16  u32  number of changes
 * 32  u64  sequence number durable in LevelDB         20       the {@link ChangeBatch}
 * 40  u64  newest LevelDB log with such changes
 * 48  u32  CRC32C over the preceding bytes
 * </pre>
 *
 * <p>Sequence numbers are LevelDB's own: it counts the changes that it receives, and each of them
 * is journaled first.
 *
 * @param generation increases with each {@linkplain Journal#restart restart}, so that records of
 *     earlier generations are never replayed
 * @param number the segment number: consecutive within a generation, and higher in later
 *     generations
 * @param start the sequence number of the last change before this segment
 * @param durable the sequence number up to which all changes are durable in LevelDB
 * @param durableLog the newest LevelDB log that may hold such changes; later logs hold only later
 *     changes
 */
public record JournalSegment(
    long generation, long number, long start, long durable, long durableLog) {
  /**
   * The replay window: how many of the newest segments may hold changes that the database lacks.
   * Older segments are kept only for their long runs.
   */
  public static final int RECENT = 4;

  public static final int HEADER_BYTES = 512;
  static final int RECORD_HEADER_BYTES = 20;
  public static final int LENGTH_AT = 4;
  static final int SEQUENCE_AT = 8;
  static final int COUNT_AT = 16;

  private static final int MAGIC = 0x524a5301;
  private static final int VERSION = 1;
  private static final int CRC_AT = 48;

  ByteBuffer encode() {
    ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
    header.putInt(MAGIC).putInt(VERSION).putLong(generation).putLong(number);
    header.putLong(start).putLong(durable).putLong(durableLog);
    header.putInt(CRC_AT, Digests.crc32c(header.array(), 0, CRC_AT));
    return header.clear();
  }

  /**
   * Decodes a header. Returns null if it is missing or corrupt.
   *
   * @throws UnknownFormatException if a later release has written it
   */
  public static JournalSegment decode(byte[] file) {
    if (file.length < HEADER_BYTES) {
      return null;
    }
    ByteBuffer header = ByteBuffer.wrap(file);
    if (header.getInt() != MAGIC || header.getInt(CRC_AT) != Digests.crc32c(file, 0, CRC_AT)) {
      return null;
    }
    int version = header.getInt();
    if (version != VERSION) {
      throw new UnknownFormatException("a segment in db/journal", version, VERSION);
    }
    return new JournalSegment(
        header.getLong(), header.getLong(), header.getLong(), header.getLong(), header.getLong());
  }

  /** Returns a checksum seeded for this segment, to be updated with the rest of a record. */
  CRC32C recordChecksum() {
    CRC32C crc = new CRC32C();
    crc.update(ByteBuffer.allocate(2 * Long.BYTES).putLong(generation).putLong(number).flip());
    return crc;
  }
}
