package io.vertxraft.socket;

import io.vertx.core.Vertx;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.peer.PeerTransport;
import io.vertxraft.peer.impl.KeysInUse;
import io.vertxraft.peer.impl.TransportParts;

/**
 * The peer transport over plain TCP, on a dedicated port. {@code GrpcTransport} can use the same
 * protocol on its own port. Create one per node: all its groups share the port and the connections.
 *
 * <p>There are two connections to each peer. One carries log replication and forwarded commands,
 * the other votes and heartbeats, which therefore never queue behind entries. A third carries
 * snapshot content and is open only during a transfer. Both ends verify the cluster id and node id
 * before they exchange messages. The package documentation describes the wire format.
 *
 * <p>All members of a group must use the same transport; others are refused and logged. Remote
 * clients are not served. For them, use {@code GrpcTransport} with {@code setServeClients(true)},
 * or let your application forward their commands to its {@code RaftNode}.
 *
 * <p>The transport listens at the node's own address in the members list, unless {@link
 * SocketTransportOptions#setBindHost} or {@link SocketTransportOptions#setBindPort} override it. It
 * starts when the first group joins and stops with {@link #close()}.
 *
 * <p>Thread-safe. Futures complete on the caller's Vert.x context.
 */
public final class SocketTransport extends PeerTransport {
  private SocketTransport(Vertx vertx, TransportParts parts) {
    super(vertx, parts, new SocketProtocol(parts, false));
  }

  /**
   * Creates a transport, which does nothing until a group joins.
   *
   * @param vertx provides the event loops; closing it closes the transport
   * @param options copied; later changes have no effect
   * @throws IllegalArgumentException if an option is out of range
   */
  public static SocketTransport create(Vertx vertx, SocketTransportOptions options) {
    SocketTransportOptions valid = new SocketTransportOptions(options).validate();
    KeysInUse.replace(
        valid.getCerts(),
        valid.getKeyCertOptions(),
        valid.getTrustOptions(),
        valid::setKeyCertOptions,
        valid::setTrustOptions);
    System.Logger logger = Logs.of(SocketTransport.class);
    return new SocketTransport(vertx, TransportParts.of(valid, logger));
  }

  /** Creates a transport with all defaults. */
  public static SocketTransport create(Vertx vertx) {
    return create(vertx, new SocketTransportOptions());
  }
}
