package io.vertxraft.grpc;

import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertxraft.peer.impl.Dialer;
import io.vertxraft.peer.impl.InboundStreams;
import io.vertxraft.peer.impl.StreamKind;
import io.vertxraft.peer.impl.TransportParts;
import io.vertxraft.peer.impl.WireProtocol;
import io.vertxraft.socket.UpgradedSockets;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;

/** The gRPC wire protocol between members. */
record GrpcProtocol(Vertx vertx, GrpcTransportOptions options, TransportParts parts)
    implements WireProtocol {
  @Override
  public Dialer dialer(
      ContextInternal context, GroupIdentity self, PeerAddress peer, StreamKind kind) {
    Dialer grpc =
        new GrpcDialer(context, new HttpLayer(vertx, options), options, self, peer, kind, parts);
    return options.isPlainSockets()
        ? new UpgradingDialer(UpgradedSockets.dialer(context, self, peer, kind, parts), grpc)
        : grpc;
  }

  @Override
  public Listening listening(ContextInternal context, InboundStreams streams) {
    return new PeerServer(context, new HttpLayer(vertx, options), options, parts, streams);
  }

  @Override
  public WireProtocol withoutTls() {
    GrpcTransportOptions plain =
        new GrpcTransportOptions(options)
            .setCerts(null)
            .setKeyCertOptions(null)
            .setTrustOptions(null)
            .setDenyListPath(null)
            .setTlsOptional(false);
    return new GrpcProtocol(vertx, plain, parts.with(plain));
  }
}
