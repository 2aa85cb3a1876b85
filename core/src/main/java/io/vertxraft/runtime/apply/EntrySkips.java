package io.vertxraft.runtime.apply;

import io.vertxraft.consensus.Effects;
import io.vertxraft.consensus.LogView;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.LogEntry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tracks the group's decisions to skip log entries ({@link Envelope.Kind#SKIP}). An entry is not
 * applied while the local log has an uncommitted decision to skip it.
 *
 * <p>A decision is the first entry of its term, so recovery has to read only a few entries.
 * Confined to the node's context.
 */
public final class EntrySkips {
  /** The index of each skipped entry, by the index of the decision. */
  private final TreeMap<Long, Long> decisions = new TreeMap<>();

  /**
   * The skipped entries that this member's state does not include. No state includes entry 0, which
   * earlier releases agreed to skip.
   */
  private final Set<Long> omitted = new HashSet<>(Set.of(0L));

  /** The last index in the state machine's own durable state at startup. */
  private final long keptIndex;

  /**
   * Creates an instance without decisions.
   *
   * @param keptIndex the last index in the state machine's own durable state, or 0
   */
  public EntrySkips(long keptIndex) {
    this.keptIndex = keptIndex;
  }

  /**
   * Records the decisions among the first entries of terms, as read during recovery.
   *
   * <p>A durable state advances past a skipped entry only once the decision is on the local disk,
   * and the decision is written only if the state lacks the entry. Skipped entries before the
   * state's last index therefore count as omitted; the one at that index may have been applied.
   */
  public void found(List<LogEntry> termStarts) {
    termStarts.forEach(this::note);
    for (long index : decisions.values()) {
      if (index < keptIndex) {
        omitted.add(index);
      }
    }
  }

  /**
   * Returns a decision in the message that is new to this log and skips an entry at or before
   * {@code givenIndex}, or null if there is none.
   *
   * @param givenIndex the last index passed to the state machine
   */
  Envelope lateDecision(AppendEntries message, long givenIndex) {
    for (LogEntry entry : termStarts(message.entries(), message.prevLogTerm())) {
      if (isDecision(entry) && entry.index() > givenIndex) {
        Envelope decision = Envelope.of(entry);
        long index = decision.sequence();
        if (index <= givenIndex && !omitted.contains(index) && !skips(index)) {
          return decision;
        }
      }
    }
    return null;
  }

  /** Updates the decisions for a log write. */
  public void persisted(Effects.Persist change, LogView log) {
    if (!decisions.isEmpty()) {
      if (change.newStart() != null) {
        decisions.clear();
      } else if (change.truncateFrom() > 0) {
        decisions.tailMap(change.truncateFrom(), true).clear();
      }
    }
    List<LogEntry> entries = change.entries();
    if (!entries.isEmpty()) {
      termStarts(entries, log.termAt(entries.get(0).index() - 1)).forEach(this::note);
    }
  }

  /** Returns the first entry of each term that starts within the entries; usually there is none. */
  private static List<LogEntry> termStarts(List<LogEntry> entries, long termBefore) {
    if (entries.isEmpty() || entries.get(entries.size() - 1).term() == termBefore) {
      return List.of();
    }
    List<LogEntry> starts = new ArrayList<>();
    long term = termBefore;
    for (LogEntry entry : entries) {
      if (entry.term() != term) {
        term = entry.term();
        starts.add(entry);
      }
    }
    return starts;
  }

  private void note(LogEntry entry) {
    if (isDecision(entry)) {
      decisions.put(entry.index(), Envelope.of(entry).sequence());
    }
  }

  private static boolean isDecision(LogEntry entry) {
    return entry.type() == EntryType.ENVELOPE
        && Envelope.isSkip(entry.encoded(), entry.payloadOffset());
  }

  /** Returns whether a committed decision skips the entry at {@code index}. */
  public boolean isDecided(long index, long commitIndex) {
    return decisions.headMap(commitIndex, true).containsValue(index);
  }

  /**
   * Returns the last index that may be applied now, which precedes any entry whose skip decision is
   * still pending.
   *
   * @param applicableIndex the highest index that could be applied if there were no decisions
   */
  long appliesUpTo(long from, long applicableIndex) {
    long last = applicableIndex;
    if (!decisions.isEmpty()) {
      for (long index : decisions.tailMap(applicableIndex, false).values()) {
        last = index >= from ? Math.min(last, index - 1) : last;
      }
    }
    return last;
  }

  /** Returns whether the log has a decision, committed or not, to skip the entry. */
  public boolean skips(long index) {
    return !decisions.isEmpty() && decisions.containsValue(index);
  }

  /** Records that an entry was skipped instead of applied. */
  void omitted(long index) {
    omitted.add(index);
  }

  /** Returns whether this member's state lacks the entry because it was skipped. */
  boolean wasOmitted(long index) {
    return omitted.contains(index);
  }

  /**
   * Returns whether {@code appliedIndex} lies between a skipped entry and its decision. A snapshot
   * taken there would not show whether it includes the entry's effect.
   */
  boolean isBetween(long appliedIndex) {
    if (!decisions.isEmpty()) {
      for (long index : decisions.tailMap(appliedIndex, false).values()) {
        if (index <= appliedIndex) {
          return true;
        }
      }
    }
    return false;
  }
}
