package io.vertxraft.leveldb.impl.directory;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.protocol.UnknownFormatException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The two copies of the {@link Catalog} on disk. Each is a sequence of frames: the first holds the
 * whole catalogue, and each later one a batch of changes.
 *
 * <pre>
 *   file    u32 'RCT' 1, frames
 *   frame   u32 length of the body, u32 CRC32C of the body, body
 *   body    u64 sequence number, u32 count and {@link ReplicaRecord}s,
 *           i32 length and the host's record (-1 if unchanged)
 * </pre>
 *
 * <p>A frame is synced in the first copy before it is written to the second, and acknowledged after
 * both. A crash or a single fault therefore leaves one copy that is intact to its end and has every
 * acknowledged change. Without such a copy, the directory is refused.
 */
public final class CatalogFiles {
  /** The names of the copies, in the order in which they are written. */
  public static final List<String> NAMES = List.of("catalog", "catalog.copy");

  private static final int MAGIC_AND_VERSION = 0x52435401;
  private static final int FRAME_HEADER_BYTES = 8;

  /** The files are rewritten once they exceed twice their first frame by this much. */
  private static final int SLACK_BYTES = 256 * 1024;

  /** The content of a copy, up to its first defect. */
  static final class Copy {
    final List<ReplicaRecord> records = new ArrayList<>();
    byte[] hostRecord = {};
    long sequence;
    boolean exists;
    boolean intact;

    /** The first four bytes of the file if an intact frame follows them, and otherwise 0. */
    int magic;

    /** The rest of the file. */
    ByteBuffer frames;
  }

  private final Path home;
  private long sequence;
  private Path defective;

  /** The size of both files; 0 if they must be rewritten before the next append. */
  private long bytes;

  private long bytesMax;

  CatalogFiles(Path home) {
    this.home = home;
  }

  /**
   * Reads the newest copy without changing anything.
   *
   * @param required whether the directory must have a catalogue
   * @throws io.vertxraft.spi.StorageException CORRUPT if acknowledged changes may be missing
   * @throws UnknownFormatException if a later release has written a copy
   */
  Copy read(boolean required) throws IOException {
    Copy first = read(home.resolve(NAMES.get(0)));
    Copy second = read(home.resolve(NAMES.get(1)));
    if (!required && !first.exists && !second.exists) {
      return first;
    }
    requireKnownFormat(NAMES.get(0), first, second);
    requireKnownFormat(NAMES.get(1), second, first);
    boolean isFirst = first.intact && first.sequence >= second.sequence;
    Copy best = isFirst ? first : second;
    Copy other = isFirst ? second : first;
    if (!best.intact || best.sequence < other.sequence) {
      throw StorageErrors.corrupt(
          home,
          format(
              "neither '%s' nor '%s' is complete, so its replicas and tombstones are uncertain",
              NAMES.get(0), NAMES.get(1)));
    }
    // A crash between the two writes leaves the second copy one frame behind.
    if (!other.intact || other.sequence < best.sequence - (isFirst ? 1 : 0)) {
      defective = home.resolve(NAMES.get(isFirst ? 1 : 0));
    }
    sequence = best.sequence;
    return best;
  }

  /** No checksum covers the version, so it is corrupt if the other copy has the same frames. */
  private static void requireKnownFormat(String name, Copy copy, Copy other) {
    if (!other.intact || !other.frames.equals(copy.frames)) {
      Magic.requireNotLater(format("'%s'", name), copy.magic, MAGIC_AND_VERSION);
    }
  }

  /** Returns the copy that was missing, corrupt or outdated when it was read, or null. */
  Path defective() {
    return defective;
  }

  private static Copy read(Path file) throws IOException {
    Copy copy = new Copy();
    copy.exists = Presence.exists(file);
    if (!copy.exists) {
      return copy;
    }
    ByteBuffer content;
    try {
      content = ByteBuffer.wrap(Files.readAllBytes(file));
    } catch (IOException e) {
      if (StorageErrors.isMediaError(e)) {
        return copy;
      }
      throw e;
    }
    if (content.remaining() < Integer.BYTES) {
      return copy;
    }
    int magic = content.getInt();
    copy.frames = content.slice();
    copy.magic = frameLength(content.duplicate()) < 0 ? 0 : magic;
    if (magic == MAGIC_AND_VERSION) {
      do {
        copy.intact = readFrame(content, copy);
      } while (copy.intact && content.hasRemaining());
    }
    return copy;
  }

  /** Reads the header of a frame. Returns the length of its body, or -1 if it is corrupt. */
  private static int frameLength(ByteBuffer content) {
    if (content.remaining() < FRAME_HEADER_BYTES) {
      return -1;
    }
    int length = content.getInt();
    int checksum = content.getInt();
    boolean intact =
        length > 0
            && length <= content.remaining()
            && checksum == Digests.crc32c(content.array(), content.position(), length);
    return intact ? length : -1;
  }

  private static boolean readFrame(ByteBuffer content, Copy copy) {
    int length = frameLength(content);
    if (length < 0) {
      return false;
    }
    int at = content.position();
    content.position(at + length);
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(content.array(), at, length));
    try {
      long number = in.readLong();
      if (copy.sequence != 0 && number != copy.sequence + 1) {
        return false;
      }
      for (int left = in.readInt(); left > 0; left--) {
        copy.records.add(ReplicaRecord.decode(in));
      }
      int hostBytes = in.readInt();
      copy.hostRecord = hostBytes < 0 ? copy.hostRecord : ReplicaRecord.bytes(in, hostBytes);
      copy.sequence = number;
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns whether the next write must be a {@link #rewrite}. */
  boolean needsRewrite() {
    return bytes == 0 || bytes > bytesMax;
  }

  /** Replaces both copies, each atomically. Can be repeated after any failure. */
  void rewrite(Collection<ReplicaRecord> all, byte[] hostRecord) throws IOException {
    bytes = 0;
    byte[] frame = frame(all, hostRecord);
    ByteBuffer content = ByteBuffer.allocate(Integer.BYTES + frame.length);
    content.putInt(MAGIC_AND_VERSION).put(frame);
    for (String name : NAMES) {
      DataDirectory.replace(home, home.resolve(name), content.array());
    }
    bytes = content.capacity();
    bytesMax = 2 * bytes + SLACK_BYTES;
  }

  /**
   * Appends changes durably to both copies. After a failure, they need a rewrite.
   *
   * @param hostRecord null if it is unchanged
   */
  void append(Collection<ReplicaRecord> changed, byte[] hostRecord) throws IOException {
    long at = bytes;
    bytes = 0;
    byte[] frame = frame(changed, hostRecord);
    for (String name : NAMES) {
      try (FileChannel channel = FileChannel.open(home.resolve(name), StandardOpenOption.WRITE)) {
        DataDirectory.write(channel, frame, at);
        channel.force(false);
      }
    }
    bytes = at + frame.length;
  }

  private byte[] frame(Collection<ReplicaRecord> records, byte[] hostRecord) throws IOException {
    ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(buffer);
    out.write(new byte[FRAME_HEADER_BYTES]);
    out.writeLong(++sequence);
    out.writeInt(records.size());
    for (ReplicaRecord record : records) {
      record.encode(out);
    }
    out.writeInt(hostRecord == null ? -1 : hostRecord.length);
    if (hostRecord != null) {
      out.write(hostRecord);
    }
    byte[] frame = buffer.toByteArray();
    int length = frame.length - FRAME_HEADER_BYTES;
    ByteBuffer.wrap(frame).putInt(length).putInt(Digests.crc32c(frame, FRAME_HEADER_BYTES, length));
    return frame;
  }
}
