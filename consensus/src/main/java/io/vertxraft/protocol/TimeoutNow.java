package io.vertxraft.protocol;

/**
 * Asks the receiver to campaign immediately, without a pre-vote (leadership transfer, thesis 3.10).
 * The sender has no lease for the rest of its term.
 *
 * @param term the leader's term
 */
public record TimeoutNow(long term) implements Message.Immediate {}
