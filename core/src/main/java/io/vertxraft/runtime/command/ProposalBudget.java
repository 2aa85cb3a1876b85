package io.vertxraft.runtime.command;

import io.vertxraft.impl.client.RoomWaiters;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Limits the number and total size of the commands in flight. Thread-safe. */
final class ProposalBudget {
  private final int countMax;
  private final long bytesMax;
  private final AtomicInteger count = new AtomicInteger();
  private final AtomicLong bytes = new AtomicLong();
  private final RoomWaiters waiting = new RoomWaiters();

  ProposalBudget(int countMax, long bytesMax) {
    this.countMax = countMax;
    this.bytesMax = bytesMax;
  }

  /** Reserves capacity for a command; returns false if there is none. */
  boolean tryAcquire(int commandBytes) {
    if (count.incrementAndGet() > countMax) {
      count.decrementAndGet();
      return false;
    }
    if (bytes.addAndGet(commandBytes) > bytesMax) {
      release(1, commandBytes);
      return false;
    }
    return true;
  }

  /** Releases the capacity of completed commands. */
  void release(int commands, long commandBytes) {
    count.addAndGet(-commands);
    bytes.addAndGet(-commandBytes);
  }

  /**
   * Calls back once, on any thread, when capacity may be available. The caller must retry after
   * registering, in case capacity was released just before.
   */
  void whenRoom(Runnable call) {
    waiting.add(call);
  }

  /** Notifies the callers that wait for capacity. */
  void tellWaiting() {
    waiting.tell();
  }

  int count() {
    return count.get();
  }

  long bytes() {
    return bytes.get();
  }
}
