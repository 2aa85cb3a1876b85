package io.vertxraft.leveldb.impl.log;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.protocol.CorruptEntryException;
import io.vertxraft.protocol.UnknownFormatException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/**
 * The record that maps a group number to its id: {@code [u8 version][u32 CRC32C][group id]}. The
 * checksum also covers the number.
 */
public final class GroupRecord {
  private static final byte VERSION = 1;
  private static final int HEADER_BYTES = 5;

  private GroupRecord() {}

  public static byte[] encode(int number, String groupId) {
    byte[] id = groupId.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(HEADER_BYTES + id.length)
        .put(VERSION)
        .putInt(checksum(number, id))
        .put(id)
        .array();
  }

  /**
   * Returns the group id.
   *
   * @throws CorruptEntryException if the record is corrupt
   * @throws UnknownFormatException if a later release has written it
   */
  public static String decode(int number, byte[] bytes) {
    if (bytes.length > HEADER_BYTES && bytes[0] != 0) {
      byte[] id = new byte[bytes.length - HEADER_BYTES];
      ByteBuffer.wrap(bytes).position(HEADER_BYTES).get(id);
      if (ByteBuffer.wrap(bytes).getInt(1) == checksum(number, id)) {
        if (bytes[0] != VERSION) {
          throw new UnknownFormatException(
              "the record of group number " + number, Byte.toUnsignedInt(bytes[0]), VERSION);
        }
        return new String(id, StandardCharsets.UTF_8);
      }
    }
    throw new CorruptEntryException(format("the record of group number %d is corrupt", number));
  }

  private static int checksum(int number, byte[] id) {
    CRC32C crc = new CRC32C();
    crc.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, number));
    crc.update(id);
    return (int) crc.getValue();
  }
}
