package io.vertxraft.protocol;

/**
 * The reply to a {@link VoteRequest}.
 *
 * @param term the voter's term
 * @param granted whether the voter has durably granted its vote in {@code term} to the receiver
 */
public record VoteReply(long term, boolean granted) implements Message.AfterDurable {}
