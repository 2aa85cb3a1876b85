package io.vertxraft.protocol;

/**
 * The reply to a {@link PreVoteRequest}. It does not bind the sender.
 *
 * @param term the voter's current term, so that a pre-candidate that fell behind learns it
 * @param campaignTerm the term of the request, which identifies stale replies
 * @param granted whether the receiver would get the vote
 */
public record PreVoteReply(long term, long campaignTerm, boolean granted)
    implements Message.Immediate {}
