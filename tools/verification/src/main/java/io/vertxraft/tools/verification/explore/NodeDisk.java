package io.vertxraft.tools.verification.explore;

import io.vertxraft.consensus.Effects;
import io.vertxraft.consensus.LogView;
import io.vertxraft.consensus.MembershipLog;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.IndexGap;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.MembershipCodec;
import io.vertxraft.protocol.MembershipEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The durable state of a {@link Node}.
 *
 * @param start the index before the first entry: 0, or the last of the imported snapshot
 * @param groupId the stored group identity, or 0
 * @param existingGroup the group that the core has recorded as existing, or 0
 * @param tenancy whether the node has a replica; plain nodes always have one
 */
record NodeDisk(
    long incarnation,
    HardState hardState,
    long start,
    List<LogEntry> entries,
    long groupId,
    long existingGroup,
    Tenancy tenancy) {

  /** The last index of the imported snapshot. No duration or instant of a node comes near it. */
  static final long IMPORT_INDEX = IndexGap.INDEXES_MIN * 3 / 2;

  /** The term of the imported snapshot and of its last entry. */
  static final long IMPORT_TERM = 1;

  static NodeDisk empty(long incarnation) {
    return new NodeDisk(incarnation, HardState.INITIAL, 0, List.of(), 0, 0, Tenancy.FOUNDER);
  }

  /** Returns a disk into which the backup has been imported. */
  static NodeDisk imported(int position) {
    long incarnation = MembershipEntry.Member.imported(IMPORT_INDEX, (position + 1L) << 32);
    HardState hardState = new HardState(IMPORT_TERM, null);
    return new NodeDisk(incarnation, hardState, IMPORT_INDEX, List.of(), 0, 0, Tenancy.FOUNDER);
  }

  /** Returns whether a number is a log index of a restored group. */
  static boolean isRestoredIndex(long number) {
    return Math.abs(number - IMPORT_INDEX) < Short.MAX_VALUE;
  }

  /** Returns the empty disk that replaces this one. */
  NodeDisk lost() {

    return new NodeDisk(incarnation + 1, HardState.INITIAL, 0, List.of(), 0, 0, tenancy);
  }

  /** Returns the disk after the deletion of the replica. */
  NodeDisk vacated(Tenancy rest) {
    return new NodeDisk(incarnation, HardState.INITIAL, 0, List.of(), 0, 0, rest);
  }

  /** Returns the disk with a new, empty replica of a group. */
  NodeDisk joined(long identity, long admission) {
    long drawn = incarnation + 1;
    return new NodeDisk(
        drawn, HardState.INITIAL, 0, List.of(), identity, 0, tenancy.joined(admission));
  }

  NodeDisk with(Effects.Persist write) {
    long newStart = write.newStart() == null ? start : write.newStart().firstIndex() - 1;
    List<LogEntry> log = new ArrayList<>(write.newStart() == null ? entries : List.of());
    if (write.truncateFrom() > 0) {
      log.subList((int) (write.truncateFrom() - start) - 1, log.size()).clear();
    }
    log.addAll(write.entries());
    HardState state = write.hardState() == null ? hardState : write.hardState();

    return new NodeDisk(incarnation, state, newStart, log, groupId, existingGroup, tenancy);
  }

  NodeDisk withGroup(long identity) {
    return new NodeDisk(incarnation, hardState, start, entries, identity, existingGroup, tenancy);
  }

  NodeDisk withExistingGroup(long identity) {
    return new NodeDisk(incarnation, hardState, start, entries, groupId, identity, tenancy);
  }

  long lastIndex() {
    return start + entries.size();
  }

  /** Returns the entries of a range, both ends included. */
  List<LogEntry> read(long fromIndex, long toIndex) {
    return entries.subList((int) (fromIndex - start) - 1, (int) (toIndex - start));
  }

  /** Returns the log as recovery presents it to a core. */
  LogView recover(long cacheBytesMax) {
    Map<Long, Long> termStarts = new TreeMap<>();
    Map<Long, MembershipEntry> memberships = new TreeMap<>();
    for (LogEntry entry : entries) {
      termStarts.putIfAbsent(entry.term(), entry.index());
      if (entry.type() == EntryType.CONFIGURATION) {
        memberships.put(entry.index(), MembershipCodec.decode(entry));
      }
    }
    LogView log =
        new LogView(
            start + 1,
            lastIndex(),
            start == 0 ? 0 : IMPORT_TERM,
            termStarts.values().stream().mapToLong(Long::longValue).toArray(),
            termStarts.keySet().stream().mapToLong(Long::longValue).toArray(),
            cacheBytesMax,
            new MembershipLog(memberships));
    log.recoverLineage(start == 0 ? Lineage.NONE : Lineage.of(IMPORT_TERM, 1, start), entries);
    return log;
  }
}
