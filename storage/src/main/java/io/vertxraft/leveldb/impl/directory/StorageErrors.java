package io.vertxraft.leveldb.impl.directory;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.process.OutOfMemory;
import io.vertxraft.protocol.UnknownFormatException;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import java.io.File;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.Locale;

/**
 * Turns what LevelDB and the operating system throw into a {@link StorageException} with a remedy.
 */
public final class StorageErrors {
  /** The remedy for corruption that leaves the term and vote uncertain. */
  public static final String REMEDY =
      "Nothing was removed. Keep the directory for analysis; do not edit it or"
          + " restore an old copy, because the member could then vote twice in a term."
          + " Start the member with an empty directory while a majority of the others is"
          + " running; it then catches up from the leader";

  /** The consequence of corruption that leaves the term and vote intact. */
  public static final String DAMAGED =
      "Acknowledged entries may be missing. The member keeps its term and vote, but"
          + " does not vote or count towards a quorum until it has caught up from the"
          + " leader; check the disk";

  /** LevelDB's texts for a missing or truncated file, besides {@link SystemErrors#MISSING}. */
  private static final String MISSING = "(?s).*(does not exist|invalid argument|not an sstable).*";

  /** LevelDB's texts for a block that has passed its checksum and that it cannot decompress. */
  private static final String COMPRESSED = "(?s).*(bad block type|compressed block contents).*";

  private StorageErrors() {}

  /** Returns the error for corruption that the storage cannot work around. */
  public static StorageException corrupt(Path directory, String nature) {
    return corrupt(directory, nature, null);
  }

  static StorageException corrupt(Path directory, String nature, Throwable cause) {
    return new StorageException(
        Kind.CORRUPT,
        format("storage directory '%s' is corrupt: %s. %s.", directory, nature, REMEDY),
        cause);
  }

  /** Returns the error for bad sectors, which the next start works around. */
  public static StorageException badSectors(Path directory, String nature) {
    return new StorageException(
        Kind.CORRUPT,
        format(
            "storage directory '%s' is corrupt: %s. Nothing was changed. The next start"
                + " keeps the readable data; if acknowledged entries are missing, the member"
                + " does not vote until it has caught up from the leader. Check the disk",
            directory, nature));
  }

  /** Returns the error for corruption found after the storage was opened. */
  public static StorageException corruptWhileOpen(Path directory, String nature) {
    return corruptWhileOpen(directory, nature, null);
  }

  private static StorageException corruptWhileOpen(Path directory, String nature, Throwable cause) {
    return new StorageException(
        Kind.CORRUPT,
        format(
            "storage directory '%s' is corrupt: %s. Nothing was removed. Check the disk"
                + " and restart the process: the member then keeps the intact entries and"
                + " catches up from the leader",
            directory, nature),
        cause);
  }

  /** Returns the error for a term and vote that neither database nor watermark can establish. */
  public static StorageException lostMeta(Path directory, String nature) {
    return new StorageException(
        Kind.CORRUPT,
        format(
            "storage directory '%s' is corrupt: %s. Its term and vote are uncertain (lost"
                + " meta), so the member might vote twice. %s.",
            directory, nature, REMEDY));
  }

  /** Returns the error for a path whose existence or type cannot be determined. */
  static StorageException unknown(Path path, IOException cause) {
    Path directory = path.toAbsolutePath().getParent();
    return new StorageException(
        Kind.IO_ERROR,
        format(
            "cannot determine whether '%s' exists (%s). Nothing was changed. %s and start"
                + " the member again",
            path, cause, remedy(directory, cause)),
        cause);
  }

  /** Returns the error for intact data that a later release has written. */
  public static StorageException newer(Path directory, UnknownFormatException cause) {
    return new StorageException(
        // Not CORRUPT: the data is intact and must not be discarded.
        Kind.IO_ERROR,
        format(
            "storage directory '%s' has data of a later release: %s. Nothing was changed. Use the"
                + " release that wrote it, or a later one",
            directory, cause.getMessage()),
        cause);
  }

  public static StorageException closed(Path directory) {
    return new StorageException(Kind.CLOSED, format("storage '%s' is closed", directory));
  }

  /**
   * Classifies a failure.
   *
   * @param what the failed operation, as the start of a sentence
   */
  public static StorageException of(Path directory, String what, Throwable cause) {
    if (cause instanceof StorageException known) {
      return known;
    }
    if (cause instanceof UnknownFormatException unknown) {
      return newer(directory, unknown);
    }
    // Remove the directory name, which could match one of the patterns.
    String text =
        text(cause).replace(directory.toString().toLowerCase(Locale.ROOT) + File.separator, "");
    if (isLevelDb(cause) && text.contains("lock") && text.contains("temporarily unavailable")) {
      return OwnerLock.locked(directory, cause);
    }
    boolean missing = SystemErrors.MISSING.isIn(text) || text.matches(MISSING);
    boolean corrupt = text.contains("corruption") && !text.matches(COMPRESSED);
    if (corrupt || (isLevelDb(cause) && missing)) {
      return corrupt(directory, what + " failed with " + cause, cause);
    }
    return new StorageException(
        isFull(cause) ? Kind.DISK_FULL : Kind.IO_ERROR,
        format(
            "%s in storage directory '%s' failed: %s. %s and start the member again.",
            what, directory, cause, remedy(directory, cause)),
        cause);
  }

  /** Like {@link #of}, for an open database, which the next start rebuilds if it is corrupt. */
  public static StorageException whileOpen(Path directory, String what, Throwable cause) {
    StorageException failure = of(directory, what, cause);
    return failure.kind() == Kind.CORRUPT && !(cause instanceof StorageException)
        ? corruptWhileOpen(directory, what + " failed with " + cause, cause)
        : failure;
  }

  /** Returns the error for the first permanent failure on any thread of an open storage. */
  public static StorageException ofTask(Path directory, Throwable cause) {
    return whileOpen(directory, "A task", cause);
  }

  /**
   * Returns whether the disk failed to read or write a sector. An unreadable sector counts as
   * corruption: checksums identify the lost data, and the group replaces it. Missing permissions,
   * memory or file descriptors do not count, because the data is intact.
   */
  public static boolean isMediaError(Throwable cause) {
    return SystemErrors.MEDIUM.isIn(text(cause));
  }

  /** Returns whether the cause is a full disk or an exceeded quota. */
  public static boolean isFull(Throwable cause) {
    return SystemErrors.FULL.isIn(text(cause));
  }

  private static String remedy(Path directory, Throwable cause) {
    if (isFull(cause)) {
      return "Free some space";
    }
    if (OutOfMemory.in(cause) != null) {
      return "Give the process more memory (-Xmx)";
    }
    if (isDenied(cause)) {
      return format(
          "Give the user that runs the member full access to '%s' and its contents", directory);
    }
    String text = text(cause);
    if (text.matches(COMPRESSED)) {
      return "Another program has compressed a table. Use the Java storage engine for Snappy, or"
          + " rewrite the tables without compression,";
    }
    if (SystemErrors.FILE_LIMIT.isIn(text)) {
      return "Raise the limit of open files (ulimit -n)";
    }
    if (text.contains("no locks available")) {
      return "Mount the file system with locks";
    }
    return text.contains("cannot allocate memory")
        ? "Give the machine more memory"
        : "Check the disk and the system log";
  }

  private static boolean isDenied(Throwable cause) {
    for (Throwable at = cause; at != null; at = at.getCause()) {
      if (at instanceof AccessDeniedException) {
        return true;
      }
    }
    return SystemErrors.DENIED.isIn(text(cause));
  }

  private static boolean isLevelDb(Throwable cause) {
    for (Throwable at = cause; at != null; at = at.getCause()) {
      if (at.getClass().getName().contains("DBException")) {
        return true;
      }
    }
    return false;
  }

  private static String text(Throwable cause) {
    StringBuilder text = new StringBuilder();
    for (Throwable at = cause; at != null && text.length() < 4_096; at = at.getCause()) {
      text.append(at.getMessage()).append('\n');
    }
    return text.toString().toLowerCase(Locale.ROOT);
  }
}
