package io.vertxraft.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.vertx.core.MultiMap;
import io.vertxraft.peer.impl.CodecNoiseTest;
import io.vertxraft.peer.impl.GoldenMessages;
import io.vertxraft.peer.impl.Handshake;
import io.vertxraft.peer.impl.ProtocolException;
import io.vertxraft.peer.impl.ReceivingGroup;
import io.vertxraft.protocol.Message;
import java.nio.charset.StandardCharsets;

/** Feeds bytes to the parsers of the socket protocol, without a connection. */
public final class SocketParsers {
  private SocketParsers() {}

  /** Returns a valid greeting. */
  public static byte[] greeting() {
    return ByteBufUtil.getBytes(Greeting.encode(RawSocket.greeting("c", "n2", "n1")));
  }

  /** Returns the frame of a message. */
  public static byte[] frame(Message message) {
    return RawSocket.frame(GoldenMessages.GROUP, message);
  }

  /**
   * Reads the bytes of a connection, in chunks of growing size.
   *
   * @param repeats how often 64 KiB of zeros follow
   * @return whether anything was refused
   */
  public static boolean connection(byte[] bytes, int repeats) {
    ReceivingGroup group = new ReceivingGroup(GoldenMessages.GROUP);
    Connection connection =
        new Connection(new FrameParser(group.reader(GoldenMessages.ALL.get(0))));
    UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(false);
    InboundDecoder decoder =
        new InboundDecoder(allocator, Handshake.peerMessageBytesMax(), connection);
    ByteBuf in = Unpooled.wrappedBuffer(bytes);
    for (int chunk = 1 + bytes.length % 97; in.isReadable(); chunk *= 2) {
      decoder.read(in.readRetainedSlice(Math.min(chunk, in.readableBytes())));
    }
    for (int i = 0; i < repeats; i++) {
      decoder.read(Unpooled.wrappedBuffer(new byte[64 * 1024]));
    }
    decoder.close();
    assertThat(allocator.metric().usedDirectMemory()).as("leaked bytes").isZero();
    group.received.forEach(CodecNoiseTest::assertWithinBounds);
    return connection.refused || group.stats().droppedMalformed() > 0;
  }

  /** Reads the response to an upgrade request in two chunks, and returns whether it is refused. */
  public static boolean upgrade(byte[] bytes) {
    HttpUpgrade upgrade = new HttpUpgrade();
    int half = bytes.length / 2;
    try {
      if (upgrade.answered(Unpooled.wrappedBuffer(bytes, 0, half))
          || upgrade.answered(Unpooled.wrappedBuffer(bytes, half, bytes.length - half))) {
        assertThat(new String(bytes, StandardCharsets.ISO_8859_1))
            .startsWith("HTTP/1.1 101 ")
            .contains("\r\n\r\n");
      }
      return false;
    } catch (ProtocolException e) {
      return true;
    }
  }

  private static final class Connection implements InboundDecoder.Sink {
    private final FrameParser parser;
    private boolean refused;

    Connection(FrameParser parser) {
      this.parser = parser;
    }

    @Override
    public void greeted(MultiMap greeting) {
      assertThat(Handshake.messageBytesMax(greeting)).isPositive();
      Handshake.checkResponse(greeting, "c", "n2");
      Handshake.shown(greeting.get(Handshake.FROM));
    }

    @Override
    public void frame(ByteBuf in, int length) {
      parser.read(in, length);
    }

    @Override
    public void tooLarge() {
      refused = true;
    }

    @Override
    public void broken(String why) {
      refused = true;
    }
  }
}
