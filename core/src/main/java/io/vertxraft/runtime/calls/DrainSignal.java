package io.vertxraft.runtime.calls;

import io.vertx.core.Handler;

/**
 * Calls a write stream's drain handler once for each time that the queue was full. The writer may
 * be on any thread.
 */
public final class DrainSignal {
  private volatile Handler<Void> handler;

  /** Whether the queue has been full since the last call of a handler. */
  private volatile boolean waiting;

  /**
   * Whether a handler was called and the writer has not checked the queue since. The call may have
   * gone to the handler of an earlier wait, just before the writer sets a new one.
   */
  private volatile boolean called;

  private volatile boolean again;

  /** Whether the first handler is called even if the queue was never full. */
  private volatile boolean begins;

  /**
   * Creates a signal for an empty queue.
   *
   * @param begins whether the first handler is called as soon as there is capacity, so that the
   *     writer can start from it
   */
  public DrainSignal(boolean begins) {
    this.begins = begins;
  }

  /** Sets the drain handler. */
  public void handler(Handler<Void> newHandler) {
    handler = newHandler;
    if (called || begins) {
      called = false;
      again = newHandler != null;
      begins &= newHandler == null;
    }
  }

  /** Records that the queue is full and the writer has to wait. */
  public void full() {
    if (!waiting) {
      waiting = true;
    }
    seen();
  }

  /** Records that the writer has checked whether the queue is full. */
  public void seen() {
    if (called) {
      called = false;
    }
  }

  /** Returns whether a call of the handler may be due. */
  public boolean isOwed() {
    return waiting || again;
  }

  /** Calls the handler if due, after a drain or a failure. Must not be called concurrently. */
  public void tell() {
    if (!isOwed() || handler == null) {
      return;
    }
    // This order ensures that a handler set concurrently is called now or next time.
    boolean first = waiting;
    waiting = false;
    again = false;
    called = first;
    Handler<Void> writer = handler;
    if (writer != null) {
      writer.handle(null);
    }
  }
}
