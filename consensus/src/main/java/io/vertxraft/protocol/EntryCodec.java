package io.vertxraft.protocol;

import static io.vertxraft.impl.text.Text.format;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Encodes and decodes the entries of one group.
 *
 * <p>Format, version 1, all numbers big-endian:
 *
 * <pre>
 *  0  u8   format version (1)
 *  1  u8   entry type
 *  2  u16  header length: offset of the payload; a later version may append header fields,
 *          which readers of this version preserve but ignore
 *  4  u32  CRC32C over the group id and all bytes of the entry except this field
 *  8  u64  index
 * 16  u64  term
 * 24  u8   optional flags: 1 the leader has validated the entry's commands
 * 25  u64  optional, in the first entry of a term: its id, see {@link Lineage}
 *          payload
 * </pre>
 *
 * <p>The group id is part of the checksum but is not stored, so an entry fails verification in
 * another group's log. Instances are confined to one thread.
 */
public final class EntryCodec {
  /** Format version written by this codec. */
  public static final byte VERSION = 1;

  /** Bytes that precede the payload in the current format. */
  public static final int HEADER_BYTES = 24;

  /** Bytes that {@link #markValidated} adds to the header. */
  public static final int FLAGS_BYTES = 1;

  private static final byte VALIDATED = 1;
  private static final int TYPE_AT = 1;
  private static final int HEADER_LENGTH_AT = 2;
  private static final int CRC_AT = 4;
  private static final int INDEX_AT = 8;
  private static final int TERM_AT = 16;
  private static final int TERM_ID_AT = HEADER_BYTES + FLAGS_BYTES;

  /**
   * The group id, followed by space for the header bytes before the CRC: one update covers both.
   */
  private final byte[] prefix;

  private final CRC32C crc = new CRC32C();

  /** Creates a codec for the entries of the group {@code groupId}. */
  public EntryCodec(String groupId) {
    byte[] id = groupId.getBytes(StandardCharsets.UTF_8);
    this.prefix = Arrays.copyOf(id, id.length + CRC_AT);
  }

  /** Encodes a new entry with the given payload. */
  public LogEntry encode(long index, long term, EntryType type, byte[] payload) {
    byte[] bytes = allocate(payload.length);
    System.arraycopy(payload, 0, bytes, HEADER_BYTES, payload.length);
    return seal(bytes, index, term, type);
  }

  /**
   * Allocates an unsealed command entry with space for the header and the payload. The caller
   * writes the payload at {@link #HEADER_BYTES} before {@link #seal}, which saves one copy.
   */
  public static byte[] allocate(int payloadBytes) {
    return allocate(payloadBytes, EntryType.COMMAND);
  }

  /** Like {@link #allocate(int)}, for an entry of the given type. */
  public static byte[] allocate(int payloadBytes, EntryType type) {
    byte[] bytes = new byte[HEADER_BYTES + payloadBytes];
    bytes[TYPE_AT] = type.code();
    return bytes;
  }

  /** Returns the type of an array from {@link #allocate(int, EntryType)}. */
  public static EntryType typeOf(byte[] allocated) {
    return EntryType.ofCode(allocated[TYPE_AT]);
  }

  /**
   * Returns a copy of an array from {@link #allocate}, marked as validated. The payload moves, so
   * only {@link #seal} may follow.
   */
  public static byte[] markValidated(byte[] allocated) {
    byte[] marked = withHeader(allocated, HEADER_BYTES + FLAGS_BYTES);
    marked[HEADER_BYTES] = VALIDATED;
    return marked;
  }

  /**
   * Returns a copy of an array from {@link #allocate} with the id of the term that it begins. The
   * payload moves, so only {@link #seal} may follow.
   */
  public static byte[] withTermId(byte[] allocated, long id) {
    return ByteBuffer.wrap(withHeader(allocated, TERM_ID_AT + Long.BYTES))
        .putLong(TERM_ID_AT, id)
        .array();
  }

  private static byte[] withHeader(byte[] allocated, int headerBytes) {
    int payloadBytes = allocated.length - HEADER_BYTES;
    byte[] wider = new byte[headerBytes + payloadBytes];
    wider[TYPE_AT] = allocated[TYPE_AT];
    wider[HEADER_LENGTH_AT + 1] = (byte) headerBytes;
    System.arraycopy(allocated, HEADER_BYTES, wider, headerBytes, payloadBytes);
    return wider;
  }

  static long termId(byte[] entry) {
    return headerLength(entry, 0) < TERM_ID_AT + Long.BYTES ? 0 : longAt(entry, TERM_ID_AT);
  }

  static boolean isValidated(byte[] entry) {
    return headerLength(entry, 0) > HEADER_BYTES && (entry[HEADER_BYTES] & VALIDATED) != 0;
  }

  /** Writes the header of an array obtained from {@link #allocate} and takes ownership of it. */
  public LogEntry seal(byte[] bytes, long index, long term, EntryType type) {
    bytes[0] = VERSION;
    bytes[TYPE_AT] = type.code();
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    buffer.putShort(HEADER_LENGTH_AT, (short) Math.max(HEADER_BYTES, headerLength(bytes, 0)));
    buffer.putLong(INDEX_AT, index);
    buffer.putLong(TERM_AT, term);
    buffer.putInt(CRC_AT, checksum(bytes, 0, bytes.length));
    return new LogEntry(bytes, index, term);
  }

  /**
   * Decodes an entry and verifies its checksum. Takes ownership of {@code bytes}. An entry of a
   * type that only a newer version knows is valid, and has the type {@link EntryType#UNKNOWN}.
   *
   * @throws CorruptEntryException if the bytes are not an intact entry of this group
   */
  public LogEntry decode(byte[] bytes) {
    verify(bytes, 0, bytes.length);
    return new LogEntry(bytes, index(bytes, 0), term(bytes, 0));
  }

  /**
   * Verifies an entry in place, without copying it.
   *
   * @param from offset of the entry
   * @param length length of the entry
   * @throws CorruptEntryException if the bytes are not an intact entry of this group
   */
  public void verify(byte[] bytes, int from, int length) {
    if (length < HEADER_BYTES) {
      throw new CorruptEntryException("entry of " + length + " bytes is shorter than its header");
    }
    if (bytes[from] != VERSION) {
      throw unknownVersion(bytes, from, length);
    }
    int headerLength = headerLength(bytes, from);
    if (headerLength < HEADER_BYTES || headerLength > length) {
      throw new CorruptEntryException("entry header length " + headerLength + " is out of range");
    }
    int expected = intAt(bytes, from + CRC_AT);
    int actual = checksum(bytes, from, length);
    if (expected != actual) {
      throw new CorruptEntryException(
          format(
              "entry checksum mismatch: stored %08x, computed %08x, claimed index %d",
              expected, actual, index(bytes, from)));
    }
  }

  private CorruptEntryException unknownVersion(byte[] bytes, int from, int length) {
    int version = Byte.toUnsignedInt(bytes[from]);
    boolean isLater =
        version > VERSION && intAt(bytes, from + CRC_AT) == checksum(bytes, from, length);
    return new CorruptEntryException(
        "entry format version " + bytes[from] + " is not known",
        isLater ? new UnknownFormatException("a log entry", version, VERSION) : null);
  }

  /** Returns the index of the verified entry at offset {@code from}. */
  public static long index(byte[] bytes, int from) {
    return longAt(bytes, from + INDEX_AT);
  }

  /** Returns whether the verified entry at offset {@code from} is a configuration. */
  public static boolean isConfiguration(byte[] bytes, int from) {
    return bytes[from + TYPE_AT] == EntryType.CONFIGURATION.code();
  }

  /** Returns the term of the verified entry at offset {@code from}. */
  public static long term(byte[] bytes, int from) {
    return longAt(bytes, from + TERM_AT);
  }

  static EntryType verifiedType(byte[] entry) {
    return EntryType.ofVerified(entry[TYPE_AT]);
  }

  static int headerLength(byte[] bytes, int from) {
    return (bytes[from + HEADER_LENGTH_AT] & 0xff) << 8
        | (bytes[from + HEADER_LENGTH_AT + 1] & 0xff);
  }

  /** Reads a big-endian int by hand, which is fast even before JIT compilation. */
  private static int intAt(byte[] bytes, int at) {
    return bytes[at] << 24
        | (bytes[at + 1] & 0xff) << 16
        | (bytes[at + 2] & 0xff) << 8
        | (bytes[at + 3] & 0xff);
  }

  private static long longAt(byte[] bytes, int at) {
    return (long) intAt(bytes, at) << 32 | (intAt(bytes, at + Integer.BYTES) & 0xffffffffL);
  }

  private int checksum(byte[] bytes, int from, int length) {
    System.arraycopy(bytes, from, prefix, prefix.length - CRC_AT, CRC_AT);
    crc.reset();
    crc.update(prefix, 0, prefix.length);
    crc.update(bytes, from + INDEX_AT, length - INDEX_AT);
    return (int) crc.getValue();
  }
}
