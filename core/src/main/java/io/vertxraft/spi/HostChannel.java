package io.vertxraft.spi;

import io.vertx.core.Future;
import java.util.List;

/**
 * Carries a host client's requests for any group to the hosts of a cluster. Called on the client's
 * context, where its futures complete.
 */
public interface HostChannel {
  /**
   * The group id that addresses the host itself. A host answers a {@link
   * ClientRequest.Kind#MEMBERS} request for it at once, with the nodes that it knows.
   */
  String NO_GROUP = "";

  /**
   * Sends a request without retrying, like {@link ClientChannel#send}. Every host serves every
   * group, so the target only saves a hop.
   *
   * @param nodeId the preferred node; null or an unknown id selects any node
   * @param timeoutMs the response timeout in milliseconds
   */
  Future<ClientReply> send(String nodeId, String groupId, ClientRequest request, long timeoutMs);

  /** Like {@link ClientChannel#requestBytesMax}, for the commands of a group. */
  default int requestBytesMax(String groupId) {
    return Integer.MAX_VALUE;
  }

  /**
   * Returns whether the channel needs the addresses of the current nodes. If so, the client
   * requests them periodically and calls {@link #updateNodes}.
   */
  default boolean discoversNodes() {
    return false;
  }

  /** Replaces the discovered nodes. Their addresses may be unreachable from the client. */
  default void updateNodes(List<PeerAddress> nodes) {}

  /** Closes the connections. Pending requests fail with an unknown outcome. Idempotent. */
  Future<Void> close();
}
