package io.vertxraft.testkit.impl;

import static io.vertxraft.impl.text.Text.format;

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
import java.util.function.LongBinaryOperator;

/**
 * The hard state and log of one group after a sequence of writes. On a simulated disk, it is the
 * state that would survive a power loss at this instant. Confined to one thread.
 */
public final class DiskImage {
  private final LogChain log = new LogChain();
  private final LongBinaryOperator chains;
  private HardState hardState = HardState.INITIAL;
  private Health health = Health.OK;
  private Set<String> voters;
  private long groupIdentity;
  private final Map<String, Long> metadata = new TreeMap<>();

  /** Creates an empty image that does not know the hash chains of snapshots. */
  public DiskImage() {
    this(LogChain::unknownChain);
  }

  /**
   * Creates an empty image.
   *
   * @param chains returns the {@linkplain ChainHash chain} of the log prefix that a snapshot
   *     replaces, given the index and term of its last entry
   */
  public DiskImage(LongBinaryOperator chains) {
    this.chains = chains;
  }

  /** Returns the term and vote. */
  public HardState hardState() {
    return hardState;
  }

  /** Returns the log, which the caller must not modify. */
  public LogChain log() {
    return log;
  }

  /** Returns whether the log is intact or corrupt. */
  public Health health() {
    return health;
  }

  /** Returns the index of the last entry, or the index before the first if the log is empty. */
  public long lastIndex() {
    return log.lastIndex();
  }

  /** Returns whether the log reaches {@code index} with the given {@linkplain ChainHash chain}. */
  public boolean contains(long index, long chainHash) {
    return log.contains(index, chainHash);
  }

  /**
   * Records the group's initial voters.
   *
   * @throws io.vertxraft.spi.StorageException if different voters are already recorded
   */
  public void requireVoters(GroupIdentity group, Set<String> ids) {
    if (voters == null) {
      voters = Set.copyOf(ids);
    } else if (!voters.equals(ids)) {
      throw StorageException.otherVoters(group.toString(), voters, ids);
    }
  }

  /** Returns the random identity of the image's group, or 0 if none is recorded. */
  public long groupIdentity() {
    return groupIdentity;
  }

  /** Records the identity of the image's group. */
  public void rememberGroup(long identity) {
    groupIdentity = identity;
  }

  /** Returns a copy of the group's metadata. */
  public Map<String, Long> metadata() {
    return new TreeMap<>(metadata);
  }

  /** Stores one value of the group's metadata. */
  public void putMetadata(String key, long value) {
    metadata.put(key, value);
  }

  /**
   * Applies a write.
   *
   * @throws IllegalStateException if the write does not fit the log; the image is then unchanged
   */
  public void apply(StorageWrite write) {
    requireFits(write);
    if (write.hardState() != null) {
      hardState = write.hardState();
    }
    LogStart start = write.newStart();
    if (start != null) {
      long before = chains.applyAsLong(start.firstIndex() - 1, start.prevTerm());
      log.restart(start.firstIndex(), start.prevTerm(), before);
    }
    if (write.truncateFrom() > 0) {
      log.truncateFrom(write.truncateFrom());
    }
    for (LogEntry entry : write.entries()) {
      log.append(entry);
    }
  }

  /**
   * Removes the entries before {@code firstIndex}; does nothing if the log starts there or later.
   *
   * @throws IllegalStateException if the log does not reach the entry before it; nothing is changed
   *     then
   */
  public void truncatePrefix(long firstIndex) {
    log.truncatePrefix(firstIndex);
  }

  /** Drops the entry at {@code index} and all later entries as corrupt. */
  public void damage(long index, String detail) {
    log.truncateFrom(index);
    health = new Health(Health.State.DAMAGED, detail);
  }

  /** Discards the whole log, because the snapshot that it follows is lost. */
  public void discardDamaged(String detail) {
    log.restart(1, 0);
    health = new Health(Health.State.DAMAGED, detail);
  }

  /** Clears the record of corruption. */
  public void healed() {
    health = Health.OK;
  }

  /** Replaces the content with that of another image. */
  public void copyFrom(DiskImage other) {
    hardState = other.hardState;
    health = other.health;
    voters = other.voters;
    groupIdentity = other.groupIdentity;
    metadata.clear();
    metadata.putAll(other.metadata);
    log.copyFrom(other.log);
  }

  /** Returns the state that a node recovers from this image. */
  public RecoveredLog recovered() {
    List<TermRun> runs = new ArrayList<>();
    List<LogEntry> configurations = new ArrayList<>();
    long term = -1;
    for (long index = log.firstIndex(); index <= log.lastIndex(); index++) {
      LogEntry entry = log.entryAt(index);
      if (entry.type() == EntryType.CONFIGURATION) {
        configurations.add(entry);
      }
      if (log.termAt(index) != term) {
        term = log.termAt(index);
        runs.add(new TermRun(index, term));
      }
    }
    long first = log.firstIndex();
    return new RecoveredLog(
        hardState, first, log.lastIndex(), log.termAt(first - 1), runs, health, configurations);
  }

  private void requireFits(StorageWrite write) {
    long index = log.lastIndex();
    long term = log.lastTerm();
    if (write.newStart() != null) {
      index = write.newStart().firstIndex() - 1;
      term = write.newStart().prevTerm();
    } else if (write.truncateFrom() != 0) {
      if (write.truncateFrom() < log.firstIndex() || write.truncateFrom() > index + 1) {
        throw new IllegalStateException(
            format(
                "truncateFrom %d is outside the log %d..%d",
                write.truncateFrom(), log.firstIndex(), index));
      }
      index = write.truncateFrom() - 1;
      term = log.termAt(index);
    }
    for (LogEntry entry : write.entries()) {
      if (entry.index() != index + 1 || entry.term() < term) {
        throw new IllegalStateException(
            format(
                "entry %d/%d does not follow %d/%d (term/index)",
                entry.term(), entry.index(), term, index));
      }
      index = entry.index();
      term = entry.term();
    }
  }
}
