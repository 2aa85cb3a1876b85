package io.vertxraft.leveldb;

import io.vertxraft.leveldb.impl.directory.DiskSpaceGuard;
import io.vertxraft.leveldb.impl.log.ChangeBatch;
import io.vertxraft.leveldb.impl.log.GroupMeta;
import io.vertxraft.leveldb.impl.log.GroupState;
import io.vertxraft.leveldb.impl.log.JournaledDatabase;
import io.vertxraft.leveldb.impl.log.Keys;
import io.vertxraft.leveldb.impl.log.RunCodec;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.LogEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Deletes the runs before the first index of a compacted log, in small chunks between the writer's
 * batches. Confined to the writer thread.
 */
final class LogTrimmer {
  /** Runs deleted per chunk. Short runs are read in full, because LevelDB has no key-only scan. */
  static final int CHUNK_RUNS = 128;

  /** The number of deleted runs that triggers a LevelDB compaction. */
  static final int COMPACTION_RUNS_MIN = 256;

  /** The size of deleted runs that triggers one while disk space is not ample. */
  private static final long COMPACTION_BYTES_MIN = 1024 * 1024;

  private LogTrimmer() {}

  /** Returns whether the deleted runs of a group justify a LevelDB compaction. */
  static boolean needsCompaction(GroupState group, DiskSpaceGuard room) {
    return group.deletedRuns >= COMPACTION_RUNS_MIN
        || (!room.isAmple() && group.deletedBytes >= COMPACTION_BYTES_MIN)
        || (room.last().low() && group.compactedTo == 0);
  }

  /** Returns whether a group may have runs to delete. */
  static boolean isDue(GroupState group) {
    return group.refusal == null && group.trimmedFor < group.meta.first();
  }

  /** Deletes the next chunk of runs. Needs no fsync, because a lost deletion is repeated. */
  static void trim(JournaledDatabase store, GroupState group) throws IOException {
    GroupMeta meta = group.meta;
    List<byte[]> keys = new ArrayList<>();
    List<byte[]> records = new ArrayList<>();
    store.settle();
    store
        .database()
        .scanPointers(
            Keys.of(Keys.RUN, group.number, meta.clearedTo()),
            (key, run) -> {
              if (Keys.matches(key, Keys.RUN, group.number) && Keys.index(key) <= meta.first()) {
                keys.add(key);
                records.add(run);
                return keys.size() <= CHUNK_RUNS;
              }
              return false;
            });
    boolean more = keys.size() > CHUNK_RUNS;
    if (!more) {
      group.trimmedFor = meta.first();
    }
    // Keep the last run found: it contains the first entry of a non-empty log, or starts the next
    // chunk.
    boolean keepLast = !keys.isEmpty() && (more || meta.last() >= meta.first());
    int deleted = keys.size() - (keepLast ? 1 : 0);
    if (deleted > 0) {
      ChangeBatch changes = new ChangeBatch();
      for (int i = 0; i < deleted; i++) {
        changes.noteRemoved(keys.get(i), records.get(i));
        changes.delete(keys.get(i));
        group.deletedBytes += records.get(i).length;
      }
      long clearedTo = keepLast ? Keys.index(keys.get(deleted)) : meta.first();
      write(store, group, changes, clearedTo);
      group.deletedRuns += deleted;
    }
  }

  /**
   * Rewrites the run that holds the first entry without the entries before it. The segment of the
   * old run still counts as used, because a reader may be about to follow its pointer.
   */
  static void shortenFirstRun(JournaledDatabase store, GroupState group) throws IOException {
    long first = group.meta.first();
    ChangeBatch changes = new ChangeBatch();
    store.settle();
    store
        .database()
        .scan(
            Keys.of(Keys.RUN, group.number, 0),
            false,
            (key, run) -> {
              if (!Keys.matches(key, Keys.RUN, group.number) || Keys.index(key) >= first) {
                return false;
              }
              List<LogEntry> kept =
                  new ArrayList<>(
                      RunCodec.decodeUpTo(
                          Long.MAX_VALUE, run, Keys.index(key), new EntryCodec(group.groupId)));
              kept.removeIf(entry -> entry.index() < first);
              changes.delete(key);
              if (!kept.isEmpty()) {
                changes.putRun(Keys.of(Keys.RUN, group.number, first), kept);
              }
              return true;
            });
    store.write(changes);
  }

  private static void write(
      JournaledDatabase store, GroupState group, ChangeBatch changes, long clearedTo)
      throws IOException {
    GroupMeta next = group.meta.withClearedTo(clearedTo);
    changes.put(Keys.of(Keys.META, group.number, 0), next.encode(group.groupId));
    store.write(changes, false);
    group.meta = next;
  }
}
