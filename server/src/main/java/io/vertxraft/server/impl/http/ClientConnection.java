package io.vertxraft.server.impl.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelProgressiveFuture;
import io.netty.channel.ChannelProgressiveFutureListener;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertxraft.peer.impl.Acceptor;
import io.vertxraft.peer.impl.MethodLabels;
import io.vertxraft.server.impl.http.ConnectionLimit.Phase;
import java.util.function.ObjLongConsumer;

/**
 * Measures the unsent bytes and the speed of one HTTP/1 connection. Confined to the HTTP context.
 */
final class ClientConnection implements ConnectionLimit.Slot {
  /** A client that transfers less falls behind. */
  static final int BYTES_PER_SECOND_MIN = 4 * 1024;

  /** The kernel takes up to this much at once, and reports nothing until a large part is sent. */
  private static final int KERNEL_BYTES_MAX = 4 * 1024 * 1024;

  /** Vert.x queues every request of one socket read, which can be thousands. */
  static final int PIPELINED_MAX = 128;

  private final String host;
  private final ObjLongConsumer<ClientConnection> unsentChanged;

  /** Null if the {@link Acceptor} has not reported it; then only requests are measured. */
  private final Channel channel;

  /** Null until the TLS handshake is complete. */
  private HttpConnection connection;

  private HttpServerRequest request;
  private Runnable whenWritable;
  private int pipelined;
  private long unsentBytes;
  private long countedRequestBytes;
  private long sentBytes;
  private long missingBytes;
  private long seconds;

  /** Like {@link #missingBytes}, but negative while the kernel may still hold bytes to send. */
  private long balanceBytes;

  /**
   * Starts to measure.
   *
   * @param unsentChanged receives each change in the number of unsent bytes
   */
  ClientConnection(String host, Channel channel, ObjLongConsumer<ClientConnection> unsentChanged) {
    this.host = host;
    this.channel = channel;
    this.unsentChanged = unsentChanged;
    if (channel != null) {
      channel.pipeline().addFirst(new Writes());
    }
  }

  void established(HttpConnection established) {
    connection = established;
    MethodLabels.connected(channel);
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
    request = next;
    pipelined--;
    countedRequestBytes = 0;
    if (unsentBytes == 0) {
      missingBytes = 0;
      balanceBytes = 0;
    }
    if (channel == null || channel.isWritable()) {
      handler.handle(next);
      return;
    }
    Context context = Vertx.currentContext();
    next.pause();
    whenWritable = () -> context.runOnContext(v -> handler.handle(next.resume()));
  }

  @Override
  public String host() {
    return host;
  }

  boolean isSending() {
    return request != null && !request.isEnded();
  }

  boolean isReading() {
    return unsentBytes > 0;
  }

  @Override
  public Phase phase() {
    if (isSending() || isReading()) {
      return Phase.TRANSFER;
    }
    HttpServerResponse response = request == null ? null : request.response();
    return response == null || response.ended() || response.closed() ? Phase.IDLE : Phase.WAITING;
  }

  /** Counts a second, and returns how many seconds the client is behind the minimum rate. */
  long tick() {
    long requestBytes = request == null ? 0 : request.bytesRead();
    long moved = sentBytes + requestBytes - countedRequestBytes;
    countedRequestBytes = requestBytes;
    sentBytes = 0;
    missingBytes =
        phase() == Phase.WAITING ? 0 : Math.max(0, missingBytes + BYTES_PER_SECOND_MIN - moved);
    balanceBytes =
        isReading()
            ? Math.max(-KERNEL_BYTES_MAX, balanceBytes + BYTES_PER_SECOND_MIN - moved)
            : missingBytes;
    seconds++;
    return missingBytes / BYTES_PER_SECOND_MIN;
  }

  /** Like the result of {@link #tick}, but allows for the bytes that may be in the kernel. */
  long secondsSurelyBehind() {
    return balanceBytes / BYTES_PER_SECOND_MIN;
  }

  @Override
  public long seconds() {
    return seconds;
  }

  @Override
  public void abort() {
    if (channel == null) {
      connection.close();
    } else {
      Acceptor.abort(channel);
    }
  }

  private void addUnsent(long bytes) {
    unsentBytes += bytes;
    unsentChanged.accept(this, bytes);
  }

  /** Sees the bytes for the socket, after encryption. */
  private final class Writes extends ChannelDuplexHandler {
    @Override
    public void write(ChannelHandlerContext handler, Object message, ChannelPromise promise) {
      int bytes = message instanceof ByteBuf buffer ? buffer.readableBytes() : 0;
      addUnsent(bytes);
      var unused =
          handler.write(
              message, handler.newProgressivePromise().addListener(new Write(bytes, promise)));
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

  /** One buffer, whose memory is held until its last byte is sent. */
  private final class Write implements ChannelProgressiveFutureListener {
    private final int bytes;
    private final ChannelPromise promise;
    private long counted;

    Write(int bytes, ChannelPromise promise) {
      this.bytes = bytes;
      this.promise = promise;
    }

    @Override
    public void operationProgressed(ChannelProgressiveFuture write, long progress, long total) {
      sentBytes += progress - counted;
      counted = progress;
    }

    @Override
    public void operationComplete(ChannelProgressiveFuture write) {
      addUnsent(-bytes);
      if (write.isSuccess()) {
        promise.trySuccess();
      } else {
        promise.tryFailure(write.cause());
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
        abort();
      } else {
        handler.fireChannelRead(message);
      }
    }
  }
}
