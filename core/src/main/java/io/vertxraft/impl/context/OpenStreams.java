package io.vertxraft.impl.context;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.vertx.core.Context;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.ServerWebSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The responses that never end by themselves, and whose clients reconnect when they do. Only their
 * owner knows that: an event stream or a gRPC stream may as well be a long answer. Thread-safe.
 */
public final class OpenStreams {
  /** The time for answers that a WebSocket's client still expects. */
  static final long ANSWERS_MS = 2_000;

  private static final short SERVICE_RESTART = 1012;
  private static final String GRPC_UNAVAILABLE = "14";
  private static final String REASON = "the server is stopping: reconnect";
  private static final int SWEEP_SIZE_MIN = 16;

  private record Stream(Context context, BooleanSupplier isOpen, Runnable end) {
    void endIfOpen() {
      if (isOpen.getAsBoolean()) {
        context.runOnContext(
            now -> {
              if (isOpen.getAsBoolean()) {
                end.run();
              }
            });
      }
    }
  }

  /** Closed streams are swept, because their handlers belong to the application. */
  private final List<Stream> streams = new ArrayList<>();

  private int sweepSize = SWEEP_SIZE_MIN;
  private boolean isEnding;

  OpenStreams() {}

  /** Adds a response that {@code end} ends, on the caller's context. */
  public void add(Vertx vertx, HttpServerResponse response, Runnable end) {
    add(new Stream(vertx.getOrCreateContext(), () -> !response.ended() && !response.closed(), end));
  }

  /** Adds the response to a request, which ends as its protocol asks a client to reconnect. */
  public void add(Vertx vertx, HttpServerRequest request) {
    add(vertx, request.response(), () -> end(request));
  }

  /** Makes a WebSocket close with the status "service restart" when its server shuts down. */
  public static void add(ServerWebSocket socket) {
    socket.shutdownHandler(
        stopping ->
            Vertx.currentContext()
                .owner()
                .timer(ANSWERS_MS, MILLISECONDS)
                .onComplete(over -> socket.close(SERVICE_RESTART, REASON)));
  }

  private void add(Stream stream) {
    synchronized (this) {
      if (!isEnding) {
        streams.add(stream);
        if (streams.size() >= sweepSize) {
          streams.removeIf(each -> !each.isOpen().getAsBoolean());
          sweepSize = Math.max(SWEEP_SIZE_MIN, 2 * streams.size());
        }
        return;
      }
    }
    stream.endIfOpen();
  }

  /** Ends the streams, and those that are added later. */
  void endAll() {
    List<Stream> open;
    synchronized (this) {
      isEnding = true;
      open = List.copyOf(streams);
      streams.clear();
    }
    open.forEach(Stream::endIfOpen);
  }

  private static void end(HttpServerRequest request) {
    HttpServerResponse response = request.response();
    String type = request.getHeader(HttpHeaders.CONTENT_TYPE);
    if (type != null && type.startsWith("application/grpc")) {
      MultiMap status =
          response.headWritten()
              ? response.trailers()
              : response.headers().set(HttpHeaders.CONTENT_TYPE, type);
      status.set("grpc-status", GRPC_UNAVAILABLE).set("grpc-message", REASON);
    } else if (!response.headWritten()) {
      // An EventSource reconnects after a network error, but not after an error status.
      response.reset();
      return;
    }
    response.end();
  }
}
