package io.vertxraft.server.impl.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertxraft.peer.impl.Caller;
import java.util.HashMap;
import java.util.Map;

/** Measures the requests and unsent bytes of one HTTP connection. Confined to the HTTP context. */
final class ClientConnection extends Caller {
  /** Vert.x queues every request of one socket read, which can be thousands. */
  static final int PIPELINED_MAX = 128;

  /** What an HTTP/2 response that obeys flow control is taken to hold. */
  private static final int QUEUED_BYTES = 64 * 1024;

  private final HttpBudget budget;

  /** The latest request of HTTP/1 or the open ones of HTTP/2, with the bytes counted of each. */
  private final Map<HttpServerRequest, Long> requests = new HashMap<>();

  /** Null until the TLS handshake is complete. */
  private HttpConnection connection;

  private Runnable whenWritable;
  private int pipelined;
  private long unsentBytes;
  private long idleSeconds;
  private boolean http2;
  private boolean closed;

  ClientConnection(String host, Channel channel, HttpBudget budget) {
    super(host, channel);
    this.budget = budget;
    watch();
  }

  /** Must be repeated, because an upgrade to HTTP/2 clears the pipeline. */
  private void watch() {
    if (channel != null && channel.pipeline().get(Unsent.class) == null) {
      channel.pipeline().addFirst(new Unsent());
    }
  }

  void established(HttpConnection established) {
    connection = established;
    ChannelHandlerContext decoder =
        channel == null ? null : channel.pipeline().context(HttpRequestDecoder.class);
    if (decoder != null) {
      channel.pipeline().addAfter(decoder.name(), null, new Requests());
    }
  }

  /**
   * Passes a request on once the previous response has nearly been sent. An earlier response would
   * wait in a queue of Vert.x, where it cannot be counted.
   */
  void begin(HttpServerRequest next, Handler<HttpServerRequest> handler) {
    http2 = next.version() == HttpVersion.HTTP_2;
    if (!http2) {
      requests.clear();
      pipelined--;
    } else if (next.authority() != null) {
      next.headers().set(HttpHeaders.HOST, next.authority().toString());
    }
    account();
    if (phase() != Phase.TRANSFER) {
      restart();
    }
    requests.put(next, 0L);
    idleSeconds = 0;
    if (http2 || channel == null || channel.isWritable()) {
      handler.handle(next);
      return;
    }
    Context context = Vertx.currentContext();
    next.pause();
    whenWritable = () -> context.runOnContext(v -> handler.handle(next.resume()));
  }

  boolean isSending() {
    return requests.keySet().stream().anyMatch(request -> !request.isEnded());
  }

  @Override
  public Phase phase() {
    if (held() > 0 || isSending()) {
      return Phase.TRANSFER;
    }
    return requests.keySet().stream().allMatch(r -> r.response().ended() || r.response().closed())
        ? Phase.IDLE
        : Phase.WAITING;
  }

  @Override
  public void tick() {
    watch();
    requests.forEach((request, counted) -> moved(request.bytesRead() - counted));
    requests.replaceAll((request, counted) -> request.bytesRead());
    account();
    super.tick();
    idleSeconds = phase() == Phase.IDLE ? idleSeconds + 1 : 0;
  }

  long idleSeconds() {
    return idleSeconds;
  }

  /** The flow control of HTTP/2 holds responses back before they reach the socket. */
  private void account() {
    long queued = 0;
    if (http2) {
      requests.keySet().removeIf(request -> request.response().closed());
      for (HttpServerRequest request : requests.keySet()) {
        HttpServerResponse response = request.response();
        if (response.ended()) {
          // A stream, such as a backup, has sent all but its tail.
          queued += response.isChunked() ? QUEUED_BYTES : response.bytesWritten();
        } else if (response.writeQueueFull()) {
          queued += QUEUED_BYTES;
        }
      }
    }
    hold(budget.responses, closed ? 0 : Math.max(queued, unsentBytes));
  }

  /** Returns the bytes of a closed connection to the budget. */
  void release() {
    closed = true;
    account();
  }

  @Override
  public void abort(String reason) {
    boolean interrupts = !closed && connection != null && phase() != Phase.IDLE;
    release();
    if (interrupts) {
      budget.closing(host(), reason);
    }
    if (channel == null) {
      connection.close();
      return;
    }
    if (interrupts) {
      // Tells the routes why, for their audit entries.
      String text = "the member closed the connection: " + reason;
      connection.exceptionHandler(logged -> {});
      channel.pipeline().fireExceptionCaught(new Aborted(text));
    }
    super.abort(reason);
  }

  /** The failure of the requests whose connection this member has closed. */
  static final class Aborted extends Http2Exception {
    private static final long serialVersionUID = 1L;

    private Aborted(String message) {
      super(Http2Error.CANCEL, message);
    }
  }

  private final class Unsent extends Writes {
    @Override
    protected void unsentChanged(int bytes) {
      unsentBytes += bytes;
      account();
    }

    @Override
    public void flush(ChannelHandlerContext handler) {
      handler.flush();
      budget.trim();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext handler) {
      handler.fireChannelWritabilityChanged();
      if (whenWritable != null && channel.isWritable()) {
        whenWritable.run();
        whenWritable = null;
      }
    }
  }

  /** Sees decoded requests before Vert.x queues them. */
  private final class Requests extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext handler, Object message) {
      if (message instanceof HttpRequest) {
        pipelined++;
      }
      if (pipelined > PIPELINED_MAX) {
        ReferenceCountUtil.release(message);
        abort("the client pipelined more than " + PIPELINED_MAX + " requests");
      } else {
        handler.fireChannelRead(message);
      }
    }
  }
}
