package io.vertxraft.peer.impl;

import io.vertxraft.peer.TransportStats;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.SnapshotReply;
import java.util.concurrent.atomic.LongAdder;

/** The counters of a transport. Thread-safe. */
public final class TransportCounters {
  private final LongAdder sent = new LongAdder();
  private final LongAdder received = new LongAdder();
  public final LongAdder droppedDisconnected = new LongAdder();
  final LongAdder droppedQueueFull = new LongAdder();

  /** Messages that exceeded the size limit. */
  public final LongAdder droppedTooLarge = new LongAdder();

  /** Malformed messages. */
  public final LongAdder droppedMalformed = new LongAdder();

  public final LongAdder droppedForeign = new LongAdder();
  final LongAdder refusedStreams = new LongAdder();

  /** Client calls that were delivered to a group. */
  public final LongAdder clientCalls = new LongAdder();

  private final LongAdder snapshotBytesSent = new LongAdder();
  private final LongAdder snapshotBytesReceived = new LongAdder();
  final LongAdder snapshotRepliesDelayed = new LongAdder();

  /** Counts a message of a group, or of the host if it is null. */
  void countSent(Message message) {
    sent.increment();
    if (message instanceof SnapshotReply reply) {
      snapshotBytesSent.add(reply.data().length);
    }
  }

  /** Counts a message of a group, or of the host if it is null. */
  void countReceived(Message message) {
    received.increment();
    if (message instanceof SnapshotReply reply) {
      snapshotBytesReceived.add(reply.data().length);
    }
  }

  public TransportStats snapshot() {
    return new TransportStats(
        sent.sum(),
        received.sum(),
        droppedDisconnected.sum(),
        droppedQueueFull.sum(),
        droppedTooLarge.sum(),
        droppedMalformed.sum(),
        droppedForeign.sum(),
        refusedStreams.sum(),
        clientCalls.sum(),
        snapshotBytesSent.sum(),
        snapshotBytesReceived.sum(),
        snapshotRepliesDelayed.sum());
  }
}
