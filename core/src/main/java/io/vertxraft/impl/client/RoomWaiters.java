package io.vertxraft.impl.client;

import java.util.concurrent.ConcurrentLinkedQueue;

/** Callbacks of rejected callers that are waiting for free capacity. Thread-safe. */
public final class RoomWaiters {
  private final ConcurrentLinkedQueue<Runnable> waiting = new ConcurrentLinkedQueue<>();

  /**
   * Runs the callback once, on any thread, when capacity may be available. The caller must retry
   * once after registering, because capacity may have been released just before.
   */
  public void add(Runnable call) {
    waiting.add(call);
  }

  /** Notifies the waiters that capacity has been released. */
  public void tell() {
    // Bounded by the initial size, to skip waiters that register again during the loop.
    for (int i = waiting.size(); i > 0; i--) {
      Runnable call = waiting.poll();
      if (call != null) {
        call.run();
      }
    }
  }
}
