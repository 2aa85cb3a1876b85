package io.vertxraft.testkit.explore;

import io.vertxraft.consensus.Effects;
import io.vertxraft.consensus.LogView;
import io.vertxraft.consensus.MembershipLog;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.HardState;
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
 * @param groupId the stored group identity, or 0
 * @param existingGroup the group that the core has recorded as existing, or 0
 * @param aware whether a message has proved to this incarnation, while its log was empty, that a
 *     group exists; the search keeps this by itself, so that a core that forgets it is caught
 */
record NodeDisk(
    long incarnation,
    HardState hardState,
    List<LogEntry> entries,
    long groupId,
    long existingGroup,
    boolean aware) {

  static NodeDisk empty(long incarnation) {
    return new NodeDisk(incarnation, HardState.INITIAL, List.of(), 0, 0, false);
  }

  NodeDisk with(Effects.Persist write) {
    List<LogEntry> log = new ArrayList<>(entries);
    if (write.truncateFrom() > 0) {
      log.subList((int) write.truncateFrom() - 1, log.size()).clear();
    }
    log.addAll(write.entries());
    HardState state = write.hardState() == null ? hardState : write.hardState();
    return new NodeDisk(incarnation, state, log, groupId, existingGroup, aware && log.isEmpty());
  }

  NodeDisk withGroup(long identity) {
    return new NodeDisk(incarnation, hardState, entries, identity, existingGroup, aware);
  }

  NodeDisk withExistingGroup(long identity) {
    return new NodeDisk(incarnation, hardState, entries, groupId, identity, aware);
  }

  NodeDisk withEvidence() {
    return new NodeDisk(incarnation, hardState, entries, groupId, existingGroup, entries.isEmpty());
  }

  boolean isUnaware() {
    return entries.isEmpty() && !aware;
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
    return new LogView(
        1,
        entries.size(),
        0,
        termStarts.values().stream().mapToLong(Long::longValue).toArray(),
        termStarts.keySet().stream().mapToLong(Long::longValue).toArray(),
        cacheBytesMax,
        new MembershipLog(memberships));
  }
}
