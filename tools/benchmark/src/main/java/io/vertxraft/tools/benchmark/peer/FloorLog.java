package io.vertxraft.tools.benchmark.peer;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;

/** The log of a {@link FloorMember}: a preallocated file that is overwritten in a circle. */
final class FloorLog {
  /** The largest append. */
  static final int BATCH_BYTES_MAX = 4 << 20;

  private static final int BLOCK_BYTES = 4 << 10;
  private static final long FILE_BYTES = 16L * BATCH_BYTES_MAX;

  private final FileChannel file;
  private long position;

  FloorLog(Path path) throws IOException {
    file = open(path);
    ByteBuffer zeros = newBatch();
    for (long at = 0; at < FILE_BYTES; at += BATCH_BYTES_MAX) {
      write(zeros.clear(), at);
    }
    file.force(true);
  }

  /** Bypasses the page cache where the file system allows that. */
  private static FileChannel open(Path path) throws IOException {
    try {
      Object direct =
          Class.forName("com.sun.nio.file.ExtendedOpenOption").getField("DIRECT").get(null);
      return FileChannel.open(path, CREATE, WRITE, (OpenOption) direct);
    } catch (IOException | ReflectiveOperationException | UnsupportedOperationException refused) {
      return FileChannel.open(path, CREATE, WRITE);
    }
  }

  /** Returns a buffer that is aligned for {@link #append}. */
  static ByteBuffer newBatch() {
    return ByteBuffer.allocateDirect(BATCH_BYTES_MAX + BLOCK_BYTES).alignedSlice(BLOCK_BYTES);
  }

  /** Writes and syncs the first bytes of a buffer, padded to whole blocks. */
  void append(ByteBuffer batch, int bytes) throws IOException {
    int padded = (bytes + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
    if (position + padded > FILE_BYTES) {
      position = 0;
    }
    write(batch.clear().limit(padded), position);
    position += padded;
    file.force(false);
  }

  private void write(ByteBuffer bytes, long at) throws IOException {
    while (bytes.hasRemaining()) {
      file.write(bytes, at + bytes.position());
    }
  }
}
