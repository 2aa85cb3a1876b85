package io.vertxraft.consensus;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.protocol.Lineage;
import io.vertxraft.protocol.LogEntries;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.TermStart;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The in-memory view of the log: the terms of all entries, their lineage, a cache of the newest
 * entries, and the durable index.
 *
 * <p>It tracks three indexes: last (appended), written (submitted to storage) and durable
 * (completed by storage). Each write has a sequence number. If a write completes after some of its
 * entries were truncated, only the remaining ones count as durable.
 */
public final class LogView {
  /**
   * Bytes kept in the cache for late readers after entries are applied and replicated. Long-lived
   * entries are copied by the garbage collector, which costs more than reading them again. The
   * replicas of a host share this amount.
   */
  public static final long SPENT_BYTES_MAX = 4L * 1024 * 1024;

  private final TermRuns terms;
  private final EntryCache cache;
  private final long cacheBytesMax;
  private final ArrayDeque<IssuedWrite> issued = new ArrayDeque<>();
  private final MembershipLog memberships;
  private Lineage lineage;
  private long firstIndex;
  private long prevTerm;
  private long lastIndex;
  private long writtenIndex;
  private long durableIndex;
  private long spentIndex;
  private long truncateFrom;
  private Effects.LogStart newStart;

  /**
   * Creates the view of a recovered log, all of which is durable.
   *
   * @param firstIndex index of the first entry
   * @param lastIndex index of the last entry, {@code firstIndex - 1} if empty
   * @param prevTerm term of the entry before the first
   * @param runStarts first index of each term
   * @param runTerms the terms, one per start
   * @param cacheBytesMax bytes of durable entries to keep in memory
   */
  public LogView(
      long firstIndex,
      long lastIndex,
      long prevTerm,
      long[] runStarts,
      long[] runTerms,
      long cacheBytesMax) {
    this(firstIndex, lastIndex, prevTerm, runStarts, runTerms, cacheBytesMax, new MembershipLog());
  }

  /**
   * Creates the view of a recovered log with its configurations.
   *
   * @param memberships the recovered configurations, which this view maintains from now on
   */
  public LogView(
      long firstIndex,
      long lastIndex,
      long prevTerm,
      long[] runStarts,
      long[] runTerms,
      long cacheBytesMax,
      MembershipLog memberships) {
    this.firstIndex = firstIndex;
    this.lastIndex = lastIndex;
    this.prevTerm = prevTerm;
    this.terms = new TermRuns(runStarts, runTerms);
    this.cache = new EntryCache(lastIndex + 1);
    this.cacheBytesMax = cacheBytesMax;
    this.writtenIndex = lastIndex;
    this.durableIndex = lastIndex;
    this.memberships = memberships;
    recoverLineage(Lineage.of(prevTerm, firstIndex - 1, 0), List.of());
  }

  /**
   * Restores the ids of the terms. Call before the view is used.
   *
   * @param compacted the lineage of a snapshot that the log continues
   * @param firstEntries the first entries of the later terms; a term without one has no id
   */
  public void recoverLineage(Lineage compacted, List<LogEntry> firstEntries) {
    Map<Long, Long> ids = new TreeMap<>();
    firstEntries.forEach(entry -> ids.put(entry.index(), entry.termId()));
    List<Lineage.Term> all = compacted.terms();
    int known = all.size();
    long index = lastIndex;
    while (index >= firstIndex
        && termAt(index) > compacted.lastTerm()
        && all.size() < known + Lineage.TERMS_MAX) {
      long first = firstIndexOfTermAt(index);
      all.add(known, new Lineage.Term(termAt(index), first, ids.getOrDefault(first, 0L)));
      index = first - 1;
    }
    lineage = Lineage.of(all);
  }

  /** Returns the last terms, including those of compacted entries. */
  public Lineage lineage() {
    return lineage;
  }

  /** Returns whether the entry at an index that the log {@link #contains} has this term and id. */
  boolean matches(long index, long term, long termId) {
    return termAt(index) == term && (termId == 0 || !lineage.contradicts(index, term, termId));
  }

  /** Returns whether a log that ends with the given entry is at least as up to date (§5.4.1). */
  boolean isCoveredBy(long otherLastTerm, long otherLastIndex) {
    return Handshake.covers(otherLastTerm, otherLastIndex, lastTerm(), lastIndex);
  }

  /** Returns the configurations in the log. */
  public MembershipLog memberships() {
    return memberships;
  }

  /** Returns the index of the first entry; {@code lastIndex + 1} if the log is empty. */
  public long firstIndex() {
    return firstIndex;
  }

  /** Returns the index of the last entry, durable or not; {@code firstIndex - 1} if empty. */
  public long lastIndex() {
    return lastIndex;
  }

  /** Returns the term of the last entry. */
  public long lastTerm() {
    return termAt(lastIndex);
  }

  /** Returns the index of the last locally durable entry. */
  public long durableIndex() {
    return durableIndex;
  }

  /** Returns whether {@link #termAt} knows the term at {@code index}. */
  public boolean contains(long index) {
    return index >= firstIndex - 1 && index <= lastIndex;
  }

  /** Returns the term at {@code index}, which ranges from {@code firstIndex - 1} to the last. */
  public long termAt(long index) {
    if (!contains(index)) {
      throw new InvariantViolation(
          format("term of index %d asked of log %d..%d", index, firstIndex, lastIndex));
    }
    return index == firstIndex - 1 ? prevTerm : terms.termAt(index);
  }

  /** Returns the first index in the log that has the term of the entry at {@code index}. */
  public long firstIndexOfTermAt(long index) {
    return terms.firstIndexOfTermAt(index);
  }

  /** Returns the start of the term of the entry at {@code index}. */
  public TermStart termStartAt(long index) {
    long first = firstIndexOfTermAt(index);
    boolean isCut = first == firstIndex && first > 1;
    return new TermStart(termAt(index), isCut ? 0 : first);
  }

  /** Returns the starts of the most recent terms, oldest first. */
  List<TermStart> lastTerms() {
    List<TermStart> starts = new ArrayList<>();
    long index = lastIndex;
    while (index >= firstIndex && starts.size() < TermStart.COUNT_MAX) {
      starts.add(0, termStartAt(index));
      index = firstIndexOfTermAt(index) - 1;
    }
    return starts;
  }

  /**
   * Returns the last index at or before {@code from} whose term is at most {@code term}, or {@code
   * firstIndex - 1} if there is none. Visits one index per term.
   */
  public long lastIndexWithTermAtMost(long term, long from) {
    long index = Math.min(from, lastIndex);
    while (index >= firstIndex && termAt(index) > term) {
      index = firstIndexOfTermAt(index) - 1;
    }
    return Math.max(index, firstIndex - 1);
  }

  /** Returns the entry at {@code index} if it is cached, else null. */
  public LogEntry entryIfCached(long index) {
    return index >= cache.firstIndex() && index <= lastIndex ? cache.get(index) : null;
  }

  /** Returns the encoded size of the cached entries. */
  public long cachedBytes() {
    return cache.bytes();
  }

  /**
   * Returns the cached entries starting at {@code from}, within the limits. The result has at least
   * one entry if {@code from} is cached, and is empty otherwise.
   */
  public LogEntries cachedFrom(long from, int entriesMax, long bytesMax) {
    if (entryIfCached(from) == null) {
      return LogEntries.none();
    }
    long to = from;
    long bytes = cache.get(from).encodedBytes();
    while (to < lastIndex && to - from + 1 < entriesMax) {
      bytes += cache.get(to + 1).encodedBytes();
      if (bytes > bytesMax) {
        break;
      }
      to++;
    }
    return cache.slice(from, to);
  }

  void append(LogEntry entry) {
    if (entry.index() != lastIndex + 1 || entry.term() < lastTerm()) {
      throw new InvariantViolation(
          format("entry %s appended after index %d of term %d", entry, lastIndex, lastTerm()));
    }
    memberships.appended(entry);
    if (entry.term() > lineage.lastTerm()) {
      lineage = lineage.followedBy(entry);
    }
    lastIndex++;
    terms.append(entry.index(), entry.term());
    cache.append(entry);
  }

  /** Removes the entry at {@code index} and everything after it. */
  void truncateFrom(long index) {
    memberships.truncatedFrom(index);
    lastIndex = index - 1;
    terms.truncateFrom(index);
    cache.truncateFrom(index);
    Lineage kept = lineage.upTo(lastIndex);
    lineage = kept.isEmpty() ? Lineage.of(lastTerm(), lastIndex, 0) : kept;
    if (index <= writtenIndex) {
      truncateFrom = truncateFrom == 0 ? index : Math.min(truncateFrom, index);
      writtenIndex = index - 1;
      durableIndex = Math.min(durableIndex, index - 1);
      issued.forEach(write -> write.lastIndex = Math.min(write.lastIndex, index - 1));
    }
  }

  /** Removes the entries before {@code newFirst}, which are all durable. */
  void compactTo(long newFirst) {
    memberships.compactedTo(newFirst);
    prevTerm = termAt(newFirst - 1);
    firstIndex = newFirst;
    if (newFirst > lastIndex) {
      terms.clear();
    } else {
      terms.truncatePrefix(newFirst);
    }
    cache.evictBefore(newFirst);
  }

  /**
   * Discards the log and restarts it after a durable snapshot that ends at {@code index}.
   *
   * @param membership the configuration as of the snapshot
   */
  void restartAfter(long index, Lineage ofSnapshot, MembershipEntry membership) {
    long term = ofSnapshot.lastTerm();
    lineage = ofSnapshot;
    memberships.restartedAfter(index, membership);
    firstIndex = index + 1;
    prevTerm = term;
    lastIndex = index;
    writtenIndex = index;
    durableIndex = index;
    truncateFrom = 0;
    newStart = new Effects.LogStart(firstIndex, term);
    terms.clear();
    cache.restart(firstIndex);
    issued.clear();
  }

  /** Returns whether any change has not been submitted to storage. */
  boolean hasUnwritten() {
    return newStart != null || truncateFrom != 0 || lastIndex > writtenIndex;
  }

  /** Returns the first index that storage must truncate before it appends, or 0. */
  long pendingTruncation() {
    return truncateFrom;
  }

  /** Returns the position at which storage must restart the log before it appends, or null. */
  Effects.LogStart pendingStart() {
    return newStart;
  }

  /** Returns the entries that have not been submitted to storage. */
  LogEntries unwritten() {
    return lastIndex > writtenIndex ? cache.slice(writtenIndex + 1, lastIndex) : LogEntries.none();
  }

  /** Records that all changes were submitted to storage as write {@code seq}. */
  void markWritten(long seq) {
    writtenIndex = lastIndex;
    truncateFrom = 0;
    newStart = null;
    issued.add(new IssuedWrite(seq, lastIndex));
  }

  /** Records that storage has completed all writes up to {@code seq}. */
  void markDurable(long seq) {
    while (!issued.isEmpty() && issued.peek().seq <= seq) {
      durableIndex = Math.max(durableIndex, issued.poll().lastIndex);
    }
    evictDurable(cacheBytesMax);
  }

  /** Frees memory for other groups. Entries that are not durable yet stay cached. */
  public void shrinkCache(long bytesMax) {
    if (cache.bytes() > bytesMax) {
      evictDurable(bytesMax);
      cache.trim();
    }
  }

  /** Evicts the oldest durable entries until the cache fits {@code bytesMax}. */
  void evictDurable(long bytesMax) {
    evict(bytesMax, durableIndex);
  }

  /** Evicts applied and replicated entries until the cache fits {@link #SPENT_BYTES_MAX}. */
  void evictSpent(long newSpentIndex) {
    spentIndex = Math.min(newSpentIndex, durableIndex);
    evict(SPENT_BYTES_MAX, spentIndex);
  }

  /** Returns whether the cache holds any applied and replicated entry. */
  public boolean cachesSpent() {
    return cache.firstIndex() <= spentIndex;
  }

  /** Frees memory for other groups. Only applied and replicated entries are evicted. */
  public void shrinkSpent(long bytesMax) {
    if (cache.bytes() > bytesMax) {
      evict(bytesMax, Math.min(spentIndex, durableIndex));
      cache.trim();
    }
  }

  private void evict(long bytesMax, long upTo) {
    while (cache.bytes() > bytesMax && cache.firstIndex() <= upTo) {
      cache.evictFirst();
    }
  }

  /** A pending write, and the last of its entries that has not been truncated. */
  private static final class IssuedWrite {
    final long seq;
    long lastIndex;

    IssuedWrite(long seq, long lastIndex) {
      this.seq = seq;
      this.lastIndex = lastIndex;
    }
  }
}
