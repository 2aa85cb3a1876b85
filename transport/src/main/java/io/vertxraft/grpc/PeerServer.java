package io.vertxraft.grpc;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.common.InvalidMessageException;
import io.vertx.grpc.server.GrpcServer;
import io.vertx.grpc.server.GrpcServerRequest;
import io.vertx.grpc.server.GrpcServerResponse;
import io.vertxraft.impl.context.OwnPort;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.peer.impl.EventLoops;
import io.vertxraft.peer.impl.Handshake;
import io.vertxraft.peer.impl.InboundStream;
import io.vertxraft.peer.impl.InboundStreams;
import io.vertxraft.peer.impl.ProtocolException;
import io.vertxraft.peer.impl.StreamKind;
import io.vertxraft.peer.impl.TransportParts;
import io.vertxraft.peer.impl.WireProtocol;
import io.vertxraft.socket.UpgradedSockets;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;

/** The port that accepts the gRPC streams of peers and, if enabled, of clients. */
final class PeerServer implements WireProtocol.Listening {
  private static final Logger LOGGER = Logs.of(PeerServer.class);

  private final Context context;
  private final HttpLayer http;
  private final GrpcTransportOptions options;
  private final TransportParts parts;
  private final InboundStreams streams;
  private final UpgradedSockets sockets;

  /** Weak, because the close handler of a connection belongs to its stream. */
  private final Set<HttpConnection> connections = Collections.newSetFromMap(new WeakHashMap<>());

  private HttpServer server;

  /** The request that is currently being dispatched to the gRPC layer. */
  private HttpServerRequest arriving;

  PeerServer(
      Context context,
      HttpLayer http,
      GrpcTransportOptions options,
      TransportParts parts,
      InboundStreams streams) {
    this.context = context;
    this.http = http;
    this.options = options;
    this.parts = parts;
    this.streams = streams;
    this.sockets = new UpgradedSockets(parts, streams);
  }

  @Override
  public Future<Void> listen(String host, int port) {
    GrpcServer peers = http.grpcServer(Handshake.peerMessageBytesMax());
    for (StreamKind kind : StreamKind.values()) {
      peers.callHandler(PeerMethod.server(kind), request -> open(kind, request));
    }
    GrpcServer clients = http.grpcServer(options.getMessageBytesMax());
    if (options.isServeClients()) {
      new ClientService(context, streams, options, parts)
          .register(clients, () -> arriving, this::refuse);
    }
    server = context.owner().createHttpServer(http.serverOptions());
    server.requestHandler(
        request -> {
          if (options.isPlainSockets() && sockets.accept(request)) {
            return;
          }
          String denial = parts.denyList().denial(request.connection()::peerCertificates);
          if (denial != null) {
            deny(request, denial);
            return;
          }
          connections.add(request.connection());
          StreamError.prepare(request);
          arriving = request;
          (PeerMethod.isPeers(request.path()) ? peers : clients).handle(request);
          arriving = null;
        });
    context.exceptionHandler(streams::unexpected);
    server.exceptionHandler(streams::badConnection);
    // Otherwise Vert.x logs the errors that a stopping peer causes.
    server.connectionHandler(connection -> connection.exceptionHandler(streams::badConnection));
    return OwnPort.address(context.owner(), host, port)
        .compose(server::listen)
        .compose(streams.pending().acceptor()::attach);
  }

  @Override
  public Future<?> renewTls() {
    return server.updateSSLOptions(http.serverOptions().getSslOptions(), true);
  }

  @Override
  public int port() {
    return server.actualPort();
  }

  @Override
  public void closeDenied() {
    sockets.closeDenied();
    for (HttpConnection connection : List.copyOf(connections)) {
      if (parts.denyList().denial(connection::peerCertificates) != null) {
        connections.remove(connection);
        connection.close();
      }
    }
  }

  @Override
  public Future<Void> close() {
    sockets.abort();
    return server == null ? EventLoops.succeededFuture(context) : server.close();
  }

  /** Refuses a call of any service with a trailers-only gRPC response. */
  private void deny(HttpServerRequest request, String denial) {
    streams.refused(
        new Handshake.Refusal(Handshake.Status.UNAUTHENTICATED, denial),
        request.remoteAddress(),
        request.headers());
    request.exceptionHandler(streams::badConnection);
    request
        .response()
        .putHeader(HttpHeaders.CONTENT_TYPE, "application/grpc")
        .putHeader("grpc-status", Integer.toString(GrpcStatus.UNAUTHENTICATED.code))
        .putHeader(
            "grpc-message", URLEncoder.encode(denial, StandardCharsets.UTF_8).replace("+", "%20"))
        .end();
  }

  private void open(StreamKind kind, GrpcServerRequest<Buffer, Buffer> request) {
    Handshake.Refusal refusal =
        streams.check(request.headers(), request.connection()::peerCertificates);
    if (refusal != null) {
      refuse(request, refusal);
      return;
    }
    GrpcServerResponse<Buffer, Buffer> response = request.response();
    InboundStream inbound =
        streams.accept(request.headers(), kind, request.connection().remoteAddress());
    GrpcOutlet outlet = new GrpcOutlet(response, Handshake.messageBytesMax(request.headers()));
    HttpConnection connection = request.connection();
    Runnable ended =
        streams.pending().opened(connection.remoteAddress(), connection.localAddress());
    read(request, inbound, outlet, ended);
    request.exceptionHandler(e -> fail(request, inbound));
    request.errorHandler(e -> fail(request, inbound));
    request.endHandler(
        v -> {
          inbound.forget();
          ended.run();
          end(response, GrpcStatus.OK, null);
        });
    response.exceptionHandler(
        e -> {
          // Vert.x 5.2 also reports an oversized message here, although the stream continues.
          if (!(e instanceof InvalidMessageException)) {
            fail(request, inbound);
          }
        });
    request.connection().closeHandler(v -> inbound.forget());
    inbound.putResponse(response.headers());
    // Send the headers now, because the dialer waits for them before it sends anything.
    response.writeHead();
    inbound.open(
        outlet,
        why -> {
          ended.run();
          end(request, outlet, GrpcStatus.ABORTED, why);
        });
  }

  /** Forwards frames to the reader until one is compressed or too large. */
  private static void read(
      GrpcServerRequest<Buffer, Buffer> request,
      InboundStream inbound,
      GrpcOutlet outlet,
      Runnable ended) {
    Consumer<StreamError> reject =
        error -> {
          request.messageHandler(later -> {});
          request.invalidMessageHandler(later -> {});
          inbound.forget();
          ended.run();
          end(request, outlet, error.status(), error.message());
        };
    request.invalidMessageHandler(
        e -> {
          inbound.reader().tooLarge();
          reject.accept(
              StreamError.tooLarge("the limit for peers of", Handshake.peerMessageBytesMax()));
        });
    request.messageHandler(
        message -> {
          StreamError error = StreamError.ofEncoding(message);
          if (error == null) {
            inbound.reader().readFrame(message.payload().getBytes());
          } else {
            inbound.reader().malformed(new ProtocolException(error.message()));
            reject.accept(error);
          }
        });
  }

  /**
   * Drops a failed stream and closes its connection, which carries nothing else. The peer
   * reconnects only when it sees that the stream has ended.
   */
  private static void fail(GrpcServerRequest<Buffer, Buffer> request, InboundStream inbound) {
    inbound.forget();
    request.connection().close();
  }

  private void refuse(GrpcServerRequest<Buffer, Buffer> request, Handshake.Refusal refusal) {
    // Otherwise an oversized frame would end the stream a second time.
    request.invalidMessageHandler(ignored -> parts.counters().droppedMalformed.increment());
    streams.refused(refusal, request.connection().remoteAddress(), request.headers());
    end(request.response(), GrpcStatus.valueOf(refusal.status().name()), refusal.message());
  }

  private static void end(
      GrpcServerRequest<Buffer, Buffer> request,
      GrpcOutlet outlet,
      GrpcStatus status,
      String message) {
    if (outlet.isFull() || request.response().writeQueueFull()) {
      // The trailers would queue behind data that the peer is not reading, and never arrive.
      request.connection().close();
    } else {
      end(request.response(), status, message);
    }
  }

  private static void end(
      GrpcServerResponse<Buffer, Buffer> response, GrpcStatus status, String message) {
    try {
      response.status(status).statusMessage(message).end();
    } catch (IllegalStateException e) {
      // The stream has already ended.
      LOGGER.log(Level.TRACE, () -> "the stream was already closed", e);
    }
  }
}
