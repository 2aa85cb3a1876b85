package io.vertxraft.protocol;

/**
 * Asks a member for its own view of the group.
 *
 * @param requestId correlates the reply
 * @param membersOnly whether only the membership is requested; earlier versions return the full
 *     status regardless
 */
public record StatusRequest(long requestId, boolean membersOnly) implements PeerRpc {
  /** Creates a request for the full status. */
  public StatusRequest(long requestId) {
    this(requestId, false);
  }
}
