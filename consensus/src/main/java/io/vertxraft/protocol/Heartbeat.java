package io.vertxraft.protocol;

/**
 * Maintains leadership and propagates the commit index. Never queued behind entries.
 *
 * @param term the leader's term
 * @param commitIndex the leader's commit index, capped at the receiver's match index
 * @param commitTerm term of the leader's entry at {@code commitIndex}. A follower with the same
 *     entry has the same log up to it (§5.3, log matching)
 * @param sentAtNanos send time on the leader's monotonic clock, echoed by the reply. It is unique
 *     per round of one leader, and so identifies the round
 * @param healIndex a receiver whose log was corrupt in an earlier term is repaired once it durably
 *     holds this leader's log up to this index, which covers every commit that it may have counted
 *     for; 0 while the leader does not know the index, or knows of no corruption
 * @param leaseInUse whether the receiver must promise irrevocably to refuse votes for an election
 *     timeout; true if omitted
 * @param quiesceIndex if positive, the end of the leader's log: a receiver that has committed
 *     exactly these entries may stop its election timer. 0 if omitted
 * @param commitTermId the {@linkplain Lineage id} of {@code commitTerm}; 0 if it is not known
 * @param safeIndex for a witness, the index up to which it may discard its log, because enough data
 *     voters have stored the entries; otherwise 0
 */
public record Heartbeat(
    long term,
    long commitIndex,
    long commitTerm,
    long sentAtNanos,
    long healIndex,
    boolean leaseInUse,
    long quiesceIndex,
    long commitTermId,
    long safeIndex)
    implements Message.Immediate {

  /** Creates a heartbeat for a data member. */
  public Heartbeat(
      long term,
      long commitIndex,
      long commitTerm,
      long sentAtNanos,
      long healIndex,
      boolean leaseInUse,
      long quiesceIndex,
      long commitTermId) {
    this(
        term,
        commitIndex,
        commitTerm,
        sentAtNanos,
        healIndex,
        leaseInUse,
        quiesceIndex,
        commitTermId,
        0);
  }

  /** Creates a heartbeat without the id of the committed entry's term. */
  public Heartbeat(
      long term,
      long commitIndex,
      long commitTerm,
      long sentAtNanos,
      long healIndex,
      boolean leaseInUse,
      long quiesceIndex) {
    this(term, commitIndex, commitTerm, sentAtNanos, healIndex, leaseInUse, quiesceIndex, 0);
  }

  /** Creates a heartbeat of a leader whose lease is in use. */
  public Heartbeat(long term, long commitIndex, long commitTerm, long sentAtNanos, long healIndex) {
    this(term, commitIndex, commitTerm, sentAtNanos, healIndex, true);
  }

  /** Creates a heartbeat that does not request quiescence. */
  public Heartbeat(
      long term,
      long commitIndex,
      long commitTerm,
      long sentAtNanos,
      long healIndex,
      boolean leaseInUse) {
    this(term, commitIndex, commitTerm, sentAtNanos, healIndex, leaseInUse, 0);
  }
}
