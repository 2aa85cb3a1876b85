package io.vertxraft.socket;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertxraft.impl.context.OwnPort;
import io.vertxraft.peer.impl.EventLoops;
import io.vertxraft.peer.impl.InboundStreams;
import io.vertxraft.peer.impl.TransportParts;
import io.vertxraft.peer.impl.WireProtocol;
import java.util.function.Supplier;

/** The port on which peers connect to this node. */
final class SocketListener implements WireProtocol.Listening {
  private final Context context;
  private final Supplier<NetServerOptions> netOptions;
  private final InboundStreams streams;
  private final InboundConnections visits;
  private NetServer server;

  SocketListener(
      Context context,
      Supplier<NetServerOptions> netOptions,
      TransportParts parts,
      InboundStreams streams) {
    this.context = context;
    this.netOptions = netOptions;
    this.streams = streams;
    this.visits = new InboundConnections(parts, streams);
  }

  @Override
  public Future<Void> listen(String host, int port) {
    context.exceptionHandler(streams::unexpected);
    // Use the public interface, because the internal one's return type depends on the Vert.x
    // version.
    Vertx vertx = context.owner();
    server = vertx.createNetServer(netOptions.get());
    server.connectHandler(visits::begin);
    server.exceptionHandler(streams::badConnection);
    return OwnPort.address(vertx, host, port)
        .compose(server::listen)
        .compose(streams.pending().acceptor()::attach);
  }

  @Override
  public Future<?> renewTls() {
    return server.updateSSLOptions(netOptions.get().getSslOptions(), true);
  }

  @Override
  public int port() {
    return server.actualPort();
  }

  @Override
  public void closeDenied() {
    visits.closeDenied();
  }

  @Override
  public Future<Void> close() {
    visits.abort();
    return server == null ? EventLoops.succeededFuture(context) : server.close();
  }
}
