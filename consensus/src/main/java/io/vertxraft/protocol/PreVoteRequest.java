package io.vertxraft.protocol;

/**
 * Asks whether the receiver would vote for the sender, without changing any term (thesis 9.6).
 *
 * @param term the term that the sender would campaign in: its current term plus one
 * @param lastLogIndex index of the sender's last entry
 * @param lastLogTerm term of the sender's last entry
 * @param lineage the sender's last terms; {@link Lineage#NONE} if omitted
 */
public record PreVoteRequest(long term, long lastLogIndex, long lastLogTerm, Lineage lineage)
    implements Message.Immediate {
  /** Creates a request without a lineage. */
  public PreVoteRequest(long term, long lastLogIndex, long lastLogTerm) {
    this(term, lastLogIndex, lastLogTerm, Lineage.NONE);
  }
}
