package io.vertxraft.leveldb.impl.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.leveldb.impl.directory.StorageErrors;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

/** Creates snapshot errors that name the problem, the file and the remedy. */
public final class SnapshotErrors {
  private SnapshotErrors() {}

  /** Returns the error for a corrupt file of a published snapshot. */
  static StorageException corrupt(Path file, String nature) {
    return new StorageException(
        Kind.CORRUPT,
        format(
            "snapshot file '%s' is corrupt: %s. Nothing was removed. The member recovers"
                + " from an older snapshot and the log, or from the leader; check the disk",
            file, nature));
  }

  static boolean isCorrupt(Throwable cause) {
    return cause instanceof StorageException e && e.kind() == Kind.CORRUPT;
  }

  /** Returns the error for a received file that does not match its manifest. */
  static StorageException corruptDraft(Path file, String nature) {
    return new StorageException(
        Kind.CORRUPT,
        format(
            "received snapshot file '%s' does not match its manifest: %s. The download is"
                + " retried; if the error persists, check the disks of both members and the"
                + " network between them",
            file, nature));
  }

  /** Returns the error for insufficient disk space. */
  static StorageException full(Path directory, String nature) {
    return new StorageException(
        Kind.DISK_FULL,
        format(
            "snapshot directory '%s': %s. The log is not affected; free some space, or"
                + " keep fewer snapshots, before the next attempt",
            directory, nature));
  }

  /**
   * Classifies a failure.
   *
   * @param what the failed operation, as the start of a sentence
   * @param directory the affected directory
   */
  public static StorageException of(String what, Path directory, Throwable cause) {
    if (cause instanceof StorageException known) {
      return known;
    }
    boolean full = StorageErrors.isFull(cause);
    return new StorageException(
        full ? Kind.DISK_FULL : Kind.IO_ERROR,
        format(
            "%s in '%s' failed: %s. The log is not affected. %s.",
            what,
            directory,
            cause,
            full
                ? "Free some space before the next attempt"
                : "Check the disk and the system log; the next attempt starts from scratch"),
        cause);
  }

  /**
   * Returns the corruption error for an unreadable sector in a snapshot.
   *
   * @throws FileSystemException the cause, if it is another kind of error or concerns another file
   */
  public static StorageException unreadable(Path snapshot, FileSystemException cause)
      throws FileSystemException {
    if (!StorageErrors.isMediaError(cause) || !Path.of(cause.getFile()).startsWith(snapshot)) {
      throw cause;
    }
    return corrupt(
        Path.of(cause.getFile()), format("the disk cannot read it (%s)", cause.getReason()));
  }
}
