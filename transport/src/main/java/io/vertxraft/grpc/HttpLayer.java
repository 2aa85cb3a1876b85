package io.vertxraft.grpc;

import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.tracing.TracingPolicy;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientOptions;
import io.vertx.grpc.server.GrpcProtocol;
import io.vertx.grpc.server.GrpcServer;
import io.vertx.grpc.server.GrpcServerOptions;
import java.util.concurrent.TimeUnit;

/** Turns the transport's options into those of the HTTP and gRPC layers below. */
final class HttpLayer {
  /** Only one stream per connection is in use; the rest allows for streams being replaced. */
  private static final int STREAMS_PER_CONNECTION_MAX = 16;

  /** Pings keep a live connection well within this multiple of the peers' idle timeout. */
  private static final int SERVER_IDLE_TIMEOUTS = 3;

  private static final int UNUSED_KEEP_ALIVE_SECONDS = 60;

  private final Vertx vertx;
  private final GrpcTransportOptions options;

  HttpLayer(Vertx vertx, GrpcTransportOptions options) {
    this.vertx = vertx;
    this.options = options;
  }

  /**
   * Creates a client for one stream to one peer. It has one connection at a time, loads keys and
   * certificates once, and takes a {@link ResolvedAddress} for each request. The caller closes it.
   *
   * @param messageBytesMax the largest reply to accept
   */
  GrpcClient createClient(int messageBytesMax) {
    HttpClientOptions http =
        new HttpClientOptions()
            .setTracingPolicy(TracingPolicy.IGNORE)
            .setHttp2MultiplexingLimit(1)
            .setProtocolVersion(HttpVersion.HTTP_2)
            .setHttp2ClearTextUpgrade(false)
            .setConnectTimeout(options.getConnectTimeoutMs())
            .setHttp2KeepAliveTimeout(0)
            // Applies to HTTP/1, which is unused. But without such a timeout, Vert.x 5.0.7 gives
            // the client no timer, and closing it then cancels the unrelated timer 0.
            .setKeepAliveTimeout(UNUSED_KEEP_ALIVE_SECONDS)
            .setHttp2ConnectionWindowSize(options.getConnectionWindowBytes())
            .setInitialSettings(settings())
            .setTcpNoDelay(true);
    if (options.isTls()) {
      // The certificate is checked against the node id instead of the host name.
      http.setSsl(true)
          .setUseAlpn(true)
          .setVerifyHost(false)
          .setSslHandshakeTimeout(options.getConnectTimeoutMs())
          .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS)
          .setKeyCertOptions(options.getKeyCertOptions())
          .setTrustOptions(options.getTrustOptions());
    }
    return GrpcClient.builder(vertx)
        .with(new GrpcClientOptions().setMaxMessageSize(messageBytesMax))
        .with(http)
        .withAddressResolver(ResolvedAddress.RESOLVER)
        .build();
  }

  HttpServerOptions serverOptions() {
    HttpServerOptions http =
        new HttpServerOptions()
            // A stream lasts as long as its connection and belongs to no request.
            .setTracingPolicy(TracingPolicy.IGNORE)
            .setHttp2ClearTextEnabled(!options.isTls())
            .setHttp2ConnectionWindowSize(options.getConnectionWindowBytes())
            .setInitialSettings(settings().setMaxConcurrentStreams(STREAMS_PER_CONNECTION_MAX))
            // Close the connections of silent callers and of peers that have died.
            .setReadIdleTimeout((int) (options.getPeerIdleTimeoutMs() * SERVER_IDLE_TIMEOUTS))
            .setIdleTimeoutUnit(TimeUnit.MILLISECONDS)
            .setTcpNoDelay(true);
    if (options.isTls()) {
      http.setSsl(true)
          .setUseAlpn(true)
          .setClientAuth(ClientAuth.REQUIRED)
          .setKeyCertOptions(options.getKeyCertOptions())
          .setTrustOptions(options.getTrustOptions());
    }
    return http;
  }

  /**
   * Creates the gRPC server for a port.
   *
   * @param messageBytesMax the largest message to accept
   */
  GrpcServer grpcServer(int messageBytesMax) {
    GrpcServerOptions grpc = new GrpcServerOptions().setMaxMessageSize(messageBytesMax);
    for (GrpcProtocol protocol : GrpcProtocol.values()) {
      if (protocol != GrpcProtocol.HTTP_2) {
        grpc.removeEnabledProtocol(protocol);
      }
    }
    return GrpcServer.server(vertx, grpc);
  }

  // The frame size stays at HTTP/2's 16 KiB: larger ones make many small messages expensive.
  private Http2Settings settings() {
    return new Http2Settings().setInitialWindowSize(options.getStreamWindowBytes());
  }
}
