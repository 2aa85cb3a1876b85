package io.vertxraft.testkit.impl.oracle;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.MembershipCodec;
import io.vertxraft.testkit.impl.ChainHash;
import io.vertxraft.testkit.impl.LogChain;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * The group's committed log, as first observed. It only grows, and every node and later observation
 * is checked against it.
 *
 * <p>The log of a restored or force-recovered group begins with entries of the former group, and
 * has an {@link io.vertxraft.protocol.IndexGap}. The last index of a gap counts as an entry without
 * effect. Iterate with {@link #next}.
 */
public final class CommitLedger {
  /** The record of one committed entry. */
  private static final class Slot {
    private final LogEntry entry;
    private final long chain;
    private final long commitTerm;
    private final long payloadHash;

    /** Whether the entry reaches the state machine. */
    private boolean takesEffect;

    private boolean isSkipped;
    private long stateHash;

    private Slot(LogEntry entry, long chain, long commitTerm, long payloadHash) {
      this.entry = entry;
      this.chain = chain;
      this.commitTerm = commitTerm;
      this.payloadHash = payloadHash;
    }
  }

  private final List<Slot> slots = new ArrayList<>();
  private SessionReference sessions = new SessionReference();
  private ToLongFunction<LogEntry> commandHash = ChainHash::command;
  private long lastIndex;
  private long startIndex;
  private long gapAhead;

  /** Sets how {@link #payloadHashAt} finds the command in an entry that holds its effects. */
  public void hashCommandsWith(ToLongFunction<LogEntry> hash) {
    commandHash = hash;
  }

  /** Returns the index of the last entry known to be committed. */
  public long lastIndex() {
    return lastIndex;
  }

  /** Returns the index before the group's own first entry; 0 unless it succeeds another group. */
  public long startIndex() {
    return startIndex;
  }

  /** Returns the first committed index after {@code index}, or one that is beyond the end. */
  public long next(long index) {
    return index >= lastIndex ? index + 1 : slots.get(countUpTo(index)).entry.index();
  }

  /** Returns the index up to which a committed forced recovery has yet to skip; 0 if none has. */
  public long gapAhead() {
    return gapAhead;
  }

  /** Chain hash of the committed log up to {@code index}. */
  public long chainHashAt(long index) {
    return index == 0 ? ChainHash.EMPTY : slotAt(index).chain;
  }

  /** Returns the committed entry at {@code index}. */
  public LogEntry entryAt(long index) {
    return slotAt(index).entry;
  }

  /** Returns the term of the committed entry at {@code index}. */
  public long termAt(long index) {
    return index == 0 ? 0 : entryAt(index).term();
  }

  /** Returns whether the committed entry at {@code index} is a command, and takes effect. */
  public boolean isCommand(long index) {
    return index <= lastIndex && slotAt(index).takesEffect;
  }

  /** Returns the hash of the command of the committed entry at {@code index}. */
  public long payloadHashAt(long index) {
    return slotAt(index).payloadHash;
  }

  /**
   * Returns the chain hash for a snapshot that ends at {@code index} in {@code term}: that of the
   * committed log, or a distinct one if the entry is not committed.
   */
  public long chainOfSnapshot(long index, long term) {
    boolean known = index <= lastIndex && termAt(index) == term;
    return known ? chainHashAt(index) : LogChain.unknownChain(index, term);
  }

  /**
   * Returns the index of the last committed command at or before {@code index}; 0 if there is none.
   */
  public long lastCommandUpTo(long index) {
    return lastIndexOf(countUpTo(index), slot -> slot.takesEffect);
  }

  /**
   * Returns the hash of the state after {@code index}, as first reported; 0 if not reported yet.
   */
  public long stateHashAt(long index) {
    return slotAt(index).stateHash;
  }

  void setStateHash(long index, long stateHash) {
    slotAt(index).stateHash = stateHash;
  }

  /**
   * Last index that was committed in a term before {@code term}, as far as known: what every leader
   * of {@code term} must have (§5.4).
   */
  public long lastIndexCommittedBefore(long term) {
    return lastIndexOf(slots.size(), slot -> slot.commitTerm < term);
  }

  /** Returns whether a decision to skip the entry at {@code index} is committed. */
  public boolean isSkipped(long index) {
    return index <= lastIndex && slotAt(index).isSkipped;
  }

  /** Begins an empty ledger with the entries of a former group up to {@code upTo}. */
  public void inherit(CommitLedger former, long upTo) {
    for (Slot slot : former.slots.subList(0, former.countUpTo(upTo))) {
      add(slot.entry, slot.chain, slot.commitTerm).stateHash = slot.stateHash;
    }
  }

  /** Records that the entries after {@code index} are those of a new group. */
  public void startAfter(long index) {
    startIndex = index;
  }

  /** Continues after a gap that ends at {@code index}, as a log with such a snapshot does. */
  public void skipTo(long index, long term) {
    LogEntry end = new EntryCodec("gap").encode(index, term, EntryType.NO_OP, new byte[0]);
    add(end, LogChain.unknownChain(index, term), term);
  }

  /** Appends the entries of {@code log} up to {@code upTo}, committed in {@code commitTerm}. */
  void extend(LogChain log, long upTo, long commitTerm) {
    while (lastIndex < upTo) {
      LogEntry entry = log.entryAt(lastIndex + 1);
      add(entry, ChainHash.link(chainHashAt(lastIndex), ChainHash.entry(entry)), commitTerm);
    }
  }

  private Slot add(LogEntry entry, long chain, long commitTerm) {
    Slot slot = new Slot(entry, chain, commitTerm, commandHash.applyAsLong(entry));
    slots.add(slot);
    lastIndex = entry.index();
    decide(slot);
    if (SkippedEntries.isSkip(entry)) {
      slotAt(Envelope.of(entry).sequence()).isSkipped = true;
      // The entries that were evaluated after the skipped one lose their effect too.
      sessions = new SessionReference();
      slots.forEach(this::decide);
    } else if (entry.type() == EntryType.CONFIGURATION) {
      gapAhead = MembershipCodec.decode(entry).ancestry().continuesAfter();
    }
    gapAhead = gapAhead > lastIndex ? gapAhead : 0;
    return slot;
  }

  private void decide(Slot slot) {
    // A newer version applies an entry of unknown type as a command.
    slot.takesEffect =
        switch (slot.entry.type()) {
          case COMMAND, UNKNOWN -> !slot.isSkipped && !sessions.needsEvaluation();
          case ENVELOPE -> sessions.takesEffect(slot.entry, slot.isSkipped);
          case NO_OP, CONFIGURATION -> false;
        };
  }

  /** Returns the index of the last match among the first {@code count} entries, or 0. */
  private long lastIndexOf(int count, Predicate<Slot> matches) {
    for (int i = count - 1; i >= 0; i--) {
      if (matches.test(slots.get(i))) {
        return slots.get(i).entry.index();
      }
    }
    return 0;
  }

  /** An index within a gap stands for the entry before the gap. */
  private Slot slotAt(long index) {
    if (index < 1 || index > lastIndex) {
      throw new IndexOutOfBoundsException(
          format("index %d is not in the committed log 1..%d", index, lastIndex));
    }
    return slots.get(countUpTo(index) - 1);
  }

  private int countUpTo(long index) {
    if (lastIndex == slots.size()) {
      return (int) Math.min(index, lastIndex);
    }
    int low = 0;
    int high = slots.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (slots.get(middle).entry.index() <= index) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
