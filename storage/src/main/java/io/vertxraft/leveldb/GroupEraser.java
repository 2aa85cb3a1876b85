package io.vertxraft.leveldb;

import io.vertxraft.leveldb.impl.directory.EventFiles;
import io.vertxraft.leveldb.impl.directory.FileCalls;
import io.vertxraft.leveldb.impl.directory.FileTrees;
import io.vertxraft.leveldb.impl.directory.ReplicaRecord;
import io.vertxraft.leveldb.impl.directory.ShortageException;
import io.vertxraft.leveldb.impl.log.ChangeBatch;
import io.vertxraft.leveldb.impl.log.GroupMeta;
import io.vertxraft.leveldb.impl.log.GroupState;
import io.vertxraft.leveldb.impl.log.JournaledDatabase;
import io.vertxraft.leveldb.impl.log.Keys;
import io.vertxraft.leveldb.impl.snapshot.SnapshotPaths;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Deletes the data of one replica that the catalogue no longer lists as live. Every step can be
 * repeated after a crash. The replica's sectors in the watermark are left to the next replica in
 * its slot.
 */
final class GroupEraser {
  private static final int CHUNK_RUNS = 1024;

  /** The size of deleted records that justifies a LevelDB compaction. */
  private static final int COMPACTION_BYTES_MIN = 64 * 1024;

  private final ReplicaRecord record;
  private long nextIndex;
  private long deletedBytes;

  GroupEraser(ReplicaRecord record) {
    this.record = record;
  }

  ReplicaRecord record() {
    return record;
  }

  /** Deletes the snapshots and events of a replica. Blocks. */
  static void deleteFiles(FileCalls files, EventFiles events, Path home, ReplicaRecord record)
      throws IOException {
    Path snapshots = new SnapshotPaths(home, record.groupId()).group();
    FileTrees.delete(files, snapshots);
    if (files.kind(snapshots.getParent()) != FileCalls.Kind.NOTHING) {
      // The next replica of the group uses the same path, and must not find these snapshots.
      files.sync(snapshots.getParent());
    }
    events.delete(record.number());
  }

  /**
   * Deletes the next chunk of records without an fsync. The database must have all of the replica's
   * entries.
   *
   * @return whether this was the last chunk
   */
  boolean deleteRecords(JournaledDatabase store) throws IOException {
    int number = record.number();
    ChangeBatch changes = ShortageException.repeatable(() -> nextRuns(store));
    boolean last = changes.count() < CHUNK_RUNS;
    if (last) {
      changes.delete(Keys.of(Keys.META, number, 0));
      changes.delete(Keys.of(Keys.GROUP, number, 0));
    }
    store.write(changes, false);
    store.settleIfDue();
    return last;
  }

  private ChangeBatch nextRuns(JournaledDatabase store) throws IOException {
    ChangeBatch changes = new ChangeBatch();
    store
        .database()
        .scanPointers(
            Keys.of(Keys.RUN, record.number(), nextIndex),
            (key, run) -> {
              if (!Keys.matches(key, Keys.RUN, record.number())) {
                return false;
              }
              changes.noteRemoved(key, run);
              changes.delete(key);
              nextIndex = Keys.index(key) + 1;
              deletedBytes += key.length + run.length;
              return changes.count() < CHUNK_RUNS;
            });
    return changes;
  }

  /** Returns the deleted runs as a group to be compacted, if that is worthwhile. */
  Optional<GroupState> compaction() {
    GroupMeta cleared = GroupMeta.EMPTY.withClearedTo(nextIndex);
    return deletedBytes < COMPACTION_BYTES_MIN
        ? Optional.empty()
        : Optional.of(new GroupState(record.number(), record.groupId(), cleared));
  }
}
