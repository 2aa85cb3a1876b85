package io.vertxraft.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertxraft.peer.Outgoing;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.ForwardRequest;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.Origin;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** What a connection has not written when it ends is given back, and counts while it waits. */
class SocketOutletTest {
  private static final int KIB = 1024;

  private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(true);
  private final Queue<Write> writes = new ArrayDeque<>();
  private int pieces;
  private int drained;
  private final SocketOutlet outlet = new SocketOutlet(socket(), KIB * KIB, () -> pieces++);

  private record Write(ByteBuf buffer, Promise<Void> promise) {}

  /** A socket that keeps what it is to write until the test says what becomes of it. */
  private NetSocketInternal socket() {
    ChannelHandlerContext channel = fake(ChannelHandlerContext.class, arguments -> allocator);
    return fake(
        NetSocketInternal.class,
        arguments -> {
          if (arguments == null) {
            return channel;
          }
          if (!(arguments[0] instanceof ByteBuf buffer)) {
            return null;
          }
          Write write = new Write(buffer, Promise.promise());
          writes.add(write);
          return write.promise.future();
        });
  }

  private interface Answer {
    Object to(Object[] arguments);
  }

  private static <T> T fake(Class<T> type, Answer answer) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (self, method, arguments) -> answer.to(arguments)));
  }

  private void send(int bytes) {
    ForwardRequest message = new ForwardRequest(1, 1, new byte[bytes]);
    outlet.write(List.of(new Outgoing("g", message, bytes + 200)));
  }

  @Test
  void queuedMessagesAreReturnedWhenTheConnectionEnds() {
    for (int i = 0; i < 3; i++) {
      send(60 * KIB);
    }
    Write written = writes.remove();
    written.buffer.release();
    written.promise.complete();
    Write failed = writes.remove();
    failed.buffer.release();
    failed.promise.fail("the network gives back what it has taken");
    assertThat(allocator.metric().usedDirectMemory()).as("one waits").isPositive();
    writes.remove().promise.fail("Vert.x does not give back what waits in its own queue");
    assertThat(allocator.metric().usedDirectMemory()).isZero();
  }

  @Test
  void theQueueIsFullByBytesNotByMessages() {
    outlet.whenDrained(() -> drained++);
    for (int i = 0; i < 5; i++) {
      assertThat(outlet.isFull()).isFalse();
      send(60 * KIB);
    }
    assertThat(outlet.isFull()).isTrue();
    while (outlet.isFull()) {
      assertThat(drained).isZero();
      Write write = writes.remove();
      write.buffer.release();
      write.promise.complete();
    }
    assertThat(drained).isOne();
    assertThat(writes).as("half of it is still being written").hasSize(2);
  }

  @Test
  void aLargeMessageIsWrittenInChunksAndEachSentOneShowsThatThePeerIsAlive() {
    send(10 * KIB * KIB);
    assertThat(writes).hasSizeGreaterThan(100);
    assertThat(allocator.metric().usedDirectMemory()).isZero();
    int frameBytes = writes.stream().mapToInt(write -> write.buffer.readableBytes()).sum();
    assertThat(writes.peek().buffer.getInt(0)).isEqualTo(frameBytes - Integer.BYTES);
    int all = writes.size();
    writes.forEach(write -> write.promise.complete());
    assertThat(pieces).isEqualTo(all);
    assertThat(outlet.isFull()).isFalse();
  }

  @Test
  void largeEntriesAreSentFromTheirOwnArraysInTheSameFrames() {
    EntryCodec codec = new EntryCodec("g");
    SplittableRandom random = new SplittableRandom(1);
    List<LogEntry> entries = new ArrayList<>();
    for (int bytes : List.of(600 * KIB, 10, 70 * KIB, 70 * KIB)) {
      byte[] payload = new byte[bytes];
      random.nextBytes(payload);
      entries.add(codec.encode(entries.size() + 1, 1, EntryType.COMMAND, payload));
    }
    AppendEntries append = new AppendEntries(1, 0, 0, 0, entries);
    List<Outgoing> batch =
        List.of(
            new Outgoing("g", new Origin(3, 4), append, 741 * KIB),
            new Outgoing("g", append, 741 * KIB));
    outlet.write(batch);
    // Only a buffer that refers to the array sees this change.
    entries.get(0).encoded()[100 * KIB]++;

    ByteBuf expected = Unpooled.buffer();
    batch.forEach(item -> FrameWriter.write(expected, item));
    ByteBuf sent = Unpooled.buffer();
    for (Write write : writes) {
      sent.writeBytes(write.buffer);
      write.buffer.release();
    }
    assertThat(ByteBufUtil.getBytes(sent)).isEqualTo(ByteBufUtil.getBytes(expected));
  }

  @Test
  void pingsAreGivenBackToo() {
    SocketOutlet.writeEmpty(socket(), FrameType.PING);
    Future<Void> written = writes.peek().promise.future();
    writes.remove().promise.fail("closed");
    assertThat(written.failed()).isTrue();
    assertThat(allocator.metric().usedDirectMemory()).isZero();
  }
}
