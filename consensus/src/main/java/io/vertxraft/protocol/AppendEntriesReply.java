package io.vertxraft.protocol;

/**
 * The reply to {@link AppendEntries}.
 *
 * @param term the follower's term
 * @param accepted whether the follower's log contained the previous entry
 * @param matchIndex if accepted, the index up to which the follower durably holds the leader's log;
 *     if refused, the refused {@code prevLogIndex}, which identifies stale replies
 * @param conflictTerm if refused, the term of the follower's entry at {@code prevLogIndex}, or 0 if
 *     its log is shorter (§5.3, "first index it stores for that term")
 * @param conflictIndex if refused, the first index that the follower stores for {@code
 *     conflictTerm}, or the index after its last entry
 */
public record AppendEntriesReply(
    long term, boolean accepted, long matchIndex, long conflictTerm, long conflictIndex)
    implements Message.AfterDurable {

  /** Returns an acknowledgement that the leader's log is durable up to {@code matchIndex}. */
  public static AppendEntriesReply accepted(long term, long matchIndex) {
    return new AppendEntriesReply(term, true, matchIndex, 0, 0);
  }

  /** Returns whether this acknowledgement makes {@code earlier}, sent before it, redundant. */
  public boolean covers(AppendEntriesReply earlier) {
    return accepted && earlier.accepted && term == earlier.term && matchIndex >= earlier.matchIndex;
  }

  /** Returns a refusal for a mismatch at {@code prevLogIndex}, with a hint for the next probe. */
  public static AppendEntriesReply refused(
      long term, long prevLogIndex, long conflictTerm, long conflictIndex) {
    return new AppendEntriesReply(term, false, prevLogIndex, conflictTerm, conflictIndex);
  }
}
