package io.vertxraft.protocol;

/**
 * RequestVote of §5.2: the sender campaigns in {@code term} and has voted for itself.
 *
 * @param term the candidate's term
 * @param lastLogIndex index of the candidate's last entry
 * @param lastLogTerm term of the candidate's last entry
 * @param transfer whether the previous leader requested the campaign, which releases voters from
 *     their lease promises (thesis 3.10)
 * @param lineage the candidate's last terms; {@link Lineage#NONE} if omitted
 */
public record VoteRequest(
    long term, long lastLogIndex, long lastLogTerm, boolean transfer, Lineage lineage)
    implements Message.AfterDurable {

  /** Creates a request without a lineage. */
  public VoteRequest(long term, long lastLogIndex, long lastLogTerm, boolean transfer) {
    this(term, lastLogIndex, lastLogTerm, transfer, Lineage.NONE);
  }

  /** Returns the request of an ordinary election, which is not a leadership transfer. */
  public static VoteRequest of(long term, long lastLogIndex, long lastLogTerm) {
    return new VoteRequest(term, lastLogIndex, lastLogTerm, false);
  }
}
