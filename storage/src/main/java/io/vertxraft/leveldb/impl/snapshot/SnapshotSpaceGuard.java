package io.vertxraft.leveldb.impl.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.layers.WorkingFiles;
import io.vertxraft.leveldb.impl.directory.DiskQuota;
import io.vertxraft.leveldb.impl.directory.DiskSpaceGuard;
import io.vertxraft.leveldb.impl.directory.FreeSpace;
import io.vertxraft.leveldb.impl.directory.StorageSettings;
import io.vertxraft.spi.Room;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;

/** Keeps snapshots from using the disk space that the log needs; see {@link DiskSpaceGuard}. */
public final class SnapshotSpaceGuard {
  private final Path home;
  private final FreeSpace freeSpace;
  private final DiskQuota quota;
  private final long floorBytes;
  private final Supplier<Room> logRoom;

  /**
   * Creates the guard.
   *
   * @param logRoom supplies the last measurement made for the log
   */
  public SnapshotSpaceGuard(
      Path home,
      StorageSettings settings,
      FreeSpace freeSpace,
      DiskQuota quota,
      Supplier<Room> logRoom) {
    this.quota = quota;
    this.home = home;
    this.freeSpace = freeSpace;
    this.floorBytes = DiskSpaceGuard.snapshotFloorBytes(settings);
    this.logRoom = logRoom;
  }

  /**
   * Checks the space before a snapshot is received. That of a witness needs none, and frees some.
   * One with layers may need little, which is checked once it is known.
   *
   * @throws StorageException DISK_FULL if disk space is low
   */
  public void requireNotLow(SnapshotManifest manifest) {
    Room room = logRoom.get();
    if (room.low() && manifest.hasState() && WorkingFiles.layerBytes(manifest) == 0) {
      throw SnapshotErrors.full(home.resolve(SnapshotPaths.ROOT), room.reason());
    }
  }

  /**
   * Checks the space before bytes are written.
   *
   * @throws StorageException DISK_FULL if too little would remain for the log
   */
  void require(long bytes) throws IOException {
    long usable = freeSpace.usableBytes(home);
    if (usable < floorBytes || usable - floorBytes < bytes) {
      throw SnapshotErrors.full(
          home.resolve(SnapshotPaths.ROOT),
          format(
              "%d bytes are free on disk, too few for %d more: %d are reserved for the log",
              usable, bytes, floorBytes));
    }
    long withinQuota = quota.usableBytes();
    if (withinQuota - DiskQuota.FLOOR_BYTES < bytes) {
      quota.snapshotRefused();
      throw SnapshotErrors.full(
          home.resolve(SnapshotPaths.ROOT),
          format(
              "%d bytes are free within %s, too few for %d more: %d are reserved for the log",
              withinQuota, quota.describe(), bytes, DiskQuota.FLOOR_BYTES));
    }
  }

  /** Learns a quota from the failure of a task, and returns that failure. */
  Throwable noted(Throwable failure) {
    quota.writeFailed(failure);
    return failure;
  }
}
