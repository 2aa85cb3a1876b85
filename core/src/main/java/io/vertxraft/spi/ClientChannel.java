package io.vertxraft.spi;

import io.vertx.core.Future;
import java.util.List;

/**
 * Carries a client's requests to the members of a group. Called on the client's context, where its
 * futures complete.
 */
public interface ClientChannel {
  /**
   * Sends a request without retrying. A channel should avoid members that did not respond or were
   * {@linkplain ClientReply#isMemberUnavailable() unavailable}, so that a retry reaches another
   * one.
   *
   * @param nodeId the target member; null or an unknown id selects any member
   * @param timeoutMs the response timeout in milliseconds
   * @return the member's reply. Fails only with {@link io.vertxraft.RaftException.Rejected}, if the
   *     request was definitely not delivered, or {@link io.vertxraft.RaftException.Unknown}, if it
   *     may have been
   */
  Future<ClientReply> send(String nodeId, ClientRequest request, long timeoutMs);

  /**
   * Returns a size beyond which the channel rejects every request, so that a caller can stop
   * encoding one. May be called on any thread.
   */
  default int requestBytesMax() {
    return Integer.MAX_VALUE;
  }

  /**
   * Returns whether the channel needs the addresses of the current members. If so, the client keeps
   * a {@link ClientRequest.Kind#MEMBERS} request in flight and calls {@link #updateMembers}.
   */
  default boolean discoversMembers() {
    return false;
  }

  /**
   * Replaces the discovered members. The addresses are those that members use among themselves, and
   * may be unreachable from the client.
   *
   * @param group the identity of the group that the list describes, or 0 if it is not known
   */
  default void updateMembers(long group, List<PeerAddress> members) {}

  /** Closes the connections. Pending requests fail with an unknown outcome. Idempotent. */
  Future<Void> close();
}
