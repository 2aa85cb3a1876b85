package io.vertxraft.leveldb.impl.directory;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Adds up the files of a storage directory, except its {@link Ballast}. Not thread-safe. */
final class DirectoryUsage {
  private static final long BLOCK_BYTES = 4_096;
  private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(20);

  /** Limits the share of the caller's time that a directory with many files takes. */
  private static final int PAUSE_PER_WALK = 50;

  private final Path home;
  private final LongSupplier nanoTime;
  private long bytes;
  private long dueAt;

  DirectoryUsage(Path home, LongSupplier nanoTime) {
    this.home = home;
    this.nanoTime = nanoTime;
    this.dueAt = nanoTime.getAsLong();
  }

  /** Returns a recent size. */
  long bytes() {
    return nanoTime.getAsLong() - dueAt >= 0 ? measure() : bytes;
  }

  /** Returns the current size, or the previous one if the directory cannot be read. */
  long measure() {
    long began = nanoTime.getAsLong();
    Sum sum = new Sum();
    try {
      Files.walkFileTree(home.toRealPath(), sum);
      bytes = sum.total;
    } catch (IOException keepsThePreviousSize) {
      // For example, the process has no free file descriptor. The writes report that.
    }
    long now = nanoTime.getAsLong();
    dueAt = now + Math.max(PAUSE_NANOS_MIN, PAUSE_PER_WALK * (now - began));
    return bytes;
  }

  private static final class Sum extends SimpleFileVisitor<Path> {
    /** Snapshots share files through hard links. */
    private final Set<Object> seen = new HashSet<>();

    private long total;

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
      if (!file.endsWith(Ballast.FILE)
          && (attributes.fileKey() == null || seen.add(attributes.fileKey()))) {
        total += (attributes.size() + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
      }
      return FileVisitResult.CONTINUE;
    }

    /** Skips a file that was deleted meanwhile, or a foreign directory like lost+found. */
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException cause) throws IOException {
      if (ShortageException.isFileLimit(cause)) {
        throw cause;
      }
      return FileVisitResult.CONTINUE;
    }
  }
}
