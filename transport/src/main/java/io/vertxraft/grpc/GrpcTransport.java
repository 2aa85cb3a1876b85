package io.vertxraft.grpc;

import io.vertx.core.Vertx;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.peer.PeerTransport;
import io.vertxraft.peer.impl.KeysInUse;
import io.vertxraft.peer.impl.TransportParts;

/**
 * The peer transport over gRPC (vertx-grpc, HTTP/2). Members that both enable {@linkplain
 * GrpcTransportOptions#setPlainSockets plain sockets} use those instead, on the same port. Create
 * one per node: all its groups share the port and the connections.
 *
 * <p>There are two streams to each peer, each on its own connection. One carries log replication
 * and forwarded commands, the other votes and heartbeats, which therefore never queue behind
 * entries. A third carries snapshot content and is open only during a transfer. Both ends verify
 * the cluster id and node id before they exchange messages.
 *
 * <p>The transport listens at the node's own address in the members list, unless {@link
 * GrpcTransportOptions#setBindHost} or {@link GrpcTransportOptions#setBindPort} override it. It
 * starts when the first group joins and stops with {@link #close()}.
 *
 * <p>Thread-safe. Futures complete on the caller's Vert.x context.
 */
public final class GrpcTransport extends PeerTransport {
  private GrpcTransport(Vertx vertx, GrpcTransportOptions options, TransportParts parts) {
    super(vertx, parts, new GrpcProtocol(vertx, options, parts));
  }

  /**
   * Creates a transport, which does nothing until a group joins.
   *
   * @param vertx provides the event loops; closing it closes the transport
   * @param options copied; later changes have no effect
   * @throws IllegalArgumentException if an option is out of range
   */
  public static GrpcTransport create(Vertx vertx, GrpcTransportOptions options) {
    GrpcTransportOptions valid = new GrpcTransportOptions(options).validate();
    KeysInUse.replace(
        valid.getCerts(),
        valid.getKeyCertOptions(),
        valid.getTrustOptions(),
        valid::setKeyCertOptions,
        valid::setTrustOptions);
    System.Logger logger = Logs.of(GrpcTransport.class);
    return new GrpcTransport(vertx, valid, TransportParts.of(valid, logger));
  }

  /** Creates a transport with all defaults. */
  public static GrpcTransport create(Vertx vertx) {
    return create(vertx, new GrpcTransportOptions());
  }
}
