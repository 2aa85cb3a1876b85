package io.vertxraft.spi;

import io.vertx.core.Future;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;

/**
 * Receives what a transport delivers to a host rather than to one of its groups. Called on the
 * host's context, unless stated otherwise. No method may throw.
 */
@FunctionalInterface
public interface HostReceiver {
  /** Handles a message from the host on node {@code from}, which need not be a listed node. */
  void receive(String from, byte[] payload);

  /**
   * Reports that a node's process has evidently exited, as {@link Transport.Receiver#gone} does.
   * The groups that list the node are notified too.
   */
  default void gone(String node) {}

  /**
   * Handles a message for a group that has not joined the transport, or has left it. Under load,
   * these messages are dropped before those that {@link #receive} gets.
   *
   * @param origin the sender's group identity and storage incarnation
   */
  default void unknownGroup(String from, String groupId, Origin origin, Message message) {}

  /**
   * Handles a client's request for a group that has not joined the transport. Called on any thread.
   * Never fails the future; errors are part of the reply.
   *
   * @return completes on any thread
   */
  default Future<ClientReply> serve(String groupId, ClientRequest request) {
    return Future.succeededFuture(ClientReply.refused("clients are not served here"));
  }

  /**
   * Returns the random identity of the host's cluster, or 0 while it is unknown. A transport
   * refuses a connection if both ends have one and they differ. Called on any thread.
   */
  default long clusterIdentity() {
    return 0;
  }

  /**
   * Returns whether the transport may connect to an address that the host or a group lists. If not,
   * it uses only the addresses that a resolver returns or that the node itself announces. Called on
   * any thread, before each attempt.
   */
  default boolean mayDial(PeerAddress listed) {
    return true;
  }
}
