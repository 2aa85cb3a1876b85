package io.vertxraft.protocol;

import static io.vertxraft.impl.text.Text.format;

import java.util.List;

/**
 * What a member reports of its log, so that others can compare theirs with it.
 *
 * @param lineage the log's last terms
 * @param lastIndex the index of its last entry
 * @param markIndex the commit mark: the last index that the member knows to be committed
 */
public record LogHistory(Lineage lineage, long lastIndex, long markIndex) {
  /** The absence of a report. It contradicts nothing. */
  public static final LogHistory UNKNOWN = new LogHistory(Lineage.NONE, -1, -1);

  /** The {@linkplain #forkIndex fork index} of logs that agree. */
  public static final long NO_FORK = Long.MAX_VALUE;

  /** Rejects a mark beyond the log. */
  public LogHistory {
    if (markIndex > lastIndex) {
      throw new IllegalArgumentException(
          format("commit mark %d is beyond the last index %d", markIndex, lastIndex));
    }
  }

  /** Returns whether this is a report. */
  public boolean isKnown() {
    return lastIndex >= 0;
  }

  /** Returns the term of the last entry; 0 if there is none. */
  public long lastTerm() {
    return lineage.lastTerm();
  }

  /** Returns whether the two members know different entries to be committed at one index. */
  public boolean isDivergedFrom(LogHistory other) {
    return forkIndex(other) <= Math.min(markIndex, other.markIndex);
  }

  /** Returns whether this log has the entries that the other member knows to be committed. */
  public boolean containsMarkOf(LogHistory other) {
    return lastIndex >= other.markIndex && forkIndex(other) > other.markIndex;
  }

  /** Returns whether so many terms have followed an index that the lineage has dropped it. */
  public boolean hasForgotten(long index) {
    return lineage.at(index) == null && lineage.terms().size() == Lineage.TERMS_MAX;
  }

  /** Returns the first index at which the logs are known to differ, or {@link #NO_FORK}. */
  public long forkIndex(LogHistory other) {
    if (lineage.equals(other.lineage)) {
      return NO_FORK;
    }
    List<Lineage.Term> mine = lineage.terms();
    List<Lineage.Term> theirs = other.lineage.terms();
    if (mine.isEmpty() || theirs.isEmpty()) {
      return NO_FORK;
    }
    int i = 0;
    int j = 0;
    long index = Math.min(start(mine, 0), start(theirs, 0));
    while (index <= Math.min(lastIndex, other.lastIndex) && index != NO_FORK) {
      i += start(mine, i + 1) <= index ? 1 : 0;
      j += start(theirs, j + 1) <= index ? 1 : 0;
      if (differ(mine.get(i), theirs.get(j), index)) {
        return index;
      }
      index = Math.min(startAfter(mine, i, index), startAfter(theirs, j, index));
    }
    return NO_FORK;
  }

  /** Before the oldest term of a lineage, it is only known that the terms were no higher. */
  private static boolean differ(Lineage.Term one, Lineage.Term other, long index) {
    boolean mayPrecede =
        (index < one.firstIndex() && other.term() < one.term())
            || (index < other.firstIndex() && one.term() < other.term());
    return !mayPrecede && one.differsFrom(other.term(), other.id());
  }

  private static long start(List<Lineage.Term> terms, int position) {
    return position < terms.size() ? terms.get(position).firstIndex() : NO_FORK;
  }

  private static long startAfter(List<Lineage.Term> terms, int position, long index) {
    return start(terms, start(terms, position) > index ? position : position + 1);
  }
}
