package io.vertxraft.leveldb;

import io.vertxraft.leveldb.impl.directory.DiskFiles;
import io.vertxraft.leveldb.impl.directory.EventFiles;
import io.vertxraft.leveldb.impl.directory.FileCalls;
import io.vertxraft.leveldb.impl.format.DirectoryFormat;
import io.vertxraft.leveldb.impl.format.RequiredFormat;
import io.vertxraft.leveldb.impl.snapshot.ManifestFile;
import io.vertxraft.leveldb.impl.snapshot.SnapshotPaths;
import io.vertxraft.protocol.UnknownFormatException;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Checks the versions of the files that are otherwise read only when their group runs: snapshot
 * manifests and events. Runs before the recovery of a directory, and changes nothing. Corrupt and
 * unreadable files are left to their readers, which know the consequences.
 */
final class FormatScan {
  private static final FileCalls FILES = new DiskFiles();

  private FormatScan() {}

  /**
   * Scans a directory.
   *
   * @return the format that its snapshots {@linkplain RequiredFormat require}
   * @throws UnknownFormatException if a later release has written one of the files
   */
  static int run(Path home) {
    try {
      return scan(home);
    } catch (UnknownFormatException e) {
      // No checksum covers the versions of these files.
      String remedy =
          " (if no later release has used the directory, the version is corrupt: move that snapshot or event file out of it)";
      throw new UnknownFormatException(e.getMessage() + remedy);
    }
  }

  private static int scan(Path home) {
    list(home.resolve(EventFiles.DIRECTORY)).forEach(EventFiles::requireKnownFormat);
    int format = DirectoryFormat.FIRST;
    for (Path group : list(home.resolve(SnapshotPaths.ROOT))) {
      for (Path snapshot : list(group)) {
        if (SnapshotPaths.index(snapshot) > 0 || snapshot.endsWith(SnapshotPaths.RECEIVING)) {
          format = Math.max(format, requiredBy(snapshot));
        }
      }
    }
    return format;
  }

  private static int requiredBy(Path snapshot) {
    try {
      return RequiredFormat.of(ManifestFile.read(FILES, snapshot));
    } catch (StorageException | IOException e) {
      return DirectoryFormat.FIRST;
    }
  }

  private static List<Path> list(Path directory) {
    try {
      return FILES.list(directory);
    } catch (IOException e) {
      return List.of();
    }
  }
}
