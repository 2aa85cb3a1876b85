package io.vertxraft.peer.impl;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertxraft.impl.logging.RateLimitedLog;
import io.vertxraft.peer.Outgoing;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.StatusReply;
import io.vertxraft.protocol.StatusRequest;
import io.vertxraft.tools.harness.Await;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("whoever looks on is no burden to the protocol")
class SendQueueTest {
  private final Vertx vertx = Vertx.vertx();
  private final TransportCounters counters = new TransportCounters();

  @AfterEach
  void close() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  /** A queue that holds what it is given, because its stream is yet to come. */
  private SendQueue queue(long bytesMax, int messagesMax) {
    return queue(bytesMax, messagesMax, vertx.getOrCreateContext());
  }

  private SendQueue queue(long bytesMax, int messagesMax, Context context) {
    SendQueue queue =
        new SendQueue(
            context,
            new SendQueue.Limits(bytesMax, messagesMax, 10_000),
            Bandwidth.unlimited(),
            new TransportParts(
                new PlainOptions(),
                new GroupRegistry(),
                counters,
                new RateLimitedLog(System.getLogger("test"))),
            "n2");
    queue.hold(() -> {});
    return queue;
  }

  private long dropped(SendQueue queue, Message message) {
    long before = counters.snapshot().droppedQueueFull();
    queue.offer("g", Origin.NONE, message);
    return counters.snapshot().droppedQueueFull() - before;
  }

  @Test
  void reportsTakeHalfTheMessagesAndHeartbeatsTheRest() {
    SendQueue queue = queue(1_000_000, 4);
    assertThat(dropped(queue, new StatusRequest(1))).isZero();
    assertThat(dropped(queue, new StatusRequest(2))).isZero();
    assertThat(dropped(queue, new StatusRequest(3))).isEqualTo(1);
    assertThat(dropped(queue, new Heartbeat(1, 0, 0, 0, 0))).isZero();
    assertThat(dropped(queue, new Heartbeat(1, 0, 0, 0, 0))).isZero();
    assertThat(dropped(queue, new Heartbeat(1, 0, 0, 0, 0))).isEqualTo(1);
  }

  @Test
  void theSameGoesForBytes() {
    SendQueue queue = queue(6_000, 1_000);
    assertThat(dropped(queue, new StatusReply(1, new byte[2_500]))).isZero();
    assertThat(dropped(queue, new StatusReply(2, new byte[2_500]))).isEqualTo(1);
    assertThat(dropped(queue, new Heartbeat(1, 0, 0, 0, 0))).isZero();
  }

  @Test
  void anEntryAboveThePeersLimitIsDropped() {
    List<Message> written = new CopyOnWriteArrayList<>();
    Context context = vertx.getOrCreateContext();
    SendQueue queue = queue(1_000_000, 1_000, context);
    context.runOnContext(v -> queue.attach(narrow(written)));
    EntryCodec codec = new EntryCodec("g");
    AppendEntries large =
        new AppendEntries(
            1, 7, 1, 0, List.of(codec.encode(8, 1, EntryType.COMMAND, new byte[9_000])));
    Heartbeat last = new Heartbeat(1, 0, 0, 0, 0);
    context.runOnContext(
        v -> {
          queue.offer("g", Origin.NONE, large);
          queue.offer("g", Origin.NONE, last);
        });
    Await.until(() -> written.contains(last));
    assertThat(written).containsExactly(last);
    assertThat(counters.snapshot().droppedTooLarge()).isEqualTo(1);
  }

  /** A stream to a member that is known to accept little. */
  private static Outlet narrow(List<Message> written) {
    return new Outlet() {
      @Override
      public int batchBytes() {
        return 1;
      }

      @Override
      public int messageBytesMax() {
        return 5_000;
      }

      @Override
      public boolean isFull() {
        return false;
      }

      @Override
      public void whenDrained(Runnable task) {}

      @Override
      public void write(List<Outgoing> batch) {
        batch.forEach(item -> written.add(item.message()));
      }
    };
  }
}
