package io.vertxraft.leveldb.impl.directory;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The files of single groups: {@code N.a} and {@code N.b}, in which earlier releases stored events
 * alternately, and {@code N.mark} for a mark that is not in the {@link MarkFile}. Each has a header
 * (magic and version, then a generation number) and records (length, CRC32C, bytes). Not
 * thread-safe.
 */
final class GroupEventFiles {
  private static final int MAGIC_AND_VERSION = 0x52455601;
  private static final int HEADER_BYTES = 12;
  private static final int RECORD_HEADER_BYTES = 8;

  /** The content of a file. {@code turn} is 0 if the file is missing or has no valid header. */
  private record Content(long turn, List<byte[]> records) {
    static final Content NONE = new Content(0, List.of());
  }

  private final Path directory;

  /** The existing files, so that a group without any costs no system call. */
  private final Set<String> names = new HashSet<>();

  GroupEventFiles(Path directory) {
    this.directory = directory;
  }

  /** Finds the existing files. Call before reading. */
  void list() throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
      files.forEach(file -> names.add(file.getFileName().toString()));
    }
  }

  /** Returns the events of a group, oldest first. */
  List<byte[]> events(int group) throws IOException {
    Content a = content(group + ".a");
    Content b = content(group + ".b");
    List<byte[]> all = new ArrayList<>((a.turn() < b.turn() ? a : b).records());
    all.addAll((a.turn() < b.turn() ? b : a).records());
    return all;
  }

  /** Returns the mark of a group; empty if there is none. */
  List<byte[]> mark(int group) throws IOException {
    return content(group + ".mark").records();
  }

  /** Overwrites in place, because a crash after a truncation would leave no mark. */
  void writeMark(int group, byte[] mark) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + RECORD_HEADER_BYTES + mark.length);
    bytes.putInt(MAGIC_AND_VERSION).putLong(1);
    bytes.putInt(mark.length).putInt(EventFiles.checksum(mark)).put(mark);
    String name = group + ".mark";
    try (FileChannel channel =
        FileChannel.open(
            directory.resolve(name), StandardOpenOption.WRITE, StandardOpenOption.CREATE)) {
      names.add(name);
      DataDirectory.write(channel, bytes.array(), 0);
    }
  }

  void deleteEvents(int group) throws IOException {
    delete(group + ".a");
    delete(group + ".b");
  }

  void delete(int group) throws IOException {
    deleteEvents(group);
    delete(group + ".mark");
  }

  private void delete(String name) throws IOException {
    Files.deleteIfExists(directory.resolve(name));
    names.remove(name);
  }

  /** Fails if the file has a later version and an intact record. */
  static void requireKnownFormat(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] start = in.readNBytes(Integer.BYTES);
      int magic = start.length < Integer.BYTES ? 0 : ByteBuffer.wrap(start).getInt();
      if (Magic.isLater(magic, MAGIC_AND_VERSION) && !content(file, magic).records().isEmpty()) {
        Magic.requireNotLater("'" + file + "'", magic, MAGIC_AND_VERSION);
      }
    }
  }

  private Content content(String name) throws IOException {
    return names.contains(name)
        ? content(directory.resolve(name), MAGIC_AND_VERSION)
        : Content.NONE;
  }

  /** Reads the records of a file up to the first corrupt one. */
  private static Content content(Path file, int magic) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
    if (bytes.remaining() < HEADER_BYTES || bytes.getInt() != magic) {
      return Content.NONE;
    }
    long turn = bytes.getLong();
    List<byte[]> records = new ArrayList<>();
    while (bytes.remaining() >= RECORD_HEADER_BYTES) {
      int length = bytes.getInt();
      int checksum = bytes.getInt();
      if (length < 0 || length > bytes.remaining()) {
        break;
      }
      byte[] record = new byte[length];
      bytes.get(record);
      if (EventFiles.checksum(record) != checksum) {
        break;
      }
      records.add(record);
    }
    return new Content(turn, records);
  }
}
