package io.vertxraft.leveldb.impl.log;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.leveldb.impl.directory.ShortageException;
import io.vertxraft.protocol.CorruptEntryException;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the journal segments that can be released: unused ones, and the oldest sparse one once its
 * live runs have moved into the database. Without the latter, a group that rarely compacts its log
 * would retain the segments of all others.
 */
public final class SegmentReclaimer {
  /** The number of sparse segments that is tolerated. */
  public static final int SPARSE_SEGMENTS_MAX = 8;

  private static final System.Logger LOG = Logs.of(SegmentReclaimer.class);

  private static final int SPARSE_PART = 4;

  private final Database database;
  private final Journal journal;
  private final SegmentUsage uses;

  /** Whether more segments may have become sparse. */
  private boolean mayHaveSparse = true;

  /** Segments with a live run that cannot be read. */
  private final Set<Long> unreadable = new HashSet<>();

  SegmentReclaimer(Database database, Journal journal, SegmentUsage uses) {
    this.database = database;
    this.journal = journal;
    this.uses = uses;
  }

  /** Returns whether any settled segment is unused. */
  boolean hasUnused() {
    mayHaveSparse = true;
    return journal.settledSegments().stream().anyMatch(this::isUnused);
  }

  private boolean isUnused(long segment) {
    return uses.neededBytes(segment) == 0;
  }

  /** Releases the unused segments. */
  void releaseUnused() {
    for (long segment : journal.settledSegments()) {
      if (isUnused(segment)) {
        journal.release(segment);
        uses.forget(segment);
      }
    }
  }

  /** Returns the oldest sparse segment, if there are too many. */
  OptionalLong sparse() {
    if (!mayHaveSparse) {
      return OptionalLong.empty();
    }
    long[] sparse =
        journal.settledSegments().stream()
            .mapToLong(Long::longValue)
            .filter(this::isSparse)
            .toArray();
    mayHaveSparse = sparse.length > SPARSE_SEGMENTS_MAX;
    return mayHaveSparse ? OptionalLong.of(sparse[0]) : OptionalLong.empty();
  }

  private boolean isSparse(long segment) {
    return uses.neededBytes(segment) < journal.segmentBytes() / SPARSE_PART
        && !unreadable.contains(segment);
  }

  /**
   * Returns the changes that store the live runs of a segment inline. The database must be settled.
   * The result is empty if a run is unreadable, and the segment is then kept.
   */
  Optional<ChangeBatch> contents(long segment) throws IOException {
    try {
      return Optional.of(ShortageException.repeatable(() -> runsOf(segment)));
    } catch (CorruptEntryException e) {
      String what =
          "segment "
              + segment
              + " of the journal in "
              + database.files()
              + " is unreadable and cannot be reclaimed";
      LOG.log(System.Logger.Level.ERROR, what, e);
      unreadable.add(segment);
      return Optional.empty();
    }
  }

  private ChangeBatch runsOf(long segment) throws IOException {
    ChangeBatch inside = new ChangeBatch();
    for (int group : uses.groups(segment)) {
      for (Map.Entry<byte[], byte[]> place : places(segment, group).entrySet()) {
        inside.putInside(place.getKey(), database.run(place.getKey(), place.getValue()));
      }
    }
    return inside;
  }

  private Map<byte[], byte[]> places(long segment, int group) throws IOException {
    Map<byte[], byte[]> places = new TreeMap<>(Arrays::compareUnsigned);
    database.scanPointers(
        Keys.of(Keys.RUN, group, 0),
        (key, record) -> {
          if (!Keys.matches(key, Keys.RUN, group)) {
            return false;
          }
          if (RunPointer.is(key, record) && RunPointer.decode(record).segment() == segment) {
            places.put(key, record);
          }
          return true;
        });
    return places;
  }

  /** Marks a segment as unused, after its live runs have become durable in the database. */
  void emptied(long segment) {
    uses.forget(segment);
  }
}
