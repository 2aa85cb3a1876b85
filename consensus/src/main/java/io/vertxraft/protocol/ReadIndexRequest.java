package io.vertxraft.protocol;

/**
 * Asks the leader for the index that a member must apply before it serves the reads that have
 * arrived so far (ReadIndex, thesis 6.4).
 *
 * @param requestId correlates the reply
 * @param lease whether a valid lease suffices to confirm leadership
 */
public record ReadIndexRequest(long requestId, boolean lease) implements PeerRpc {}
