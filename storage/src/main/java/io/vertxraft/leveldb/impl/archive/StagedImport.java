package io.vertxraft.leveldb.impl.archive;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.leveldb.impl.directory.CatalogFiles;
import io.vertxraft.leveldb.impl.directory.DataDirectory;
import io.vertxraft.leveldb.impl.directory.DirectoryAccess;
import io.vertxraft.leveldb.impl.directory.FreeSpace;
import io.vertxraft.leveldb.impl.directory.Identity;
import io.vertxraft.leveldb.impl.directory.IdentityFile;
import io.vertxraft.leveldb.impl.directory.OwnerLock;
import io.vertxraft.leveldb.impl.directory.Presence;
import io.vertxraft.leveldb.impl.directory.Renames;
import io.vertxraft.leveldb.impl.directory.RestoreNote;
import io.vertxraft.leveldb.impl.directory.StorageSettings;
import io.vertxraft.leveldb.impl.snapshot.SnapshotPaths;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Builds a storage in a staging directory, so that a failed import leaves no valid one. */
public final class StagedImport {
  private StagedImport() {}

  /** Fills a staging directory. */
  public interface Builder<T> {
    T build(Path building) throws IOException;
  }

  /** Builds a storage inside an empty directory, which becomes valid only if that succeeds. */
  public static <T> T stage(Path home, long bytes, FreeSpace freeSpace, Builder<T> builder)
      throws IOException {
    DataDirectory.createDurably(home, DataDirectory::sync);
    Path building = home.resolve(DataDirectory.IMPORTING);
    // An instance stays with the first directory that it measures, and a failure deletes the other.
    long freeBytes = freeSpace.usableBytes(home);
    try {
      T result = builder.build(building);
      takePlace(building, home);
      return result;
    } catch (Throwable e) {
      if (!Presence.exists(Identity.file(home))) {
        DataDirectory.deleteTree(building);
      }
      if (e instanceof StorageException full && full.kind() == Kind.DISK_FULL) {
        throw tooSmall(home, bytes, freeBytes, full);
      }
      throw e;
    }
  }

  /** Rewords the storage's error, which is meant for a running member that waits for space. */
  private static StorageException tooSmall(
      Path home, long bytes, long freeBytes, StorageException cause) {
    return new StorageException(
        Kind.DISK_FULL,
        format(
            "the disk of '%s' has %d bytes free, but the snapshot needs %d and a member"
                + " reserves %d: free some space, or import to another disk. Nothing was imported",
            home, freeBytes, bytes, StorageSettings.DEFAULT_FREE_SPACE_BYTES_MIN),
        cause);
  }

  /** The root of a new file system counts as empty. */
  public static void requireEmpty(Path home) throws IOException {
    if (!Presence.exists(home)) {
      return;
    }
    try (Stream<Path> children = Files.list(home)) {
      Path child = children.filter(path -> !path.endsWith("lost+found")).findFirst().orElse(null);
      if (child != null) {
        throw new IllegalArgumentException(
            format(
                "'%s' is not empty (it contains '%s'): import the snapshot into an empty"
                    + " directory",
                home, child.getFileName()));
      }
    }
  }

  /**
   * Moves the new files into place. The identity file, which makes the directory valid, is last.
   */
  private static void takePlace(Path building, Path home) throws IOException {
    try (Stream<Path> children = Files.list(building)) {
      for (Path child : children.toList()) {
        String name = child.getFileName().toString();
        if (name.equals(DataDirectory.DATABASE)
            || name.equals(DataDirectory.WATERMARK)
            || name.equals(OwnerLock.FILE)
            || name.equals(Identity.COPY)
            || name.equals(IdentityFile.NAME)
            || name.equals(RestoreNote.NAME)
            || CatalogFiles.NAMES.contains(name)
            || name.equals(SnapshotPaths.ROOT)) {
          Renames.atomically(child, home.resolve(name));
        }
      }
    }
    DirectoryAccess.restrictOrWarn(home);
    DataDirectory.sync(home);
    Renames.atomically(Identity.file(building), Identity.file(home));
    DataDirectory.sync(home);
    DataDirectory.deleteTree(building);
  }
}
