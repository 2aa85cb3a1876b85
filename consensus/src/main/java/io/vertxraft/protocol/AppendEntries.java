package io.vertxraft.protocol;

import static io.vertxraft.impl.text.Text.format;

import java.util.List;

/**
 * AppendEntries of §5.3. Without entries it is a probe for the follower's position.
 *
 * @param term the leader's term
 * @param prevLogIndex index of the entry before {@code entries}
 * @param prevLogTerm term of that entry
 * @param leaderCommit the leader's commit index
 * @param entries contiguous entries from {@code prevLogIndex + 1}
 * @param prevLogTermId the {@linkplain Lineage id} of {@code prevLogTerm}; 0 if it is not known
 */
public record AppendEntries(
    long term,
    long prevLogIndex,
    long prevLogTerm,
    long leaderCommit,
    List<LogEntry> entries,
    long prevLogTermId)
    implements Message.Immediate {

  /** Makes the entry list immutable. */
  public AppendEntries {
    entries = LogEntries.of(entries);
  }

  /** Creates a message without the id of the previous entry's term. */
  public AppendEntries(
      long term, long prevLogIndex, long prevLogTerm, long leaderCommit, List<LogEntry> entries) {
    this(term, prevLogIndex, prevLogTerm, leaderCommit, entries, 0);
  }

  /** Returns the term at an index from {@code prevLogIndex} to {@link #lastIndex}. */
  public long termAt(long index) {
    return index == prevLogIndex
        ? prevLogTerm
        : entries.get((int) (index - prevLogIndex) - 1).term();
  }

  /** Returns the id of the {@linkplain #termAt term at an index}; 0 if it is not known. */
  public long termIdAt(long index) {
    long first = index;
    while (first > prevLogIndex && termAt(first - 1) == termAt(index)) {
      first--;
    }
    return first == prevLogIndex
        ? prevLogTermId
        : entries.get((int) (first - prevLogIndex) - 1).termId();
  }

  /** Returns the index of the last entry, or {@code prevLogIndex} for a probe. */
  public long lastIndex() {
    return prevLogIndex + entries.size();
  }

  /** Returns the total {@linkplain LogEntry#encodedBytes() encoded size} of the entries. */
  public long entryBytes() {
    return LogEntries.of(entries).encodedBytes();
  }

  @Override
  public String toString() {
    return format(
        "AppendEntries[term=%d, prev=%d/%d, commit=%d, entries=%s]",
        term, prevLogTerm, prevLogIndex, leaderCommit, entries);
  }
}
