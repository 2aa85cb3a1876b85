package io.vertxraft.leveldb.impl.directory;

import io.vertxraft.impl.logging.Logs;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ThreadLocalRandom;

/** A file that only occupies space, which its deletion frees. Never synced. Not thread-safe. */
final class Ballast {
  static final String FILE = "disk-reserve";

  private static final System.Logger LOG = Logs.of(Ballast.class);
  private static final int STEP_BYTES = 1024 * 1024;

  /** Larger writes would each keep a direct buffer of their size. */
  private static final int BLOCK_BYTES = 128 * 1024;

  private final Path file;
  private long bytes;

  Ballast(Path home) {
    this.file = home.resolve(FILE);
  }

  long bytes() {
    return bytes;
  }

  /** Adds 1 MiB of random bytes, which a file system cannot compress. */
  void grow() throws IOException {
    byte[] block = new byte[BLOCK_BYTES];
    try (OutputStream out =
        Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      for (int written = 0; written < STEP_BYTES; written += BLOCK_BYTES) {
        ThreadLocalRandom.current().nextBytes(block);
        out.write(block);
        bytes += BLOCK_BYTES;
      }
    }
  }

  /** Deletes the file, also one of an earlier process. */
  void release() {
    try {
      if (Files.deleteIfExists(file)) {
        // A copy-on-write file system frees the space only with a commit.
        DataDirectory.sync(file.getParent());
      }
    } catch (IOException e) {
      SafeLog.log(LOG, System.Logger.Level.DEBUG, "cannot delete " + file, e);
    }
    bytes = 0;
  }
}
