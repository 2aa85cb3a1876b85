package io.vertxraft.leveldb;

import static io.vertxraft.impl.text.Text.format;
import static io.vertxraft.leveldb.impl.directory.Threads.await;

import io.vertxraft.impl.backup.RestoreClock;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.leveldb.impl.archive.SnapshotZip;
import io.vertxraft.leveldb.impl.archive.StagedImport;
import io.vertxraft.leveldb.impl.archive.Unpacking;
import io.vertxraft.leveldb.impl.directory.FreeSpace;
import io.vertxraft.leveldb.impl.directory.IdentityFile;
import io.vertxraft.protocol.MembershipEntry.Member;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;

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
    StagedImport.requireEmpty(home);
    // Verify the whole archive first, so that most failures happen before anything is written.
    SnapshotManifest backup = SnapshotArchive.verify(archive);
    String warning = RestoreClock.of(backup).warning();
    if (warning != null) {
      LOG.log(System.Logger.Level.WARNING, () -> format("importing '%s': %s", archive, warning));
    }
    return StagedImport.stage(
        home,
        backup.bytes(),
        freeSpace,
        building -> {
          SnapshotManifest manifest = build(archive, building, owner, voters, engine, freeSpace);
          IdentityFile.create(building, Member.imported(manifest.lastIndex(), IdentityFile.draw()));
          return manifest;
        });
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
      SnapshotZip.read(archive, unpacking);
      return unpacking.finish();
    } finally {
      await(storage.close());
    }
  }
}
