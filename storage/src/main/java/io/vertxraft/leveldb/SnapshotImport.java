package io.vertxraft.leveldb;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.backup.RestoreClock;
import io.vertxraft.impl.logging.Logs;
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
import io.vertxraft.leveldb.impl.snapshot.SnapshotPaths;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.MembershipEntry.Member;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.SnapshotChunk;
import io.vertxraft.spi.SnapshotDraft;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import io.vertxraft.spi.StorageWrite;
import io.vertxraft.spi.StorageWrite.LogStart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/**
 * Bootstraps a new group from an exported snapshot. Run the import for the directory of each
 * member, with the same archive and the same member list, on machines with correct clocks. The
 * import logs a warning if the clock does not fit the archive.
 *
 * <p>The new group inherits the state and sessions of the snapshot, but not its membership or
 * cluster id, so members of the old group cannot interfere. Its log continues after an {@link
 * io.vertxraft.protocol.IndexGap}. A quorum of the imported directories elects the first leader,
 * which gives the group its identity.
 */
public final class SnapshotImport {
  private static final System.Logger LOG = Logs.of(SnapshotImport.class);

  private SnapshotImport() {}

  /**
   * Imports an archive into a storage directory. Blocks.
   *
   * @param archive a file written by {@link SnapshotInspector#export}
   * @param directory the storage directory of the new member, which must be empty or absent
   * @param owner the new member
   * @param voters the ids of all members of the new group
   * @return the manifest of the member's initial snapshot
   * @throws IllegalArgumentException if the directory is not empty, or the owner is not a voter
   * @throws StorageException CORRUPT if the archive is corrupt, DISK_FULL if disk space is
   *     insufficient; the directory is left empty
   * @throws IOException if a file cannot be read or written
   */
  public static SnapshotManifest run(
      Path archive, Path directory, GroupIdentity owner, Set<String> voters) throws IOException {
    return run(archive, directory, owner, voters, StorageEngine.AUTO);
  }

  /** Imports like {@link #run(Path, Path, GroupIdentity, Set)}, with the given engine. */
  public static SnapshotManifest run(
      Path archive, Path directory, GroupIdentity owner, Set<String> voters, StorageEngine engine)
      throws IOException {
    return run(archive, directory, owner, voters, engine, FreeSpace.ofFileSystem());
  }

  static SnapshotManifest run(
      Path archive,
      Path directory,
      GroupIdentity owner,
      Set<String> voters,
      StorageEngine engine,
      FreeSpace freeSpace)
      throws IOException {
    voters.forEach(id -> GroupIdentity.requireId("member", id));
    if (!voters.contains(owner.nodeId())) {
      throw new IllegalArgumentException(
          format("node '%s' is not one of the members %s", owner.nodeId(), voters));
    }
    Path home = directory.toAbsolutePath().normalize();
    requireEmpty(home);
    // Verify the whole archive first, so that most failures happen before anything is written.
    SnapshotManifest backup = SnapshotArchive.verify(archive);
    String warning = RestoreClock.of(backup).warning();
    if (warning != null) {
      LOG.log(System.Logger.Level.WARNING, () -> format("importing '%s': %s", archive, warning));
    }
    return stage(
        home,
        backup.bytes(),
        freeSpace,
        building -> {
          SnapshotManifest manifest = build(archive, building, owner, voters, engine, freeSpace);
          IdentityFile.create(building, Member.imported(manifest.lastIndex(), IdentityFile.draw()));
          return manifest;
        });
  }

  /** Fills a staging directory. */
  interface Builder<T> {
    T build(Path building) throws IOException;
  }

  /** Builds a storage inside an empty directory, which becomes valid only if that succeeds. */
  static <T> T stage(Path home, long bytes, FreeSpace freeSpace, Builder<T> builder)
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
            home, freeBytes, bytes, LevelDbOptions.DEFAULT_FREE_SPACE_BYTES_MIN),
        cause);
  }

  /** The root of a new file system counts as empty. */
  static void requireEmpty(Path home) throws IOException {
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

  private static SnapshotManifest build(
      Path archive,
      Path building,
      GroupIdentity owner,
      Set<String> voters,
      StorageEngine engine,
      FreeSpace freeSpace)
      throws IOException {
    LevelDbStorage storage =
        LevelDbStorage.create(
            new LevelDbOptions().setDirectory(building.toString()).setEngine(engine), freeSpace);
    try {
      Unpacking unpacking =
          new Unpacking(
              storage,
              owner.nodeId(),
              exported -> exported.restoredAs(owner.clusterId(), owner.groupId(), voters));
      SnapshotArchive.read(archive, unpacking);
      return unpacking.finish();
    } finally {
      await(storage.close());
    }
  }

  /** Chooses the snapshot with which a new member starts. */
  interface Successor {
    /** Returns the new manifest, or null to skip the snapshot. */
    SnapshotManifest of(SnapshotManifest exported) throws IOException;
  }

  /** Receives the content of an archive like a snapshot from a leader of the new group. */
  static final class Unpacking implements SnapshotArchive.Sink {
    private final LevelDbStorage storage;
    private final String nodeId;
    private final Successor successor;
    private GroupStorage group;
    private SnapshotDraft draft;

    Unpacking(LevelDbStorage storage, String nodeId, Successor successor) {
      this.storage = storage;
      this.nodeId = nodeId;
      this.successor = successor;
    }

    @Override
    public void manifest(SnapshotManifest exported) throws IOException {
      SnapshotManifest manifest = successor.of(exported);
      if (manifest != null) {
        GroupIdentity owner = new GroupIdentity(manifest.clusterId(), manifest.groupId(), nodeId);
        group = await(storage.open(owner, Runnable::run));
        await(group.requireVoters(manifest.configuration().voters()));
        draft = await(group.snapshots().receive(manifest));
      }
    }

    @Override
    public void write(SnapshotFile file, Buffer piece) throws IOException {
      if (draft != null) {
        await(draft.append(file.name(), SnapshotChunk.of(piece)));
      }
    }

    /** Publishes the snapshot and starts the log after it. Returns null if it was skipped. */
    SnapshotManifest finish() throws IOException {
      if (draft == null) {
        return null;
      }
      SnapshotManifest manifest = await(draft.publish());
      await(
          group.write(
              new StorageWrite(
                  new HardState(manifest.term(), null),
                  new LogStart(manifest.lastIndex() + 1, manifest.lastTerm()),
                  0,
                  List.of())));
      await(group.close());
      return manifest;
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

  /** Blocks on a future of a storage that is used without an event loop. */
  static <T> T await(Future<T> future) throws IOException {
    try {
      return future.toCompletionStage().toCompletableFuture().get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw new IOException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StorageException(
          Kind.CLOSED, "the operation on the storage directory was interrupted", e);
    }
  }
}
