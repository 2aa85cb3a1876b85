package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Context;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.logging.RateLimitedLog;
import io.vertxraft.peer.Outgoing;
import io.vertxraft.peer.PeerTransportOptions;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.Origin;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The send queue of one direction of a stream. Groups offer messages from their own contexts. The
 * connection's context drains the queue in as few batches as possible, as fast as the stream and
 * the {@link Bandwidth} allow.
 *
 * <p>Without a stream, messages are dropped unless the queue has been set to {@link #hold} them.
 * The messages of the host have a capacity of their own, so that they and the groups' messages do
 * not displace each other.
 */
final class SendQueue {
  private static final Logger LOGGER = Logs.of(SendQueue.class);

  /** The capacity for messages of the host; an empty queue also admits a larger one. */
  static final long HOST_BYTES_MAX = 16L * 1024 * 1024;

  /** Each group after the first adds to the capacity, because all may campaign at once. */
  private static final int MESSAGES_PER_GROUP = 4;

  private static final long BYTES_PER_GROUP = 1024;

  private final Context context;
  private final GroupRegistry groups;
  private final Limits limits;
  private final TransportCounters counters;
  private final RateLimitedLog log;
  private final String name;
  private final Queue<Outgoing> items = new ConcurrentLinkedQueue<>();
  private final AtomicLong waitingBytes = new AtomicLong();
  private final AtomicInteger waitingMessages = new AtomicInteger();
  private final AtomicLong waitingHostBytes = new AtomicLong();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final Bandwidth.Lane lane;
  private final List<Outgoing> batch = new ArrayList<>();
  private volatile Outlet stream;
  private volatile Runnable wanted;

  /** Messages up to this size are never split. */
  private volatile long wholeBytesMax;

  private boolean draining;

  private long batchesWritten;

  /**
   * The limits of the queue.
   *
   * @param bytesMax the capacity in bytes; an empty queue also admits a larger message
   * @param messageBytesMax the size at which a batch of entries is split
   */
  record Limits(long bytesMax, int messagesMax, int messageBytesMax) {
    static Limits of(PeerTransportOptions<?> options, StreamKind kind) {
      return new Limits(
          switch (kind) {
            case BULK -> options.getBulkQueueBytesMax();
            case CONTROL -> options.getControlQueueBytesMax();
            case SNAPSHOT -> options.getSnapshotQueueBytesMax();
          },
          options.getQueueMessagesMax(),
          options.getMessageBytesMax());
    }
  }

  SendQueue(
      Context context, Limits limits, Bandwidth bandwidth, TransportParts parts, String name) {
    this.context = context;
    this.groups = parts.groups();
    this.limits = limits;
    this.counters = parts.counters();
    this.log = parts.log();
    this.name = name;
    this.wholeBytesMax = limits.messageBytesMax;
    this.lane = bandwidth.lane(this::drain);
  }

  /** Queues a message, or drops it. Any thread; never blocks or throws. */
  void offer(String groupId, Origin origin, Message message) {
    // Drop the message while a permanent stream is down. By the time it reconnects, votes and
    // heartbeats are stale, the leader has reset its replication window and probes again, and
    // forwarded commands and status requests have their own timeouts.
    if (stream == null && wanted == null) {
      counters.droppedDisconnected.increment();
      return;
    }
    long bytes = MessageSizes.bytesMax(message);
    if (bytes > wholeBytesMax
        && message instanceof AppendEntries append
        && append.entries().size() > 1) {
      for (AppendEntries part : AppendSplitter.cut(append, wholeBytesMax)) {
        add(groupId, origin, part, MessageSizes.bytesMax(part));
      }
    } else {
      add(groupId, origin, message, bytes);
    }
  }

  /**
   * Queues a message of the host, or drops it if the queue is full. Any thread.
   *
   * @return false if there is no stream
   */
  boolean offerHost(byte[] payload) {
    if (stream == null) {
      return false;
    }
    Outgoing item = Outgoing.ofHost(payload);
    long waiting = waitingHostBytes.addAndGet(item.bytesMax());
    enqueue(
        item, waiting <= Math.max(HOST_BYTES_MAX, limits.bytesMax) || waiting == item.bytesMax());
    return true;
  }

  private void add(String groupId, Origin origin, Message message, long bytes) {
    // Status traffic may use only half of the queue, because the protocol needs the rest.
    int share = StreamKind.isDispensable(message) ? 2 : 1;
    long further = Math.max(0, groups.size() - 1);
    boolean messagesFit =
        waitingMessages.incrementAndGet()
            <= Math.max(1, (limits.messagesMax + further * MESSAGES_PER_GROUP) / share);
    long waiting = waitingBytes.addAndGet(bytes);
    // An entry that is larger than the queue must still be able to reach the peer.
    boolean bytesFit =
        waiting - further * BYTES_PER_GROUP / share <= limits.bytesMax / share
            || (share == 1 && waiting == bytes);
    enqueue(new Outgoing(groupId, origin, message, bytes), messagesFit && bytesFit);
  }

  private void enqueue(Outgoing item, boolean fits) {
    if (!fits) {
      release(item);
      counters.droppedQueueFull.increment();
      return;
    }
    items.add(item);
    if (item.message() != null && groups.sharesHandoffs(StreamKind.of(item.message()))) {
      Handoffs.schedule(this);
    } else {
      schedule();
    }
  }

  /** Has the connection's context drain the queue. Any thread. */
  void schedule() {
    if (scheduled.compareAndSet(false, true)) {
      try {
        context.runOnContext(v -> drain());
      } catch (RejectedExecutionException e) {
        // The event loop has shut down, which the sender need not know.
        LOGGER.log(Level.DEBUG, () -> name + ": its event loop rejects tasks", e);
        scheduled.set(false);
        clear();
      }
    }
  }

  /**
   * Starts writing to {@code opened}, beginning with the held messages. Drops messages that were
   * queued by a race while nothing was held. Call on the connection's context.
   */
  void attach(Outlet opened) {
    if (wanted == null) {
      clear();
    }
    wholeBytesMax = Math.min(limits.messageBytesMax, opened.messageBytesMax());
    stream = opened;
    wanted = null;
    opened.whenDrained(this::drain);
    if (!items.isEmpty()) {
      // In a later task, because a write may end the stream that the caller is still opening.
      schedule();
    }
  }

  /** Detaches the stream and drops the queued messages. Call on the connection's context. */
  void detach() {
    wanted = null;
    stream = null;
    lane.leave();
    clear();
  }

  /**
   * Detaches the stream, and holds queued and new messages for the next one, within the limits.
   *
   * @param wantStream called on the connection's context, at least once, when a message is waiting
   */
  void hold(Runnable wantStream) {
    wanted = wantStream;
    stream = null;
    lane.leave();
  }

  /**
   * Detaches the stream, drops the queued messages and holds new ones. A message that is offered
   * after the drop counter has increased is guaranteed to be held.
   *
   * @param wantStream as for {@link #hold}
   */
  void clearAndHold(Runnable wantStream) {
    hold(wantStream);
    clear();
  }

  /** Returns whether no message is queued. */
  boolean isEmpty() {
    return items.isEmpty();
  }

  /** Returns the number of batches written so far. Call on the connection's context. */
  long batchesWritten() {
    return batchesWritten;
  }

  private void clear() {
    long dropped = 0;
    Outgoing item;
    while ((item = items.poll()) != null) {
      release(item);
      dropped++;
    }
    // Count last, so that a message offered after this is visible is not dropped too.
    counters.droppedDisconnected.add(dropped);
  }

  private void drain() {
    scheduled.set(false);
    Outlet to = stream;
    if (to == null) {
      Runnable want = wanted;
      if (want == null) {
        clear();
      } else if (!items.isEmpty()) {
        want.run();
      }
      return;
    }
    if (!draining) {
      // Prevent reentry: a write that completes synchronously calls back while the batch is in use.
      draining = true;
      try {
        write(to);
      } finally {
        draining = false;
      }
    }
  }

  private void write(Outlet to) {
    Outgoing head;
    while ((head = items.peek()) != null && !to.isFull() && lane.admits(head.bytesMax())) {
      gather(lane.isLimited() ? 0 : to.batchBytes());
      if (batch.isEmpty()) {
        // Nothing to send was left, for example because the event loop is shutting down.
        return;
      }
      batchesWritten++;
      if (head.bytesMax() > to.messageBytesMax()) {
        warnTooLarge(head, to);
        counters.droppedTooLarge.increment();
        batch.clear();
        continue;
      }
      try {
        to.write(batch);
      } catch (IllegalStateException e) {
        // The stream has just failed. Its owner is notified and detaches it.
        return;
      } finally {
        batch.clear();
      }
    }
  }

  private void warnTooLarge(Outgoing large, Outlet to) {
    log.warn(
        "size " + name,
        () ->
            format(
                "%s of %d bytes is dropped, because it exceeds the limit of %s, %d: give that member"
                    + " a heap of at least three times that size",
                large.message() == null
                    ? "a host message"
                    : large.message().getClass().getSimpleName(),
                large.bytesMax(),
                name,
                to.messageBytesMax()));
  }

  /** Takes as many messages as fit, or one that is larger. */
  private void gather(long batchBytes) {
    long bytes = 0;
    Outgoing item;
    while ((item = items.peek()) != null && (bytes == 0 || bytes + item.bytesMax() <= batchBytes)) {
      item = items.poll();
      if (item == null) {
        break;
      }
      release(item);
      bytes += item.bytesMax();
      batch.add(item);
      counters.countSent(item.message());
    }
  }

  private void release(Outgoing item) {
    if (item.hostPayload() != null) {
      waitingHostBytes.addAndGet(-item.bytesMax());
    } else {
      waitingBytes.addAndGet(-item.bytesMax());
      waitingMessages.decrementAndGet();
    }
  }
}
