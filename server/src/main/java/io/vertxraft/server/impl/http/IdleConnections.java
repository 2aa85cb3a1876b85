package io.vertxraft.server.impl.http;

import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.impl.ConnectionBase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Closes connections on which the client makes no progress. Unlike Vert.x's idle timeout, it spares
 * a connection whose client is waiting for the server. Confined to the HTTP context.
 */
final class IdleConnections {
  /** How often {@link #check} must be called. */
  static final long CHECK_INTERVAL_MS = 10_000;

  /** Gives an idle timeout of one minute. */
  static final int CHECKS_PER_TIMEOUT = 6;

  private final Map<HttpConnection, Activity> connections = new HashMap<>();

  private static final class Activity {
    private HttpServerRequest request;
    private long bytes;
    private int idleChecks;

    boolean isIdle() {
      if (request != null) {
        HttpServerResponse response = request.response();
        long transferred = request.bytesRead() + response.bytesWritten();
        if (transferred != bytes || (request.isEnded() && waitsForServer(response))) {
          idleChecks = 0;
        }
        bytes = transferred;
      }
      return ++idleChecks > CHECKS_PER_TIMEOUT;
    }

    private static boolean waitsForServer(HttpServerResponse response) {
      return !response.ended() && !response.closed() && !response.writeQueueFull();
    }
  }

  void opened(HttpConnection connection) {
    connections.put(connection, new Activity());
  }

  void closed(HttpConnection connection) {
    connections.remove(connection);
  }

  void began(HttpServerRequest request) {
    Activity activity = connections.get(request.connection());
    if (activity != null) {
      activity.request = request;
      activity.idleChecks = 0;
    }
  }

  /** Closes the connections that have been idle for the timeout. */
  void check() {
    connections.entrySet().stream()
        .filter(entry -> entry.getValue().isIdle())
        .map(Map.Entry::getKey)
        .toList()
        .forEach(IdleConnections::abort);
  }

  /** Closes all connections at once. */
  void abortAll() {
    List.copyOf(connections.keySet()).forEach(IdleConnections::abort);
  }

  /** The public {@code close()} waits for a flush, which never ends if the client does not read. */
  private static void abort(HttpConnection connection) {
    if (connection instanceof ConnectionBase base) {
      var unused = base.channelHandlerContext().close();
    } else {
      connection.close();
    }
  }
}
