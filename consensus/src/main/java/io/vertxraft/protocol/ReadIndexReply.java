package io.vertxraft.protocol;

/**
 * The reply to a {@link ReadIndexRequest}.
 *
 * @param requestId the id of the request
 * @param granted whether the sender confirmed its leadership after the request arrived
 * @param index if granted, an index that covers all writes acknowledged before the request
 * @param leaderId if refused, the leader known to the sender, or null
 */
public record ReadIndexReply(long requestId, boolean granted, long index, String leaderId)
    implements PeerRpc {}
