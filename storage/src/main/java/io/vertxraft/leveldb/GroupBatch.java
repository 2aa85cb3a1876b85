package io.vertxraft.leveldb;

import io.vertxraft.leveldb.impl.log.ChangeBatch;
import io.vertxraft.leveldb.impl.log.Database;
import io.vertxraft.leveldb.impl.log.GroupMeta;
import io.vertxraft.leveldb.impl.log.GroupState;
import io.vertxraft.leveldb.impl.log.Keys;
import io.vertxraft.leveldb.impl.log.RunCodec;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.LogEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Translates one group's writes in a batch into record changes. Appended entries are collected
 * across writes so that they form long runs. Removed entries are looked up in the database.
 */
final class GroupBatch {
  private final Database database;
  private final ChangeBatch changes;
  private final int number;
  private final String groupId;
  private final ArrayList<LogEntry> appended = new ArrayList<>();
  private final long sequenceInDatabase;
  private GroupMeta meta;

  /** The last entry in the database that no change of this batch has removed so far. */
  private long lastStored;

  GroupBatch(Database database, ChangeBatch changes, GroupState group) {
    this.database = database;
    this.changes = changes;
    this.number = group.number;
    this.groupId = group.groupId;
    this.meta = group.meta;
    this.sequenceInDatabase = group.meta.sequence();
    this.lastStored = group.meta.last();
  }

  /** Adds the next write. */
  void add(WriteJob job) throws IOException {
    if (job.discardsLog()) {
      appended.clear();
      removeFrom(job.meta().first(), false);
      lastStored = job.meta().first() - 1;
    } else if (job.truncateFrom() > 0) {
      truncateFrom(job.truncateFrom());
    }
    appended.addAll(job.entries());
    meta = job.meta();
  }

  private void truncateFrom(long index) throws IOException {
    int kept = appended.size();
    while (kept > 0 && appended.get(kept - 1).index() >= index) {
      kept--;
    }
    appended.subList(kept, appended.size()).clear();
    if (index <= lastStored) {
      removeFrom(index, true);
      lastStored = index - 1;
    }
  }

  /**
   * Removes the stored entries from an index on. The earlier entries of the run that contains the
   * index are rewritten if {@code keepBefore} is set. Otherwise the whole run is deleted, because
   * it would appear to contain the index.
   */
  private void removeFrom(long index, boolean keepBefore) throws IOException {
    List<Map.Entry<byte[], byte[]>> cut = new ArrayList<>();
    database.scanPointersFrom(
        Keys.of(Keys.RUN, number, index),
        (key, run) -> {
          if (!Keys.matches(key, Keys.RUN, number)) {
            return Keys.isBefore(key, Keys.RUN, number);
          }
          changes.noteRemoved(key, run);
          if (Keys.index(key) < index && keepBefore) {
            cut.add(Map.entry(key, run));
          } else {
            changes.delete(key);
          }
          return true;
        });
    for (Map.Entry<byte[], byte[]> run : cut) {
      byte[] key = run.getKey();
      changes.put(key, before(index, key, database.run(key, run.getValue())));
    }
  }

  private byte[] before(long index, byte[] key, byte[] run) {
    return RunCodec.encode(
        RunCodec.decodeUpTo(index - 1, run, Keys.index(key), new EntryCodec(groupId)));
  }

  /** Writes the runs, and the meta record if the batch did more than append. */
  void finish(long clearedTo) {
    for (int from = 0; from < appended.size(); ) {
      int to = from + RunCodec.length(appended, from);
      long index = appended.get(from).index();
      changes.putRun(Keys.of(Keys.RUN, number, index), appended.subList(from, to));
      from = to;
    }
    if (meta.sequence() != sequenceInDatabase) {
      changes.put(Keys.of(Keys.META, number, 0), meta.withClearedTo(clearedTo).encode(groupId));
    }
  }
}
