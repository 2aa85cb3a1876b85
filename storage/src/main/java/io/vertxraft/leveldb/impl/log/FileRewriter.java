package io.vertxraft.leveldb.impl.log;

import io.vertxraft.leveldb.impl.directory.DataDirectory;
import io.vertxraft.leveldb.impl.directory.Renames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Makes the content that a start has read from a file durable, by rewriting it.
 *
 * <p>The content may exist only in the page cache, if the previous process was killed before its
 * fsync or the fsync failed. Another fsync is not enough: after a failure, the kernel marks
 * unwritten pages as clean. The content is therefore written to a new file.
 */
final class FileRewriter {
  private FileRewriter() {}

  /** Replaces a file atomically and durably with a new one that has the given content. */
  static void replace(Path file, byte[] content) throws IOException {
    Path fresh = file.resolveSibling("renewed-" + file.getFileName());
    try (FileChannel channel =
        FileChannel.open(
            fresh,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      SegmentFiles.writeFully(channel, ByteBuffer.wrap(content), 0);
      channel.force(true);
    } catch (Throwable e) {
      Files.deleteIfExists(fresh);
      throw e;
    }
    Renames.atomically(fresh, file);
    DataDirectory.sync(file.getParent());
  }
}
