package io.vertxraft.leveldb;

import io.vertxraft.leveldb.impl.archive.SnapshotZip;
import io.vertxraft.leveldb.impl.directory.DiskFiles;
import io.vertxraft.leveldb.impl.directory.FileCalls;
import io.vertxraft.leveldb.impl.directory.FileCalls.Kind;
import io.vertxraft.leveldb.impl.directory.Identity;
import io.vertxraft.leveldb.impl.directory.OwnerLock;
import io.vertxraft.leveldb.impl.directory.Presence;
import io.vertxraft.leveldb.impl.directory.StorageErrors;
import io.vertxraft.leveldb.impl.snapshot.ManifestFile;
import io.vertxraft.leveldb.impl.snapshot.SnapshotErrors;
import io.vertxraft.leveldb.impl.snapshot.SnapshotPaths;
import io.vertxraft.leveldb.impl.snapshot.Verification;
import io.vertxraft.protocol.UnknownFormatException;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Gives operator tools read-only access to the snapshots in a storage directory. The directory of a
 * running member cannot be inspected, and a member cannot start while an inspector is open. Methods
 * block and are not thread-safe.
 */
public final class SnapshotInspector implements AutoCloseable {
  /**
   * A snapshot in the directory.
   *
   * @param groupId the group that it belongs to
   * @param lastIndex the index of the last log entry that it includes
   * @param directory its location
   * @param manifest its manifest; null if that is corrupt
   * @param problem the defect of the manifest and the remedy; empty if the manifest is readable
   */
  public record Snapshot(
      String groupId, long lastIndex, Path directory, SnapshotManifest manifest, String problem) {}

  private final Path home;
  private final Identity identity;
  private final OwnerLock lock;
  private final FileCalls files = new DiskFiles();

  private SnapshotInspector(Path home, Identity identity, OwnerLock lock) {
    this.home = home;
    this.identity = identity;
    this.lock = lock;
  }

  /**
   * Opens a directory for inspection.
   *
   * @throws StorageException LOCKED if a member uses it; CORRUPT if its identity is corrupt;
   *     IO_ERROR if it is not a storage directory
   * @throws IOException if it cannot be read
   */
  public static SnapshotInspector open(Path directory) throws IOException {
    Path home = directory.toAbsolutePath().normalize();
    Identity identity = Identity.require(home);
    return new SnapshotInspector(home, identity, OwnerLock.takeForInspection(home));
  }

  /** Inspects a directory that the caller has already locked. The result need not be closed. */
  static SnapshotInspector locked(Path home, Identity identity) {
    return new SnapshotInspector(home, identity, null);
  }

  /** Returns the absolute path of the directory. */
  public Path directory() {
    return home;
  }

  /** Returns the id of the cluster that the directory belongs to. */
  public String clusterId() {
    return identity.clusterId();
  }

  /** Returns the id of the node that the directory belongs to. */
  public String nodeId() {
    return identity.nodeId();
  }

  /**
   * Returns the published snapshots by group, newest first. Use {@link #verify} to check their
   * files.
   *
   * @throws StorageException IO_ERROR if a later release has written one of them
   */
  public List<Snapshot> snapshots() throws IOException {
    List<Snapshot> found = new ArrayList<>();
    Path root = home.resolve(SnapshotPaths.ROOT);
    if (files.kind(root) == Kind.NOTHING) {
      return found;
    }
    for (Path group : files.list(root)) {
      List<Path> children =
          new ArrayList<>(Presence.isDirectory(group) ? files.list(group) : List.of());
      for (int i = children.size() - 1; i >= 0; i--) {
        if (SnapshotPaths.index(children.get(i)) > 0) {
          found.add(look(SnapshotPaths.groupId(group.getFileName().toString()), children.get(i)));
        }
      }
    }
    return found;
  }

  private Snapshot look(String groupId, Path directory) throws IOException {
    long index = SnapshotPaths.index(directory);
    try {
      SnapshotManifest manifest =
          ManifestFile.read(files, directory, identity.clusterId(), groupId, index);
      return new Snapshot(groupId, index, directory, manifest, "");
    } catch (UnknownFormatException e) {
      throw StorageErrors.newer(home, e);
    } catch (StorageException e) {
      return new Snapshot(groupId, index, directory, null, e.getMessage());
    } catch (FileSystemException e) {
      String problem = SnapshotErrors.unreadable(directory, e).getMessage();
      return new Snapshot(groupId, index, directory, null, problem);
    }
  }

  /**
   * Verifies every byte of a snapshot.
   *
   * @param snapshot one of {@link #snapshots}
   * @return the problem and the remedy; empty if the snapshot is intact
   * @throws IOException if it cannot be read
   */
  public String verify(Snapshot snapshot) throws IOException {
    if (snapshot.manifest() == null) {
      return snapshot.problem();
    }
    try (Verification verification =
        new Verification(files, snapshot.directory(), snapshot.manifest())) {
      while (!verification.step()) {
        // Each step verifies one chunk.
      }
      return "";
    } catch (StorageException e) {
      return e.getMessage();
    }
  }

  /**
   * Exports a snapshot as a {@link SnapshotArchive}. Verifies the snapshot while copying it, and
   * the archive afterwards.
   *
   * @param snapshot one of {@link #snapshots}
   * @param archive the file to create
   * @throws IllegalArgumentException if the file already exists
   * @throws StorageException CORRUPT if the snapshot is corrupt; no archive is left
   * @throws IOException if a file cannot be read or written; no archive is left
   */
  public void export(Snapshot snapshot, Path archive) throws IOException {
    if (snapshot.manifest() == null) {
      throw new StorageException(StorageException.Kind.CORRUPT, snapshot.problem());
    }
    SnapshotZip.write(files, snapshot.directory(), snapshot.manifest(), archive);
  }

  /** Releases the lock, so that a member can start. */
  @Override
  public void close() throws IOException {
    if (lock != null) {
      lock.close();
    }
  }
}
