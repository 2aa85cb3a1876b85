package io.vertxraft.peer.impl;

import io.vertxraft.peer.Outgoing;
import java.util.List;

/** The writable direction of an open stream. Confined to the stream's context. */
public interface Outlet {
  /** Returns the target size of one write. A single message may be larger. */
  int batchBytes();

  /** Returns the largest message that the peer is known to accept; unlimited by default. */
  default int messageBytesMax() {
    return Integer.MAX_VALUE;
  }

  /** Returns whether the caller should stop writing until the outlet has drained. */
  boolean isFull();

  /** Sets the task that runs whenever a full outlet has drained. */
  void whenDrained(Runnable task);

  /**
   * Writes messages in order.
   *
   * @param batch not empty, and not retained after the call
   * @throws IllegalStateException if the stream has just failed, which its owner is notified of
   *     separately
   */
  void write(List<Outgoing> batch);
}
