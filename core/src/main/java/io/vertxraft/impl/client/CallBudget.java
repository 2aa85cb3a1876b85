package io.vertxraft.impl.client;

import java.util.concurrent.atomic.AtomicInteger;

/** Limits the calls in flight, and notifies waiters when capacity is released. Thread-safe. */
final class CallBudget {
  private final int callsMax;
  private final AtomicInteger calls = new AtomicInteger();
  private final RoomWaiters waiting = new RoomWaiters();

  CallBudget(int callsMax) {
    this.callsMax = callsMax;
  }

  /** Reserves capacity for one call if it is available. */
  boolean tryAcquire() {
    if (calls.incrementAndGet() > callsMax) {
      calls.decrementAndGet();
      return false;
    }
    return true;
  }

  /** Reserves capacity even beyond the limit, for the retry of a call that was admitted. */
  void acquire() {
    calls.incrementAndGet();
  }

  /** Releases the capacity of one call and notifies the waiters. */
  void release() {
    calls.decrementAndGet();
    waiting.tell();
  }

  /** See {@link BoundedCommands#whenRoom}. */
  void whenRoom(Runnable call) {
    waiting.add(call);
  }

  int calls() {
    return calls.get();
  }
}
