package io.vertxraft.impl.layers;

import io.vertx.core.Future;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StoredSnapshot;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The storage's side of one group's {@link StateFiles}. Closing the group deletes the files.
 * Methods are called on the group's context, where their futures complete, except for {@link
 * #create}. Futures fail as those of {@link SnapshotStorage} do.
 *
 * <p>A storage with working files does not read the {@linkplain #isLayer layers} of a snapshot when
 * it opens or reuses them, because that time would grow with the state. Their blocks have
 * checksums, a transfer or backup verifies each one that it reads, and {@link #verifyNext} covers
 * the rest.
 */
public interface WorkingFiles {
  /** The start of the name that a snapshot gives a working file. */
  String LAYER_PREFIX = "raft-app-layer-";

  /** Implemented by a {@link SnapshotStorage} that has working files. */
  interface Source {
    /** Returns the same object on every call. */
    WorkingFiles workingFiles();
  }

  /** Returns a group's working files, which a wrapper of its snapshots hides. */
  static Optional<WorkingFiles> of(GroupStorage storage) {
    return storage.snapshots() instanceof Source source
        ? Optional.of(source.workingFiles())
        : Optional.empty();
  }

  /** Returns whether a file of a snapshot has been a working file. */
  static boolean isLayer(SnapshotFile file) {
    return file.name().startsWith(LAYER_PREFIX);
  }

  /** Returns the size of a snapshot's layers. */
  static long layerBytes(SnapshotManifest snapshot) {
    return snapshot.files().stream()
        .filter(WorkingFiles::isLayer)
        .mapToLong(SnapshotFile::bytes)
        .sum();
  }

  /** Returns the size of a snapshot's files that have none of some SHA-256 hashes. */
  static long bytesBeyond(Set<String> hashes, SnapshotManifest snapshot) {
    return snapshot.files().stream()
        .filter(file -> !hashes.contains(file.sha256()))
        .mapToLong(SnapshotFile::bytes)
        .sum();
  }

  /**
   * Begins a file. Blocks, on any thread but an event loop. If the disk is full, the cause of this
   * method's or the output's exception is a {@link StorageException} of that kind.
   */
  StateFiles.Output create() throws IOException;

  /** Adds a file to a saved draft, in order with its appends. */
  Future<Void> save(StateFile file, SnapshotDraft draft, String name);

  /** Returns a new working file with the content of a file of an open snapshot. */
  Future<StateFile> load(StoredSnapshot snapshot, SnapshotFile file);

  /**
   * Returns the size of a snapshot's files that the state does not share now. Cheap while neither
   * the snapshot nor the working files change.
   */
  long unsharedBytes(SnapshotManifest snapshot);

  /** Returns the SHA-256 of each file that the state has not deleted. */
  Set<String> checksums();

  /** Verifies one loaded file that this process has not read yet; returns false if none is left. */
  Future<Boolean> verifyNext();

  /**
   * Records that a file is corrupt. The present snapshots may share the corruption, so from now on
   * their layers are verified before any use, also after a restart.
   */
  void distrustSnapshots();

  /** Sets the handler that is called when the storage itself finds a working file corrupt. */
  void corruptionHandler(Consumer<Throwable> handler);
}
