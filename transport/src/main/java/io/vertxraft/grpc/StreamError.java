package io.vertxraft.grpc;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.grpc.common.GrpcMessage;
import io.vertx.grpc.common.GrpcStatus;
import io.vertxraft.peer.impl.Handshake;

/**
 * The status that ends a stream with a message that cannot be read, as the gRPC documents on
 * compression and on status codes require. Compression is not supported, because the size of a
 * decompressed message cannot be checked in advance.
 */
record StreamError(GrpcStatus status, String message) {
  private static final String ENCODING = "grpc-encoding";
  private static final String IDENTITY = "identity";

  /** Stands for the encoding of a caller that names none. */
  private static final String UNDECLARED = "undeclared";

  /** Prepares a request, before Vert.x reads it, for {@link #ofEncoding}. */
  static void prepare(HttpServerRequest request) {
    String encoding = request.getHeader(ENCODING);
    if (encoding == null || encoding.equals(IDENTITY)) {
      // Vert.x shows the compressed flag of a message only by giving it this header's encoding.
      request.headers().set(ENCODING, UNDECLARED);
    }
    // Vert.x would announce gzip when it writes the head.
    HttpServerResponse response = request.response();
    response.headersEndHandler(v -> response.headers().set("grpc-accept-encoding", IDENTITY));
  }

  /** Returns the error for a compressed message, or null if it is not compressed. */
  static StreamError ofEncoding(GrpcMessage message) {
    return switch (message.encoding()) {
      case IDENTITY -> null;
      case UNDECLARED ->
          new StreamError(
              GrpcStatus.INTERNAL,
              "a message has its compressed flag set, but grpc-encoding names no compression");
      default ->
          new StreamError(
              GrpcStatus.UNIMPLEMENTED,
              format(
                  "the message encoding %s is not supported, only identity is: disable compression",
                  Handshake.shown(message.encoding())));
    };
  }

  /** Returns the error for a message above the limit that is named. */
  static StreamError tooLarge(String limit, int bytesMax) {
    return new StreamError(
        GrpcStatus.RESOURCE_EXHAUSTED,
        format("a message is larger than %s %d: send less at once", limit, bytesMax));
  }
}
