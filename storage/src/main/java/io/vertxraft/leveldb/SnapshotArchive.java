package io.vertxraft.leveldb;

import io.vertxraft.leveldb.impl.archive.SnapshotZip;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/**
 * An exported snapshot: a zip file with the entry {@code manifest}, followed by the snapshot's
 * files as {@code files/NAME} in manifest order, and nothing else.
 */
public final class SnapshotArchive {
  private SnapshotArchive() {}

  /**
   * Verifies every byte of an archive.
   *
   * @return the manifest of its snapshot
   * @throws StorageException CORRUPT if it is corrupt or not a snapshot archive; IO_ERROR if a
   *     newer version wrote it
   * @throws IOException if it cannot be read
   */
  public static SnapshotManifest verify(Path archive) throws IOException {
    return SnapshotZip.read(archive, SnapshotZip.NOWHERE);
  }

  /**
   * Verifies an archive like {@link #verify(Path)}, from a stream that it reads to the end and
   * closes.
   *
   * @param name identifies the archive in error messages
   */
  public static SnapshotManifest verify(InputStream archive, String name) throws IOException {
    return SnapshotZip.read(archive, name, SnapshotZip.NOWHERE);
  }
}
