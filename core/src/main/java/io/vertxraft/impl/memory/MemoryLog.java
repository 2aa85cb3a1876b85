package io.vertxraft.impl.memory;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.protocol.CommitMark;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.RecoveredLog;
import io.vertxraft.spi.RecoveredLog.Health;
import io.vertxraft.spi.RecoveredLog.TermRun;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageWrite;
import io.vertxraft.spi.StorageWrite.LogStart;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The log, hard state and metadata of one group. A change that does not fit the log throws {@link
 * IllegalStateException} and has no effect. Not thread-safe.
 */
final class MemoryLog {
  private final List<LogEntry> entries = new ArrayList<>();
  private final Map<String, Long> metadata = new TreeMap<>();
  private CommitMark commitMark = CommitMark.NONE;
  private long firstIndex = 1;
  private long prevTerm;
  private HardState hardState = HardState.INITIAL;
  private Health health = Health.OK;
  private Set<String> voters;
  private long groupIdentity;

  long firstIndex() {
    return firstIndex;
  }

  long lastIndex() {
    return firstIndex + entries.size() - 1;
  }

  LogEntry entryAt(long index) {
    return entries.get((int) (index - firstIndex));
  }

  private long termAt(long index) {
    return index < firstIndex ? prevTerm : entryAt(index).term();
  }

  void requireVoters(GroupIdentity group, Set<String> ids) {
    if (voters != null && !voters.equals(ids)) {
      throw StorageException.otherVoters(group.toString(), voters, ids);
    }
    voters = Set.copyOf(ids);
  }

  long groupIdentity() {
    return groupIdentity;
  }

  void rememberGroup(long identity) {
    groupIdentity = identity;
  }

  Map<String, Long> metadata() {
    return new TreeMap<>(metadata);
  }

  void putMetadata(String key, long value) {
    metadata.put(key, value);
  }

  CommitMark commitMark() {
    return commitMark;
  }

  void markCommitted(CommitMark mark) {
    commitMark = mark;
  }

  void apply(StorageWrite write) {
    LogStart start = write.newStart();
    long from = start == null ? appendIndex(write) : start.firstIndex();
    requireSequence(write.entries(), from, start == null ? termAt(from - 1) : start.prevTerm());
    if (start != null) {
      restart(from, start.prevTerm());
    }
    entries.subList((int) (from - firstIndex), entries.size()).clear();
    entries.addAll(write.entries());
    hardState = write.hardState() == null ? hardState : write.hardState();
  }

  private long appendIndex(StorageWrite write) {
    long from = write.truncateFrom() == 0 ? lastIndex() + 1 : write.truncateFrom();
    if (from < firstIndex || from > lastIndex() + 1) {
      throw new IllegalStateException(
          format("truncateFrom %d is outside the log %d..%d", from, firstIndex, lastIndex()));
    }
    return from;
  }

  private static void requireSequence(List<LogEntry> appended, long from, long termBefore) {
    long next = from;
    long term = termBefore;
    for (LogEntry entry : appended) {
      if (entry.index() != next || entry.term() < term) {
        throw new IllegalStateException(
            format(
                "entry %d/%d does not follow %d/%d (term/index)",
                entry.term(), entry.index(), term, next - 1));
      }
      next++;
      term = entry.term();
    }
  }

  private void restart(long newFirstIndex, long newPrevTerm) {
    entries.clear();
    firstIndex = newFirstIndex;
    prevTerm = newPrevTerm;
  }

  void truncatePrefix(long index) {
    if (index > lastIndex() + 1) {
      throw new IllegalStateException(
          format("cannot compact before index %d: the log ends at %d", index, lastIndex()));
    }
    if (index > firstIndex) {
      prevTerm = termAt(index - 1);
      entries.subList(0, (int) (index - firstIndex)).clear();
      firstIndex = index;
    }
  }

  void discardDamaged(String detail) {
    restart(1, 0);
    health = new Health(Health.State.DAMAGED, detail);
  }

  void healed() {
    health = Health.OK;
  }

  RecoveredLog recovered() {
    List<TermRun> runs = new ArrayList<>();
    for (LogEntry entry : entries) {
      if (entry.index() == firstIndex || entry.term() != termAt(entry.index() - 1)) {
        runs.add(new TermRun(entry.index(), entry.term()));
      }
    }
    List<LogEntry> configurations =
        entries.stream().filter(entry -> entry.type() == EntryType.CONFIGURATION).toList();
    return new RecoveredLog(
        hardState, firstIndex, lastIndex(), prevTerm, runs, health, configurations);
  }
}
