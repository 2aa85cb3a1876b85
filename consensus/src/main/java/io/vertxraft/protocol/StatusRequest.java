package io.vertxraft.protocol;

/**
 * Asks a member for its own view of the group.
 *
 * @param requestId correlates the reply
 * @param membersOnly whether only the membership is requested
 * @param checksumsOnly whether only the results of replica checks are requested, in binary form
 */
public record StatusRequest(long requestId, boolean membersOnly, boolean checksumsOnly)
    implements PeerRpc {
  /** Creates a request for the membership or the full status. */
  public StatusRequest(long requestId, boolean membersOnly) {
    this(requestId, membersOnly, false);
  }

  /** Creates a request for the full status. */
  public StatusRequest(long requestId) {
    this(requestId, false);
  }
}
