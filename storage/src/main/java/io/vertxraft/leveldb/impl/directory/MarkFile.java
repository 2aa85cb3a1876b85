package io.vertxraft.leveldb.impl.directory;

import io.vertxraft.protocol.UnknownFormatException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/**
 * One small record for each of many groups in one file, so that refreshing them dirties one page
 * per 64 groups instead of one each. It holds last-alive marks, or {@link CommitMarks}.
 *
 * <pre>
 *   64 bytes per slot: u8 version (1), u32 group number, u32 CRC32C of the mark, u8 length, mark
 * </pre>
 */
final class MarkFile implements AutoCloseable {
  static final String NAME = "marks";
  private static final byte VERSION = 1;
  private static final int SLOT_BYTES = 64;
  private static final int CRC_AT = 5;
  private static final int HEADER_BYTES = 10;

  private final Path file;
  private FileChannel channel;

  MarkFile(Path file) {
    this.file = file;
  }

  private FileChannel channel() throws IOException {
    if (channel == null) {
      channel =
          FileChannel.open(
              file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }
    return channel;
  }

  /** Replaces the mark of a group. Returns false, and clears it, if it is too long. */
  boolean write(int group, byte[] mark) throws IOException {
    boolean fits = mark.length <= SLOT_BYTES - HEADER_BYTES;
    ByteBuffer slot = ByteBuffer.allocate(SLOT_BYTES);
    if (fits) {
      slot.put(VERSION).putInt(group).putInt(EventFiles.checksum(mark));
      slot.put((byte) mark.length).put(mark);
    }
    DataDirectory.write(channel(), slot.array(), position(group));
    return fits;
  }

  /** Returns the mark of a group, or null if this file has none. */
  byte[] read(int group) throws IOException {
    ByteBuffer slot = ByteBuffer.allocate(SLOT_BYTES);
    channel().read(slot, position(group));
    slot.clear();
    return slot.get(0) == VERSION && slot.getInt(1) == group ? mark(slot) : null;
  }

  /** Fails if a slot of the file has an intact mark of a later version. */
  static void requireKnownFormat(Path file, byte[] content) {
    for (int at = 0; at + SLOT_BYTES <= content.length; at += SLOT_BYTES) {
      ByteBuffer slot = ByteBuffer.wrap(Arrays.copyOfRange(content, at, at + SLOT_BYTES));
      int version = Byte.toUnsignedInt(slot.get(0));
      if (version > VERSION && position(slot.getInt(1)) == at && mark(slot) != null) {
        throw new UnknownFormatException("a slot of '" + file + "'", version, VERSION);
      }
    }
  }

  /** Returns the mark in a slot, or null if it is corrupt. */
  private static byte[] mark(ByteBuffer slot) {
    int checksum = slot.position(CRC_AT).getInt();
    int length = Byte.toUnsignedInt(slot.get());
    byte[] mark = Arrays.copyOfRange(slot.array(), HEADER_BYTES, HEADER_BYTES + length);
    return EventFiles.checksum(mark) == checksum ? mark : null;
  }

  private static long position(int group) {
    return (GroupNumbers.slot(group) - 1L) * SLOT_BYTES;
  }

  /** Makes the marks durable. */
  void sync() throws IOException {
    if (channel != null) {
      channel.force(true);
    }
  }

  @Override
  public void close() throws IOException {
    if (channel != null) {
      channel.close();
    }
  }
}
