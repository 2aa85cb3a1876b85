package io.vertxraft.protocol;

/**
 * The reply to a {@link PreVoteRequest}. It does not bind the sender.
 *
 * @param term the voter's current term, so that a pre-candidate that fell behind learns it
 * @param campaignTerm the term of the request, which identifies stale replies
 * @param granted whether the receiver would get the vote
 */
public record PreVoteReply(long term, long campaignTerm, boolean granted)
    implements Message.Immediate {
  /**
   * Returns the message with which a follower wakes its quiescent leader. Any message does that,
   * and a refusal that nobody has asked for changes nothing else.
   */
  public static PreVoteReply wakeUp(long term) {
    return new PreVoteReply(term, term, false);
  }
}
