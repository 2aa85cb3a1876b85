package io.vertxraft.socket;

import static io.vertxraft.peer.impl.TestNode.address;
import static io.vertxraft.tools.harness.Await.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.vertxraft.peer.MessageCodec;
import io.vertxraft.peer.Outgoing;
import io.vertxraft.peer.PeerTransport;
import io.vertxraft.peer.PeerTransportOptions;
import io.vertxraft.peer.impl.HostContract;
import io.vertxraft.peer.impl.StreamKind;
import io.vertxraft.peer.impl.TestHost;
import io.vertxraft.protocol.TimeoutNow;
import io.vertxraft.spi.HostEndpoint;
import io.vertxraft.spi.PeerAddress;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class SocketHostTest extends HostContract {
  private final PeerAddress self = address("n1");

  @Override
  protected PeerTransport transport(Consumer<PeerTransportOptions<?>> settings) {
    return Sockets.transport(vertx, settings);
  }

  @Override
  protected Class<?> logger() {
    return SocketTransport.class;
  }

  private static byte[] frame(byte[] payload) {
    ByteBuf out = Unpooled.buffer();
    FrameWriter.write(out, Outgoing.ofHost(payload));
    return ByteBufUtil.getBytes(out);
  }

  private RawSocket plainNode() {
    return RawSocket.open(
        vertx, self.port(), StreamKind.CONTROL, RawSocket.greeting("c", "n2", "n1"));
  }

  @Test
  void invalidGroupIdsAndOversizedPayloadsDoNotReachTheHost() {
    TestHost host = new TestHost(vertx, transport(), "n1", self);
    RawSocket peer = plainNode();

    peer.write("not an id", new TimeoutNow(1));
    peer.writeBytes(frame(new byte[HostEndpoint.PAYLOAD_BYTES_MAX + 1]));
    peer.writeBytes(frame("last".getBytes(UTF_8)));

    until(() -> !host.received.isEmpty());
    assertThat(host.received).containsExactly("n2: last");
    assertThat(host.unknown).isEmpty();
    assertThat(host.transport.stats().droppedMalformed()).isEqualTo(2);
  }

  @Test
  void hostMessagesKeepTheirEncoding() throws IOException {
    byte[] ping = "ping".getBytes(UTF_8);
    HexFormat hex = HexFormat.of();
    try (InputStream golden = getClass().getResourceAsStream("/golden/host-1.txt")) {
      assertThat(new String(golden.readAllBytes(), UTF_8).lines())
          .containsExactly(
              "grpc " + hex.formatHex(MessageCodec.encode(Outgoing.ofHost(ping)).toByteArray()),
              "socket " + hex.formatHex(frame(ping)));
    }
  }
}
