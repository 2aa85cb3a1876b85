package io.vertxraft.socket;

import static io.vertxraft.impl.text.Text.format;

import io.netty.buffer.ByteBuf;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertxraft.peer.PeerTransportOptions;
import io.vertxraft.peer.impl.CallLife;
import io.vertxraft.peer.impl.Dialer;
import io.vertxraft.peer.impl.EventLoops;
import io.vertxraft.peer.impl.FrameReader;
import io.vertxraft.peer.impl.Handshake;
import io.vertxraft.peer.impl.NameLookup;
import io.vertxraft.peer.impl.PeerCertificate;
import io.vertxraft.peer.impl.ProtocolException;
import io.vertxraft.peer.impl.StreamKind;
import io.vertxraft.peer.impl.TransportParts;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;

/**
 * One outgoing connection to a peer. Connects, performs the handshake, verifies the peer's identity
 * and then monitors it with pings. Ends exactly once and is not reused. Confined to the context on
 * which it is started.
 */
final class SocketCall implements InboundDecoder.Sink, CallLife.Call {
  private final Vertx vertx;
  private final TransportParts parts;
  private final PeerTransportOptions<?> options;
  private final GroupIdentity self;
  private final PeerAddress peer;
  private final StreamKind kind;
  private final FrameReader reader;
  private final FrameParser parser;
  private final Dialer.Listener listener;
  private final CallLife life;

  /** The pending HTTP upgrade; null if none is needed or it has succeeded. */
  private HttpUpgrade upgrade;

  /** Whether the peer has declined the upgrade, by its response or by closing the connection. */
  private boolean declined;

  private NetSocket socket;
  private InboundDecoder inflow;

  SocketCall(
      Vertx vertx,
      TransportParts parts,
      HttpUpgrade upgrade,
      GroupIdentity self,
      PeerAddress peer,
      StreamKind kind,
      FrameReader reader,
      Dialer.Listener listener) {
    this.vertx = vertx;
    this.parts = parts;
    this.upgrade = upgrade;
    this.options = parts.options();
    this.self = self;
    this.peer = peer;
    this.kind = kind;
    this.reader = reader;
    this.parser = new FrameParser(reader);
    this.listener = listener;
    this.life = new CallLife(vertx, options, this);
  }

  void start(NetClient client) {
    life.begin();
    try {
      NameLookup.find(vertx, peer.host(), peer.port())
          .compose(client::connect)
          .onComplete(this::connected, e -> life.end(e));
    } catch (IllegalStateException e) {
      // Vert.x is being closed, and has closed the client first.
      life.end(e);
    }
  }

  private void connected(NetSocket opened) {
    if (life.hasEnded()) {
      opened.close();
      return;
    }
    socket = opened;
    inflow =
        new InboundDecoder(RawSockets.allocator(socket), Handshake.peerMessageBytesMax(), this);
    RawSockets.handle(
        socket,
        arrived -> {
          // Any data counts, because a ping response may be queued behind a large message.
          life.heard();
          read((ByteBuf) arrived);
        });
    socket.closeHandler(
        v -> {
          declined = upgrade != null;
          life.closed();
        });
    socket.exceptionHandler(
        e -> {
          declined = upgrade != null;
          life.end(e);
        });
    if (upgrade == null) {
      greet();
    } else {
      RawSockets.write(socket, HttpUpgrade.request(peer));
    }
  }

  private void read(ByteBuf arrived) {
    if (upgrade == null) {
      inflow.read(arrived);
      return;
    }
    try {
      if (upgrade.answered(arrived)) {
        upgrade = null;
        greet();
      }
    } catch (ProtocolException e) {
      declined = true;
      life.end(e.getMessage());
    } finally {
      arrived.release();
    }
  }

  private void greet() {
    MultiMap greeting = MultiMap.caseInsensitiveMultiMap();
    Handshake.putRequest(greeting, self, parts.groups(), peer.nodeId());
    RawSockets.write(socket, Greeting.encode(greeting.set(Greeting.STREAM, kind.name())));
  }

  @Override
  public void greeted(MultiMap answer) {
    String status = answer.get(Greeting.STATUS);
    if (status != null) {
      // A peer that is not ready yet answers UNAVAILABLE, which counts as a transient failure.
      Dialer.Ending ending =
          status.equals("UNAVAILABLE") ? Dialer.Ending.BROKEN : Dialer.Ending.REFUSED;
      life.end(format("it refused: %s, %s", status, answer.get(Greeting.MESSAGE)), ending);
      return;
    }
    String mismatch = Handshake.checkResponse(answer, self, parts.groups(), peer.nodeId());
    if (mismatch == null && options.isTls()) {
      mismatch =
          PeerCertificate.mismatch(socket::peerCertificates, self.clusterId(), peer.nodeId());
    }
    if (mismatch == null) {
      mismatch = parts.denyList().denial(socket::peerCertificates);
    }
    if (mismatch != null) {
      life.end(mismatch, Dialer.Ending.REFUSED);
      return;
    }
    reader.answered(answer);
    int messageBytesMax = Handshake.messageBytesMax(answer);
    life.established(() -> listener.opened(new SocketOutlet(socket, messageBytesMax, life::heard)));
  }

  @Override
  public void frame(ByteBuf in, int length) {
    if (in.getByte(in.readerIndex()) != FrameType.PONG) {
      parser.read(in, length);
    }
  }

  @Override
  public void tooLarge() {
    reader.tooLarge();
  }

  @Override
  public void broken(String why) {
    life.end(why, Dialer.Ending.REFUSED);
  }

  @Override
  public void ping() {
    String denial = parts.denyList().denial(socket::peerCertificates);
    if (denial == null) {
      SocketOutlet.writeEmpty(socket, FrameType.PING);
    } else {
      life.end(denial, Dialer.Ending.REFUSED);
    }
  }

  /** Ends the call without notifying the listener. */
  void close() {
    life.close();
  }

  @Override
  public void ended(String reason, Dialer.Ending ending) {
    boolean asked = upgrade != null && socket != null && ending == Dialer.Ending.BROKEN;
    Dialer.Ending answer = declined ? Dialer.Ending.OTHER_PROTOCOL : Dialer.Ending.SILENT;
    listener.ended(reason, asked ? answer : ending);
  }

  @Override
  public void release() {
    if (socket != null) {
      inflow.close();
      EventLoops.abort(socket);
    }
  }
}
