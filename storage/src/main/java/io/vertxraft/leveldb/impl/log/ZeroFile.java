package io.vertxraft.leveldb.impl.log;

import io.vertxraft.impl.logging.Logs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Preallocates a file by writing zeros, so that overwriting it allocates no blocks. */
final class ZeroFile {
  private static final System.Logger LOG = Logs.of(ZeroFile.class);

  /** The size of each write. Small, because a journal write may have to wait for one. */
  private static final int PIECE_BYTES = 64 * 1024;

  private final Path file;
  private final int bytes;
  private final BooleanSupplier cancelled;

  /**
   * Creates the writer without touching the file.
   *
   * @param bytes the size of the file
   * @param cancelled polled periodically; true leaves the file shorter
   */
  ZeroFile(Path file, int bytes, BooleanSupplier cancelled) {
    this.file = file;
    this.bytes = bytes;
    this.cancelled = cancelled;
  }

  /** Writes the file, and syncs it. */
  void write(boolean directIo) throws IOException {
    if (!directIo || !writeDirect()) {
      write(ByteBuffer.allocate(Math.min(bytes, PIECE_BYTES)), Set.of());
    }
  }

  /**
   * Writes with direct I/O, because copying zeros into the page cache costs as much as copying the
   * log.
   *
   * @return false if direct I/O is unavailable
   */
  private boolean writeDirect() throws IOException {
    try {
      int block = blockBytes();
      if (bytes % block != 0) {
        return false;
      }
      int piece = Math.min(bytes, PIECE_BYTES / block * block);
      ByteBuffer aligned = ByteBuffer.allocateDirect(piece + block).alignedSlice(block);
      write(aligned.limit(piece).slice(), Set.of(DirectIo.option()));
      return true;
    } catch (IOException | RuntimeException e) {
      LOG.log(System.Logger.Level.DEBUG, "no direct writes here", e);
      return false;
    }
  }

  private int blockBytes() throws IOException {
    Path directory = file.toAbsolutePath().getParent();
    return (int) Math.min(PIECE_BYTES, Files.getFileStore(directory).getBlockSize());
  }

  private void write(ByteBuffer zeros, Set<OpenOption> how) throws IOException {
    Set<OpenOption> options = new HashSet<>(how);
    options.add(StandardOpenOption.CREATE);
    options.add(StandardOpenOption.TRUNCATE_EXISTING);
    options.add(StandardOpenOption.WRITE);
    try (FileChannel channel = FileChannel.open(file, options)) {
      for (long at = 0; at < bytes && !cancelled.getAsBoolean(); at += zeros.limit()) {
        zeros.clear().limit((int) Math.min(zeros.capacity(), bytes - at));
        SegmentFiles.writeFully(channel, zeros, at);
        if (how.isEmpty()) {
          // Otherwise the page cache would flush the whole file in one burst.
          channel.force(true);
        }
      }
      channel.force(true);
    }
  }
}
