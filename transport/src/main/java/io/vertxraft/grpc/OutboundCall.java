package io.vertxraft.grpc;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.streams.WriteStream;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import io.vertx.grpc.common.GrpcMessage;
import io.vertx.grpc.common.InvalidMessageException;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.WireFormat;
import io.vertxraft.peer.impl.CallLife;
import io.vertxraft.peer.impl.DenyList;
import io.vertxraft.peer.impl.Dialer.Ending;
import io.vertxraft.peer.impl.EventLoops;
import io.vertxraft.peer.impl.NameLookup;
import io.vertxraft.peer.impl.Reasons;
import io.vertxraft.spi.PeerAddress;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;

/**
 * One outgoing connection with one gRPC stream. Connects, performs the handshake, verifies the
 * peer's identity and then monitors it with pings. Ends exactly once and is not reused. Confined to
 * the context on which it is started.
 */
final class OutboundCall implements CallLife.Call {
  /**
   * The prefixes of Netty's errors for a peer that does not speak HTTP/2, in plain text and TLS.
   */
  private static final List<String> NOT_HTTP =
      List.of("First received frame was not SETTINGS", "invalid version format");

  /** Sends the metadata. Null up to Vert.x 5.0, which sends it only with the first message. */
  private static final Method WRITE_HEAD =
      Stream.of(GrpcClientRequest.class.getMethods())
          .filter(method -> method.getName().equals("writeHead"))
          .findFirst()
          .orElse(null);

  /** The Vert.x error for a connection that the peer has closed. */
  private static final String CLOSED = "Connection was closed";

  private static final Buffer PING = Buffer.buffer(new byte[8]);

  private final Vertx vertx;
  private final CallClient client;
  private final DenyList denyList;
  private final PeerAddress peer;
  private final Dialogue dialogue;
  private final Listener listener;
  private final CallLife life;
  private GrpcClientRequest<Buffer, Buffer> request;
  private boolean connecting;

  /** The handshake and message handling of one kind of stream. */
  interface Dialogue {
    /** Returns the gRPC method to call. */
    ServiceMethod<Buffer, Buffer> method();

    /** Adds the caller's handshake headers. */
    void introduce(MultiMap headers);

    /**
     * Checks that the responder is the expected node.
     *
     * @return null if it is, else the problem
     */
    String mismatch(MultiMap headers, HttpConnection connection);

    /** Returns how to classify a peer that does not implement the method. */
    Ending whenUnknown();

    /** Handles a received message. */
    void read(GrpcMessage message);

    /** Handles a message that was skipped because it exceeded the size limit. */
    void tooLarge();
  }

  /** Receives the events of the call, on its context. */
  interface Listener {
    /**
     * The peer has been verified, and the stream is writable.
     *
     * @param said the peer's handshake headers
     */
    void opened(WriteStream<Buffer> stream, MultiMap said);

    /** The call has ended. */
    void ended(String reason, Ending ending);
  }

  OutboundCall(
      Vertx vertx,
      CallClient client,
      GrpcTransportOptions options,
      DenyList denyList,
      PeerAddress peer,
      Dialogue dialogue,
      Listener listener) {
    this.vertx = vertx;
    this.client = client;
    this.denyList = denyList;
    this.peer = peer;
    this.dialogue = dialogue;
    this.listener = listener;
    this.life = new CallLife(vertx, options, this);
  }

  void start() {
    life.begin();
    NameLookup.find(vertx, peer.host(), peer.port()).onComplete(this::connect, life::end);
  }

  private void connect(SocketAddress address) {
    if (life.hasEnded()) {
      return;
    }
    connecting = true;
    try {
      client
          .request(address, dialogue.method())
          .onComplete(
              this::connected,
              e -> {
                connecting = false;
                failed(e);
              });
    } catch (IllegalStateException e) {
      connecting = false;
      // Vert.x is being closed, and has closed the client first.
      life.end(Reasons.of(e));
    }
  }

  private void failed(Throwable e) {
    if (e instanceof InvalidMessageException) {
      // Vert.x 5.2 also reports an invalid message here, although the stream continues.
      return;
    }
    String reason = Reasons.of(e);
    if (reason.startsWith(CLOSED)) {
      life.closed();
    } else if (NOT_HTTP.stream().anyMatch(reason::startsWith)) {
      life.end(
          "it does not speak HTTP/2 and may use the socket transport: all members need"
              + " the same transport, and clients need gRPC",
          Ending.REFUSED);
    } else {
      life.end(e);
    }
  }

  private void connected(GrpcClientRequest<Buffer, Buffer> opened) {
    connecting = false;
    HttpConnection connection = opened.connection();
    if (life.hasEnded()) {
      connection.close();
      return;
    }
    request = opened;
    // Otherwise Vert.x logs the errors that a stopping peer causes.
    connection.exceptionHandler(this::failed);
    connection.closeHandler(v -> life.closed());
    opened.exceptionHandler(this::failed);
    dialogue.introduce(opened.headers());
    opened.response().onComplete(this::answered, this::failed);
    if (WRITE_HEAD != null) {
      // If the connection ends between the head and an immediately written message, Vert.x throws a
      // NullPointerException that cannot be caught.
      opened.format(WireFormat.PROTOBUF);
      writeHead(opened);
    } else {
      opened.write(Buffer.buffer());
    }
  }

  private static void writeHead(GrpcClientRequest<Buffer, Buffer> opened) {
    try {
      WRITE_HEAD.invoke(opened);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the metadata of a call cannot be sent", e);
    }
  }

  private void answered(GrpcClientResponse<Buffer, Buffer> response) {
    if (life.hasEnded()) {
      return;
    }
    if (response.status() != null) {
      // A peer that is not ready yet answers UNAVAILABLE, which counts as a transient failure.
      Ending ending =
          switch (response.status()) {
            case UNAVAILABLE -> Ending.BROKEN;
            case UNIMPLEMENTED -> dialogue.whenUnknown();
            default -> Ending.REFUSED;
          };
      life.end(
          format("it refused: %s, %s", response.status().name(), response.statusMessage()), ending);
      return;
    }
    String denial = denial();
    String mismatch =
        denial != null ? denial : dialogue.mismatch(response.headers(), request.connection());
    if (mismatch != null) {
      life.end(mismatch, Ending.REFUSED);
      return;
    }
    response.invalidMessageHandler(e -> dialogue.tooLarge());
    response.messageHandler(
        frame -> {
          life.heard();
          dialogue.read(frame);
        });
    response.exceptionHandler(this::failed);
    response.errorHandler(e -> life.end("the stream was reset: " + e));
    response.endHandler(v -> life.end("it ended the stream: " + response.status().name()));
    life.established(() -> listener.opened(request, response.headers()));
  }

  @Override
  public void ping() {
    String denial = denial();
    if (denial == null) {
      request.connection().ping(PING).onSuccess(pong -> life.heard());
    } else {
      life.end(denial, Ending.REFUSED);
    }
  }

  private String denial() {
    return denyList.denial(request.connection()::peerCertificates);
  }

  /** See {@link Flushes}. Call it once the stream is open. */
  void flushOncePerTurn() {
    Flushes.oncePerTurn(EventLoops.channelOf(request.connection()));
  }

  /** Ends the call without notifying the listener. */
  void close() {
    life.close();
  }

  @Override
  public void ended(String reason, Ending ending) {
    listener.ended(reason, ending);
  }

  @Override
  public void release() {
    if (request != null) {
      request.connection().close();
    } else if (connecting) {
      // A connection that was accepted but never answered would occupy the pool's only slot
      // indefinitely, and every retry would queue behind it.
      client.close();
    }
  }
}
