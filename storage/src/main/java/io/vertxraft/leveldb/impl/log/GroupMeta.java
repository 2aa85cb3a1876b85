package io.vertxraft.leveldb.impl.log;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.protocol.CorruptEntryException;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.UnknownFormatException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * The database record with a group's hard state and log bounds. It is written in the same batch as
 * the entries that it describes, except by batches that only append. The log can therefore extend
 * beyond the last index in this record, to the end of its runs.
 *
 * <pre>
 *  0  u8   format version (2)
 *  1  u8   1 if the log is damaged, else 0
 *  2  u16  length of votedFor in bytes, 0xFFFF for none
 *  4  u32  CRC32C over group id and everything but this field
 *  8  u64  sequence of the record
 * 16  u64  term
 * 24  u64  first index
 * 32  u64  last index when this was written, first - 1 if the log was empty
 * 40  u64  term of that entry, or prevTerm if the log was empty
 * 48  u64  prevTerm: term of the entry before the first
 * 56  u64  index below which every run has been deleted
 * 64       votedFor, UTF-8
 * </pre>
 *
 * @param sequence counts the changes other than appends. A value below the acknowledged one means
 *     that changes are missing. Between two changes the log only grows
 * @param clearedTo all runs that start below this index are deleted, so scans can skip their
 *     tombstones
 * @param damaged whether acknowledged entries may be missing and have not been replaced yet
 */
public record GroupMeta(
    long sequence,
    HardState hardState,
    long first,
    long last,
    long lastTerm,
    long prevTerm,
    long clearedTo,
    boolean damaged) {
  public static final GroupMeta EMPTY = new GroupMeta(0, HardState.INITIAL, 1, 0, 0, 0, 1, false);

  private static final byte[] REVOKED = {0};

  /** The problem reported for a {@linkplain #revoked() revoked} record. */
  public static final String REVOCATION = "its term and vote were uncertain at an earlier start";

  /** Length of a record without its vote. */
  public static final int FIXED_BYTES = 64;

  private static final byte VERSION = 2;
  private static final int CRC_AT = 4;
  private static final int BODY_AT = 8;
  private static final int NO_VOTE = 0xFFFF;

  /**
   * Returns the value that replaces a record with an uncertain term and vote. It keeps the next
   * start, which may find no other defect, from trusting them.
   */
  public static byte[] revoked() {
    return REVOKED.clone();
  }

  public GroupMeta withClearedTo(long index) {
    return new GroupMeta(sequence, hardState, first, last, lastTerm, prevTerm, index, damaged);
  }

  /** Returns the state after an append. */
  public GroupMeta grown(long nextLast, long nextLastTerm) {
    return new GroupMeta(
        sequence, hardState, first, nextLast, nextLastTerm, prevTerm, clearedTo, damaged);
  }

  /** Returns the state after a change other than an append. */
  public GroupMeta next(
      HardState nextHardState,
      long nextFirst,
      long nextLast,
      long nextLastTerm,
      long nextPrevTerm,
      boolean nextDamaged) {
    return new GroupMeta(
        sequence + 1,
        nextHardState,
        nextFirst,
        nextLast,
        nextLastTerm,
        nextPrevTerm,
        clearedTo,
        nextDamaged);
  }

  public byte[] encode(String groupId) {
    String votedFor = hardState.votedFor();
    byte[] vote = votedFor == null ? new byte[0] : votedFor.getBytes(StandardCharsets.UTF_8);
    ByteBuffer buffer = ByteBuffer.allocate(FIXED_BYTES + vote.length);
    buffer.put(VERSION).put((byte) (damaged ? 1 : 0));
    buffer.putShort((short) (votedFor == null ? NO_VOTE : vote.length));
    buffer.putInt(0);
    buffer.putLong(sequence).putLong(hardState.term()).putLong(first).putLong(last);
    buffer.putLong(lastTerm).putLong(prevTerm).putLong(clearedTo).put(vote);
    buffer.putInt(CRC_AT, checksum(groupId, buffer.array()));
    return buffer.array();
  }

  /**
   * Decodes a record.
   *
   * @throws CorruptEntryException if it is not an intact record of this group
   * @throws UnknownFormatException if a later release has written it
   */
  public static GroupMeta decode(String groupId, byte[] bytes) {
    if (Arrays.equals(bytes, REVOKED)) {
      throw new CorruptEntryException(REVOCATION);
    }
    if (bytes.length < FIXED_BYTES) {
      throw new CorruptEntryException(
          format("meta record of %d bytes is shorter than %d", bytes.length, FIXED_BYTES));
    }
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    int expected = buffer.getInt(CRC_AT);
    int actual = checksum(groupId, bytes);
    if (expected != actual) {
      throw new CorruptEntryException(
          format("meta record checksum mismatch: stored %08x, computed %08x", expected, actual));
    }
    int version = Byte.toUnsignedInt(bytes[0]);
    if (version > VERSION) {
      throw new UnknownFormatException(
          format("the meta record of group '%s'", groupId), version, VERSION);
    }
    if (version != VERSION) {
      throw new CorruptEntryException("meta record format version " + version + " is not known");
    }
    int voteBytes = Short.toUnsignedInt(buffer.getShort(2));
    if (voteBytes != NO_VOTE && voteBytes != bytes.length - FIXED_BYTES) {
      throw new CorruptEntryException("meta record vote length " + voteBytes + " is out of range");
    }
    String vote =
        voteBytes == NO_VOTE
            ? null
            : new String(bytes, FIXED_BYTES, voteBytes, StandardCharsets.UTF_8);
    buffer.position(BODY_AT);
    long sequence = buffer.getLong();
    HardState hardState = new HardState(buffer.getLong(), vote);
    return new GroupMeta(
        sequence,
        hardState,
        buffer.getLong(),
        buffer.getLong(),
        buffer.getLong(),
        buffer.getLong(),
        buffer.getLong(),
        bytes[1] != 0);
  }

  private static int checksum(String groupId, byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(groupId.getBytes(StandardCharsets.UTF_8));
    crc.update(bytes, 0, CRC_AT);
    crc.update(bytes, BODY_AT, bytes.length - BODY_AT);
    return (int) crc.getValue();
  }
}
