package io.vertxraft.grpc;

import static io.vertxraft.impl.text.Text.format;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.grpc.common.GrpcMessage;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.common.InvalidMessageException;
import io.vertx.grpc.server.GrpcServerRequest;
import io.vertx.grpc.server.GrpcServerResponse;
import io.vertxraft.grpc.proto.ClientCall;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.peer.impl.Budget;
import io.vertxraft.peer.impl.Caller;
import io.vertxraft.peer.impl.Handshake;
import io.vertxraft.peer.impl.ProtocolException;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientReply.Outcome;
import io.vertxraft.spi.ClientRequest;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;

/**
 * The member side of a client's stream. At the in-flight limits it stops reading, and flow control
 * applies backpressure. A call is in flight until its reply is written, so a client that does not
 * read its replies is throttled too. Confined to the server's context.
 */
final class ServedStream extends Caller {
  private static final Logger LOGGER = Logs.of(ServedStream.class);

  /** The flag and the length that precede a gRPC message. */
  private static final int PREFIX_BYTES = 5;

  private final Context context;
  private final ClientService service;
  private final ClientLimits limits;
  private final Runnable onMessage;
  private final int messageBytesMax;

  /** The lower of this member's limit and the client's, if that states one. */
  private final int answerBytesMax;

  private final HttpServerRequest below;
  private final GrpcServerRequest<Buffer, Buffer> request;
  private final GrpcServerResponse<Buffer, Buffer> response;

  /** Calls that arrived after the limit was reached. */
  private final Queue<GrpcMessage> backlog = new ArrayDeque<>();

  private Runnable whenOver;
  private long receivedBytes;

  /** The received bytes that have been parsed as calls. */
  private long parsedBytes;

  private long unsentBytes;
  private int callsInFlight;
  private long bytesInFlight;

  /**
   * Whether a long poll for the members is pending. It is exempt from the limits, which it would
   * otherwise occupy.
   */
  private boolean polling;

  /** The number of pending watches, which have a limit of their own. */
  private int watches;

  private boolean paused;
  private boolean halfClosed;
  private boolean over;

  /** Why no further calls are accepted; null while they are. */
  private StreamError error;

  /**
   * Creates a stream.
   *
   * @param below the underlying HTTP request, which is paused directly: the gRPC stream would first
   *     buffer 16 more calls of any size
   * @param channel reveals incomplete calls and sent bytes; may be null
   */
  ServedStream(
      Context context,
      ClientService service,
      GrpcTransportOptions options,
      HttpServerRequest below,
      GrpcServerRequest<Buffer, Buffer> request,
      Channel channel) {
    super(below.remoteAddress().hostAddress(), channel);
    this.context = context;
    this.service = service;
    this.limits = options.getClientLimits();
    this.onMessage = BusyPolling.onMessage(context, options.isBusyPolling());
    this.messageBytesMax = options.getMessageBytesMax();
    this.answerBytesMax =
        request.headers().contains(Handshake.MESSAGE_BYTES_MAX)
            ? Math.min(messageBytesMax, Handshake.messageBytesMax(request.headers()))
            : messageBytesMax;
    this.below = below;
    this.request = request;
    this.response = request.response();
  }

  /** Starts to serve, and calls {@code ended} once when the stream has ended. */
  void open(Runnable ended) {
    whenOver = ended;
    if (channel != null) {
      channel.pipeline().addFirst(new Arrivals());
    }
    Flushes.oncePerTurn(channel);
    request.invalidMessageHandler(e -> tooLarge());
    request.messageHandler(this::arrived);
    request.exceptionHandler(e -> end());
    request.errorHandler(e -> end());
    request.endHandler(
        v -> {
          halfClosed = true;
          endIfAnswered();
        });
    response.exceptionHandler(
        e -> {
          // Vert.x 5.2 also reports an oversized call here, although the stream continues.
          if (!(e instanceof InvalidMessageException)) {
            end();
          }
        });
    // Send the headers now, because the client waits for them before it sends anything.
    response.writeHead();
  }

  private final class Arrivals extends Writes {
    @Override
    public void channelReadComplete(ChannelHandlerContext handler) {
      handler.fireChannelReadComplete();
      if (over && !handler.isRemoved()) {
        handler.pipeline().remove(this);
      }
      account();
    }
  }

  /** Updates this stream's share of the budget, which may end the stream. */
  private void account() {
    long unparsed = error == null ? Math.max(0, below.bytesRead() - parsedBytes) : 0;
    moved(below.bytesRead() - receivedBytes);
    receivedBytes = below.bytesRead();
    hold(service.budget(), over ? 0 : unparsed + unsentBytes);
    if (held() == 0) {
      restart();
    } else {
      service.budget().trim(service.bytesMax());
    }
  }

  @Override
  public Phase phase() {
    boolean waitsForClient = unsentBytes > 0 || (held() > 0 && !paused);
    return waitsForClient ? Phase.TRANSFER : Phase.WAITING;
  }

  @Override
  public void abort(String reason) {
    service.closing(host(), reason);
    end();
    if (channel == null) {
      below.connection().close();
    } else {
      super.abort(reason);
    }
  }

  private void arrived(GrpcMessage message) {
    if (error != null) {
      return;
    }
    onMessage.run();
    StreamError compressed = StreamError.ofEncoding(message);
    if (compressed == null) {
      backlog.add(message);
      readOn();
    } else {
      service.malformed(compressed.message());
      reject(compressed);
    }
  }

  private void tooLarge() {
    service.tooLarge();
    reject(StreamError.tooLarge("the member's messageBytesMax", messageBytesMax));
  }

  /**
   * Ends the stream with an error, since a call that cannot be read has no id to answer. Earlier
   * calls are answered first, and later ones are not executed.
   */
  private void reject(StreamError cause) {
    if (error == null) {
      error = cause;
      endIfAnswered();
    }
  }

  private void read(GrpcMessage message) {
    int bytes = message.payload().length();
    parsedBytes += PREFIX_BYTES + bytes;
    if (bytes == 0) {
      return;
    }
    ClientCall call;
    try {
      call = ClientCodec.parseCall(message.payload().getBytes());
    } catch (ProtocolException e) {
      service.malformed(e.getMessage());
      backlog.clear();
      reject(new StreamError(GrpcStatus.INTERNAL, e.getMessage()));
      return;
    }
    boolean isExempt =
        !polling && call.getKind() == ClientCall.Kind.MEMBERS && call.getBody().isEmpty();
    if (isExempt) {
      polling = true;
      service.serve(call).onSuccess(reply -> onContext(() -> answerPoll(call, reply)));
      return;
    }
    bytesInFlight += bytes;
    if (isWatch(call)) {
      watch(call, bytes);
      return;
    }
    callsInFlight++;
    service.serve(call).onSuccess(reply -> onContext(() -> answer(call, bytes, reply)));
  }

  private static boolean isWatch(ClientCall call) {
    return call.getKindValue() == ClientCodec.wireNumber(ClientRequest.Kind.WATCH);
  }

  private void watch(ClientCall call, int bytes) {
    if (watches < limits.getWatchesMax()) {
      watches++;
      service
          .serve(call)
          .onSuccess(
              reply ->
                  onContext(
                      () -> {
                        watches--;
                        callsInFlight++;
                        answer(call, bytes, reply);
                      }));
      return;
    }
    String message =
        format(
            "too many watches on this client's stream (clientLimits.watchesMax=%d): combine them,"
                + " or raise the limit",
            limits.getWatchesMax());
    callsInFlight++;
    onContext(() -> answer(call, bytes, overloaded(message)));
  }

  private static ClientReply overloaded(String message) {
    return new ClientReply(Outcome.REJECTED, "OVERLOADED", message, null, 0, 0, Buffer.buffer());
  }

  private static boolean changesNothing(ClientCall call) {
    return call.getKind() == ClientCall.Kind.READ
        || call.getKind() == ClientCall.Kind.FEED
        || isWatch(call);
  }

  /**
   * Rejects a large result that does not fit beside the others, so that those are finished. One
   * that would queue behind another must leave room for the first replies of other clients.
   */
  private ClientReply affordable(ClientCall call, ClientReply reply) {
    int bytes = Math.min(reply.body().length(), answerBytesMax);
    long reserve = unsentBytes > Budget.SMALL_BYTES ? service.bytesMax() / 4 : 0;
    return !changesNothing(call)
            || bytes <= Budget.SMALL_BYTES
            || service.budget().admits(bytes + reserve)
        ? reply
        : overloaded(format("no room for a reply of %d bytes; retry with backoff", bytes));
  }

  /** The answer counts like any other until it is written. */
  private void answerPoll(ClientCall call, ClientReply reply) {
    polling = false;
    callsInFlight++;
    answer(call, 0, reply);
  }

  private void onContext(Runnable task) {
    try {
      context.runOnContext(v -> task.run());
    } catch (RejectedExecutionException e) {
      LOGGER.log(Level.DEBUG, "the event loop of a client's stream rejects tasks", e);
    }
  }

  /** Encodes the reply, or an error reply if it exceeds the size limit. */
  private Buffer bounded(ClientCall call, ClientReply reply) {
    Buffer encoded = encode(call, reply);
    if (encoded.length() <= answerBytesMax) {
      return encoded;
    }
    boolean changesNothing = changesNothing(call);
    String message =
        format(
            "the answer of %d bytes is larger than messageBytesMax %d",
            encoded.length(), answerBytesMax);
    return encode(
        call,
        new ClientReply(
            changesNothing ? Outcome.REJECTED : Outcome.UNKNOWN,
            changesNothing ? "TOO_LARGE" : "REPLY_FORGOTTEN",
            message,
            reply.leaderId(),
            0,
            0,
            Buffer.buffer()));
  }

  private static Buffer encode(ClientCall call, ClientReply reply) {
    return Buffer.buffer(ClientCodec.encode(call.getCallId(), reply).toByteArray());
  }

  private void answer(ClientCall call, int callBytes, ClientReply reply) {
    if (over) {
      return;
    }
    onMessage.run();
    Buffer encoded = bounded(call, affordable(call, reply));
    unsentBytes += encoded.length();
    // Without a channel, the progress of a reply cannot be seen.
    moved(channel == null ? encoded.length() : 0);
    bytesInFlight += encoded.length();
    try {
      response
          .write(encoded)
          .onComplete(
              written -> {
                callsInFlight--;
                bytesInFlight -= callBytes + (long) encoded.length();
                unsentBytes -= encoded.length();
                readOn();
                account();
                endIfAnswered();
              });
    } catch (IllegalStateException e) {
      // The stream has just failed, which its handlers deal with.
      LOGGER.log(Level.TRACE, "a client's stream ended before its reply was written", e);
    }
    account();
  }

  private boolean isFull() {
    return callsInFlight >= limits.getCallsInFlightMax()
        || bytesInFlight >= limits.getBytesInFlightMax();
  }

  /** Processes the backlog within the limits, and pauses or resumes the request accordingly. */
  private void readOn() {
    while (!over && !isFull() && !backlog.isEmpty()) {
      read(backlog.remove());
    }
    if (isFull() != paused && !over) {
      paused = !paused;
      if (paused) {
        below.pause();
      } else {
        below.resume();
      }
    }
  }

  /** Ends a half-closed or rejected stream once all its calls have been answered. */
  private void endIfAnswered() {
    boolean takesNoMore = halfClosed || error != null;
    if (takesNoMore
        && callsInFlight == 0
        && !polling
        && watches == 0
        && backlog.isEmpty()
        && !over) {
      end();
      try {
        if (error != null) {
          response.status(error.status()).statusMessage(error.message());
        }
        response.end();
      } catch (IllegalStateException e) {
        LOGGER.log(Level.TRACE, "a client's stream was already closed", e);
      }
    }
  }

  private void end() {
    if (!over) {
      over = true;
      backlog.clear();
      hold(service.budget(), 0);
      whenOver.run();
    }
  }
}
