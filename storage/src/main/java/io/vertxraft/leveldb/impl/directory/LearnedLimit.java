package io.vertxraft.leveldb.impl.directory;

import io.vertxraft.impl.logging.Logs;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the size at which a write has failed for the next start. The size is the name of an empty
 * file, which needs no data block under a full quota.
 *
 * @param bytes the size of the directory at that write
 * @param ageNanos how long ago that was
 */
record LearnedLimit(long bytes, long ageNanos) {
  static final LearnedLimit NONE = new LearnedLimit(DiskQuota.NONE, 0);

  private static final System.Logger LOG = Logs.of(LearnedLimit.class);
  private static final String PREFIX = "disk-limit-";

  static LearnedLimit read(Path home) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(home, PREFIX + "*")) {
      for (Path file : files) {
        String digits = file.getFileName().toString().substring(PREFIX.length());
        if (digits.matches("\\d{1,18}")) {
          long ageMs = System.currentTimeMillis() - Files.getLastModifiedTime(file).toMillis();
          return new LearnedLimit(
              Long.parseLong(digits), TimeUnit.MILLISECONDS.toNanos(Math.max(0, ageMs)));
        }
      }
    }
    return NONE;
  }

  /** Replaces the file, or deletes it for {@link DiskQuota#NONE}. Returns whether that worked. */
  static boolean write(Path home, long bytes) {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(home, PREFIX + "*")) {
      for (Path file : files) {
        Files.delete(file);
      }
      if (bytes != DiskQuota.NONE) {
        Files.createFile(home.resolve(PREFIX + bytes));
      }
      return true;
    } catch (IOException | RuntimeException e) {
      SafeLog.log(LOG, System.Logger.Level.DEBUG, "cannot record the disk limit in " + home, e);
      return false;
    }
  }
}
