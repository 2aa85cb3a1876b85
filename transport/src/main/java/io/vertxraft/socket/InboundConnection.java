package io.vertxraft.socket;

import static io.vertxraft.impl.text.Text.format;

import io.netty.buffer.ByteBuf;
import io.vertx.core.MultiMap;
import io.vertx.core.net.NetSocket;
import io.vertxraft.peer.impl.EventLoops;
import io.vertxraft.peer.impl.Handshake;
import io.vertxraft.peer.impl.InboundStream;
import io.vertxraft.peer.impl.InboundStreams;
import io.vertxraft.peer.impl.StreamKind;
import io.vertxraft.peer.impl.TransportParts;
import java.util.Arrays;

/** The listener's side of a connection. Confined to the listening port's context. */
final class InboundConnection implements InboundDecoder.Sink {
  private final NetSocket socket;
  private final TransportParts parts;
  private final InboundStreams streams;
  private final InboundDecoder inflow;
  private InboundStream inbound;
  private FrameParser parser;

  InboundConnection(NetSocket socket, TransportParts parts, InboundStreams streams) {
    this.socket = socket;
    this.parts = parts;
    this.streams = streams;
    this.inflow =
        new InboundDecoder(RawSockets.allocator(socket), Handshake.peerMessageBytesMax(), this);
  }

  /**
   * Begins to read.
   *
   * @param whenOver called once, when the connection is closed
   */
  void start(Runnable whenOver) {
    RawSockets.handle(socket, inflow::read);
    socket.exceptionHandler(e -> abort());
    socket.closeHandler(
        v -> {
          over();
          whenOver.run();
        });
  }

  private void over() {
    inflow.close();
    if (inbound != null) {
      inbound.forget();
    }
  }

  @Override
  public void greeted(MultiMap hello) {
    StreamKind kind = kind(hello.get(Greeting.STREAM));
    Handshake.Refusal refusal = streams.check(hello, socket::peerCertificates);
    if (refusal == null && kind == null) {
      refusal =
          new Handshake.Refusal(
              Handshake.Status.UNIMPLEMENTED,
              "unknown stream kind: run the same version on all members");
    }
    if (refusal != null) {
      refuse(refusal, hello);
      return;
    }
    streams.pending().opened(socket.remoteAddress(), socket.localAddress());
    inbound = streams.accept(hello, kind, socket.remoteAddress());
    parser = new FrameParser(inbound.reader());
    MultiMap answer = MultiMap.caseInsensitiveMultiMap();
    inbound.putResponse(answer);
    RawSockets.write(socket, Greeting.encode(answer));
    inbound.open(
        new SocketOutlet(socket, Handshake.messageBytesMax(hello), () -> {}), why -> abort());
  }

  private static StreamKind kind(String name) {
    return Arrays.stream(StreamKind.values())
        .filter(kind -> kind.name().equals(name))
        .findFirst()
        .orElse(null);
  }

  private void refuse(Handshake.Refusal refusal, MultiMap hello) {
    streams.refused(refusal, socket.remoteAddress(), hello);
    inflow.close();
    RawSockets.write(socket, Greeting.encode(Greeting.refusal(refusal)))
        .onComplete(written -> abort());
  }

  @Override
  public void frame(ByteBuf in, int length) {
    if (in.getByte(in.readerIndex()) == FrameType.PING) {
      // Pongs bypass the send queue's limit. A peer that reads is about to get other data.
      if (!socket.writeQueueFull()) {
        SocketOutlet.writeEmpty(socket, FrameType.PONG);
      }
    } else {
      parser.read(in, length);
    }
  }

  @Override
  public void tooLarge() {
    inbound.reader().tooLarge();
  }

  @Override
  public void broken(String why) {
    if (inbound == null) {
      // Send a regular refusal, so that a member with another transport has an error to report.
      refuse(
          new Handshake.Refusal(Handshake.Status.UNAUTHENTICATED, why),
          MultiMap.caseInsensitiveMultiMap());
    } else {
      parts.counters().droppedMalformed.increment();
      parts
          .log()
          .warn(
              "broken from " + socket.remoteAddress().host(),
              () ->
                  format(
                      "'%s' closes the connection from %s: %s",
                      streams.self(), socket.remoteAddress(), why));
      abort();
    }
  }

  /** Closes the connection immediately. */
  void abort() {
    EventLoops.abort(socket);
  }

  void abortIfDenied() {
    if (parts.denyList().denial(socket::peerCertificates) != null) {
      abort();
    }
  }
}
