package io.vertxraft.console.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import io.vertxraft.console.RaftConsoleOptions;
import io.vertxraft.console.impl.cluster.ClusterSampler;
import io.vertxraft.impl.context.StopSequence;
import java.util.concurrent.atomic.AtomicBoolean;

/** Admits up to {@code clientsMax} event streams and releases their slots when they end. */
final class StreamAdmission {
  private final Context context;
  private final RaftConsoleOptions options;
  private final StreamHub hub;
  private final ClusterSampler sampler;
  private volatile boolean closed;

  /**
   * Creates an instance that admits streams until it is closed.
   *
   * @param context the context of {@code hub} and {@code sampler}
   */
  StreamAdmission(
      Context context, RaftConsoleOptions options, StreamHub hub, ClusterSampler sampler) {
    this.context = context;
    this.options = options;
    this.hub = hub;
    this.sampler = sampler;
  }

  void close() {
    closed = true;
  }

  /** Handles {@code api/v1/stream}. */
  void handle(RoutingContext request) {
    if (request.request().method() == HttpMethod.HEAD) {
      request.response().putHeader("Content-Type", "text/event-stream; charset=utf-8").end();
      return;
    }
    String id = request.request().getHeader("Last-Event-ID");
    // A page that creates a new EventSource cannot set the header.
    String lastEventId = id != null ? id : request.request().getParam("lastEventId");
    boolean patches = "1".equals(request.request().getParam("patches"));
    if (hub.tryReserve()) {
      open(request, lastEventId, patches);
      return;
    }
    request.response().putHeader("Retry-After", "5");
    Responses.error(
        request,
        503,
        format(
            "too many open streams (%d); close one, or raise the console option clientsMax",
            options.getClientsMax()));
  }

  private void open(RoutingContext request, String lastEventId, boolean patches) {
    HttpServerResponse response = request.response();
    AtomicBoolean left = new AtomicBoolean();
    StreamClient client;
    try {
      client = begin(request, patches);
      // Setting the response's own handlers could replace those of the application.
      request.addEndHandler(ended -> leave(client, left));
    } catch (RuntimeException e) {
      hub.release();
      throw e;
    }
    StopSequence.of(request.vertx()).streams().add(request.vertx(), response, client::end);
    response.write("retry: 2000\n\n").onFailure(gone -> leave(client, left));
    if (response.closed()) {
      // It closed on another thread before the end handler was installed.
      leave(client, left);
    }
    context.runOnContext(
        v -> {
          if (closed) {
            client.end();
          } else if (!left.get()) {
            hub.join(client, lastEventId);
            sampler.watch();
          }
        });
  }

  private StreamClient begin(RoutingContext request, boolean patches) {
    HttpServerResponse response = request.response();
    response
        .setChunked(true)
        .setWriteQueueMaxSize(options.getClientQueueBytesMax())
        .putHeader("Content-Type", "text/event-stream; charset=utf-8")
        .putHeader("Cache-Control", "no-store, no-transform")
        // Compression and proxy buffering would delay frames.
        .putHeader("Content-Encoding", "identity")
        .putHeader("X-Accel-Buffering", "no");
    Context own = request.vertx().getOrCreateContext();
    StreamClient[] self = new StreamClient[1];
    StreamClient client =
        new StreamClient(
            own, response, patches, () -> context.runOnContext(v -> hub.refresh(self[0])));
    self[0] = client;
    return client;
  }

  private void leave(StreamClient client, AtomicBoolean left) {
    if (left.compareAndSet(false, true)) {
      hub.release();
      context.runOnContext(
          v -> {
            if (hub.leave(client)) {
              sampler.unwatch();
            }
          });
    }
  }
}
