package io.vertxraft.leveldb;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.process.Vitals;
import io.vertxraft.leveldb.impl.directory.Closer;
import io.vertxraft.leveldb.impl.directory.DataDirectory;
import io.vertxraft.leveldb.impl.directory.DirectoryAccess;
import io.vertxraft.leveldb.impl.directory.DiskFiles;
import io.vertxraft.leveldb.impl.directory.DiskSpaceGuard;
import io.vertxraft.leveldb.impl.directory.EventFiles;
import io.vertxraft.leveldb.impl.directory.SafeLog;
import io.vertxraft.leveldb.impl.directory.ShortageException;
import io.vertxraft.leveldb.impl.directory.StorageErrors;
import io.vertxraft.leveldb.impl.directory.StorageSettings;
import io.vertxraft.leveldb.impl.format.RequiredFormat;
import io.vertxraft.leveldb.impl.log.ChangeBatch;
import io.vertxraft.leveldb.impl.log.Database;
import io.vertxraft.leveldb.impl.log.GroupState;
import io.vertxraft.leveldb.impl.log.Journal;
import io.vertxraft.leveldb.impl.log.JournaledDatabase;
import io.vertxraft.leveldb.impl.log.SegmentFiles;
import io.vertxraft.leveldb.impl.log.Watermark;
import io.vertxraft.leveldb.impl.log.WatermarkEntry;
import io.vertxraft.leveldb.impl.recovery.BadSectors;
import io.vertxraft.leveldb.impl.recovery.DatabaseRecovery;
import io.vertxraft.leveldb.impl.snapshot.WorkingDirectory;
import io.vertxraft.spi.Room;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * An open storage directory: its lock, database, watermark and groups. Confined to the writer
 * thread, except for {@link #database()} and {@link #compact}.
 */
final class OpenStorage implements AutoCloseable {
  private static final System.Logger LOG = Logs.of(OpenStorage.class);

  private final DataDirectory directory;
  private final JournaledDatabase store;
  private final Watermark watermark;
  private final DiskSpaceGuard room;
  private final GroupTable groups;
  private final Vitals vitals;

  /** Describes the failure of {@link #vitals}; null until it is needed. */
  private StorageException failure;

  private boolean diskSpaceUnknown;

  private OpenStorage(
      DataDirectory directory, DatabaseRecovery.Opened opened, DiskSpaceGuard room, Vitals vitals) {
    this.vitals = vitals;
    this.directory = directory;
    this.store = opened.store();
    this.watermark = opened.watermark();
    this.groups = new GroupTable(directory, opened, room);
    this.room = room;
  }

  /**
   * Opens the directory {@code home} for the given owner and verifies all groups. Missing files are
   * created only if the directory was never completely initialized.
   *
   * @param cancelled polled periodically; true aborts with CLOSED
   * @throws StorageException naming the directory, the problem and the remedy; nothing is left open
   */
  static OpenStorage open(
      Path home,
      LevelDbOptions options,
      DiskSpaceGuard room,
      EventFiles events,
      Vitals vitals,
      String clusterId,
      String nodeId,
      BooleanSupplier cancelled) {
    Closer closer = new Closer();
    try {
      DataDirectory directory = closer.register(DataDirectory.open(home, clusterId, nodeId));
      room.quota().open();
      closer.register(room.quota());
      int formatOfSnapshots = FormatScan.run(home);
      WorkingDirectory.discard(new DiskFiles(), home);
      room.requireLargeEnough();
      SegmentFiles.trimSpares(Journal.in(directory.database()));
      StorageException full = room.refusal(0);
      if (full != null) {
        throw full;
      }
      StorageSettings settings = EngineSelection.resolve(home, options, room.quota());
      DatabaseRecovery.Opened opened =
          opened(closer, home, () -> new DatabaseRecovery(directory, settings, room, cancelled));
      // Covers a new or rebuilt database in a directory that cannot itself be restricted.
      DirectoryAccess.restrictOrWarn(home);
      // One release has stored the data of restores and forced recoveries in an older format.
      directory.raiseFormat(formatOfSnapshots);
      for (GroupState group : opened.groups().values()) {
        if (group.found != null) {
          directory.raiseFormat(RequiredFormat.of(group.found.configurations()));
        }
      }
      OpenStorage storage = new OpenStorage(directory, opened, room, vitals);
      storage.groups.start(events);
      return storage;
    } catch (Throwable e) {
      closer.close();
      throw StorageErrors.of(home, "Opening", e);
    }
  }

  /** Runs the recovery, and repeats it once after replacing journal files that have bad sectors. */
  private static DatabaseRecovery.Opened opened(
      Closer closer, Path home, Supplier<DatabaseRecovery> openings) throws IOException {
    BadSectors sectors = new BadSectors(new DiskFiles());
    sectors.replaceMapped(home);
    DatabaseRecovery opening = closer.register(openings.get());
    try {
      return opening.open();
    } catch (IOException | RuntimeException e) {
      if (!StorageErrors.isMediaError(e)) {
        throw e;
      }
      // Close first: an open database renames and deletes files in the background.
      opening.close();
      if (!sectors.replace(home)) {
        throw e;
      }
      return closer.register(openings.get()).open();
    }
  }

  JournaledDatabase store() {
    return store;
  }

  GroupTable groups() {
    return groups;
  }

  /**
   * Makes the changes of groups and their records durable.
   *
   * @return null on success; otherwise a failure or a shortage, as for {@link #commit}
   */
  StorageException flush() {
    if (hasFailed()) {
      return failure();
    }
    try {
      groups.flush();
      return null;
    } catch (ShortageException e) {
      return noted(e);
    } catch (IOException | RuntimeException | Error e) {
      return fail(e);
    }
  }

  /** Runs {@link GroupTable#eraseSome}. A failed write is final, like any other. */
  boolean erase(GroupEraser eraser) throws ShortageException {
    try {
      return groups.eraseSome(eraser);
    } catch (ShortageException | StorageException e) {
      throw e;
    } catch (IOException | RuntimeException | Error e) {
      throw fail(e);
    }
  }

  /**
   * Writes the changes of several groups atomically, with one fsync.
   *
   * @return null on success. If the storage {@linkplain #hasFailed has failed}, the cause: nothing
   *     can be acknowledged any more, because the disk state after a failed fsync is unknown.
   *     Otherwise the shortage: nothing was written, and the call can be retried
   */
  StorageException commit(Map<LevelDbGroup, List<WriteJob>> jobs) {
    if (hasFailed()) {
      return failure();
    }
    long bytes = 0;
    boolean removes = false;
    int format = 0;
    for (List<WriteJob> ofGroup : jobs.values()) {
      for (WriteJob job : ofGroup) {
        bytes += job.bytes();
        removes |= job.discardsLog() || job.truncateFrom() > 0;
        format = Math.max(format, RequiredFormat.of(job.entries()));
      }
    }
    try {
      StorageException full = room.refusal(bytes);
      if (full != null) {
        return full;
      }
      if (removes) {
        // The entries to remove are looked up in the database.
        store.settle();
      }
      directory.raiseFormat(format);
      // The format and the metadata of groups are durable no later than these writes.
      groups.flush();
      // Build the changes before writing anything, so that a shortage can be retried.
      store.write(ShortageException.repeatable(() -> changes(jobs)));
      acknowledge(jobs);
      if (removes) {
        settleRemoval(jobs.keySet());
      }
      return null;
    } catch (ShortageException e) {
      return noted(e);
    } catch (IOException | RuntimeException | Error e) {
      return fail(e);
    }
  }

  /** Keeps readers from seeing the entries that a durable write has removed or replaced. */
  private void settleRemoval(Set<LevelDbGroup> written) throws IOException {
    try {
      store.settle();
    } catch (ShortageException e) {
      // The write must not be repeated. Instead, every read waits until the database has it.
      written.forEach(group -> group.settled(0));
    }
  }

  private ChangeBatch changes(Map<LevelDbGroup, List<WriteJob>> jobs) throws IOException {
    ChangeBatch changes = new ChangeBatch();
    for (Map.Entry<LevelDbGroup, List<WriteJob>> ofGroup : jobs.entrySet()) {
      GroupState group = ofGroup.getKey().state();
      GroupBatch records = new GroupBatch(store.database(), changes, group);
      for (WriteJob job : ofGroup.getValue()) {
        records.add(job);
      }
      records.finish(clearedTo(group, ofGroup.getValue()));
    }
    return changes;
  }

  /** Returns the index below which no runs exist. A reset log may start before its old start. */
  private static long clearedTo(GroupState group, List<WriteJob> jobs) {
    long clearedTo = group.meta.clearedTo();
    for (WriteJob job : jobs) {
      if (job.discardsLog()) {
        clearedTo = Math.min(clearedTo, job.meta().first());
      }
    }
    return clearedTo;
  }

  private static WriteJob last(List<WriteJob> jobs) {
    return jobs.get(jobs.size() - 1);
  }

  /** Updates the watermark. Syncs it if a term or vote has changed, because these must be exact. */
  private void acknowledge(Map<LevelDbGroup, List<WriteJob>> jobs) throws IOException {
    boolean promised = false;
    for (Map.Entry<LevelDbGroup, List<WriteJob>> ofGroup : jobs.entrySet()) {
      GroupState group = ofGroup.getKey().state();
      List<WriteJob> written = ofGroup.getValue();
      group.meta = last(written).meta().withClearedTo(clearedTo(group, written));
      for (WriteJob job : written) {
        if (job.discardsLog()) {
          group.trimmedFor = 0;
        }
      }
      if (!group.promise.hardState().equals(group.meta.hardState())) {
        group.promise =
            new WatermarkEntry.Promise(
                group.groupId, group.meta.sequence(), group.meta.hardState());
        watermark.promise(group.number, group.promise);
        promised = true;
      }
      watermark.mark(group.number, WatermarkEntry.Mark.of(group.meta));
      store.grown(ofGroup.getKey(), group.meta.last());
      groups.written(group);
    }
    if (promised) {
      watermark.sync();
    }
  }

  /**
   * Does background work: writes journaled changes to the database, syncs the watermark
   * periodically and deletes compacted entries. Called after a batch has been acknowledged and
   * while the writer is idle. After a failure, later writes are refused as after a failed fsync.
   *
   * @param idle whether no writes are queued
   * @return whether there is more to do
   */
  boolean maintain(boolean idle) {
    if (hasFailed()) {
      return false;
    }
    try {
      watermark.syncIfDue(System.nanoTime());
      if (idle || store.isDue()) {
        checkDiskSpace();
        if (room.isBelowFloor()) {
          // The changes are durable in the journal. LevelDB receives them when space is available.
          return false;
        }
      }
      if (idle) {
        store.settle();
      } else {
        store.settleIfDue();
      }
      boolean hasMore = groups.trimSome() || store.reclaimSparse();
      return room.maintainQuota() || hasMore;
    } catch (ShortageException e) {
      room.quota().writeFailed(e);
      LOG.log(System.Logger.Level.DEBUG, "maintenance is postponed", e);
    } catch (IOException | RuntimeException | Error e) {
      fail(e);
    }
    return false;
  }

  /** Returns a group with enough deleted runs to justify a compaction, or null. */
  GroupState takeCompaction() {
    if (room.isBelowFloor()) {
      // A compaction writes new tables before it deletes the old ones.
      return null;
    }
    return groups.takeCompaction();
  }

  /** Compacts a key range, unless the disk has filled up since that was scheduled. Any thread. */
  void compact(byte[] from, byte[] to) throws IOException {
    room.requireFloor();
    store.database().compact(from, to);
  }

  /**
   * Measures the free disk space, and deletes the spare segments that must not occupy it. A failed
   * measurement is logged once.
   */
  void checkDiskSpace() {
    try {
      Room unused = room.look();
      diskSpaceUnknown = false;
      store.trimSpares();
    } catch (IOException | RuntimeException e) {
      if (!diskSpaceUnknown) {
        diskSpaceUnknown = true;
        String what = "cannot determine the free disk space of '" + directory.home() + "'";
        LOG.log(System.Logger.Level.WARNING, what, e);
      }
    }
  }

  /** Returns the last measurement of the free disk space. */
  Room room() {
    return room.last();
  }

  /** See {@link DiskSpaceGuard#reserveBytes}. */
  long reserveBytes() {
    return room.reserveBytes();
  }

  /** See {@link DiskSpaceGuard#volumeBytes}. */
  long volumeBytes() {
    return room.volumeBytes();
  }

  /** Learns a quota from a shortage, and returns the error for callers. */
  private StorageException noted(ShortageException shortage) {
    room.quota().writeFailed(shortage);
    checkDiskSpace();
    return ShortageException.toStorageException(directory.home(), shortage);
  }

  /** Returns whether the storage has failed permanently and acknowledges nothing any more. */
  boolean hasFailed() {
    return vitals.failure() != null;
  }

  /** Returns the cause of the permanent failure, or null. */
  StorageException failure() {
    if (failure == null && hasFailed()) {
      failure = StorageErrors.ofTask(directory.home(), vitals.failure());
    }
    return failure;
  }

  /** Marks the storage as permanently failed. */
  StorageException fail(Throwable cause) {
    failure = StorageErrors.whileOpen(directory.home(), "A write", cause);
    vitals.fail(failure);
    room.quota().writeFailed(cause);
    String text = failure.getMessage() + " (no later write is accepted)";
    SafeLog.log(LOG, System.Logger.Level.ERROR, text, null);
    return failure;
  }

  DataDirectory directory() {
    return directory;
  }

  /**
   * Returns the database after writing all acknowledged changes to it.
   *
   * @throws StorageException if the database has failed, or for a temporary shortage if {@link
   *     #hasFailed} is false
   */
  Database settled() {
    try {
      if (store.hasUnsettled()) {
        StorageException full = room.refusal(0);
        if (full != null) {
          throw full;
        }
      }
      store.settle();
      return store.database();
    } catch (StorageException e) {
      throw e;
    } catch (ShortageException e) {
      throw noted(e);
    } catch (IOException | RuntimeException | Error e) {
      throw hasFailed() ? failure() : fail(e);
    }
  }

  /** Returns the database, which may lack the latest journaled writes. */
  Database database() {
    return store.database();
  }

  /** Closes the database, then the watermark, then releases the lock. */
  @Override
  public void close() throws IOException {
    try (directory;
        watermark) {
      LOG.log(System.Logger.Level.DEBUG, "closing {0}", directory.home());
      room.quota().close();
      checkDiskSpace();
      if (!hasFailed() && !room.isBelowFloor()) {
        store.closeSettled();
      } else {
        // The next start replays the journal into the database.
        store.close();
      }
    }
  }
}
