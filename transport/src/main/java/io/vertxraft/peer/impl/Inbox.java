package io.vertxraft.peer.impl;

import io.vertxraft.impl.logging.Logs;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Delivers received messages to a serial context. Messages that arrive while the context is busy
 * are delivered in one task. Thread-safe.
 */
final class Inbox {
  private static final Logger LOGGER = Logs.of(Inbox.class);

  /** The number of messages after which the context's other tasks can run. */
  private static final int MESSAGES_PER_TASK_MAX = 256;

  private final Object owner;
  private final Executor context;
  private final InboundBudget budget;
  private final TransportCounters counters;
  private final Queue<Item> items = new ConcurrentLinkedQueue<>();
  private final AtomicLong heldBytes = new AtomicLong();
  private final AtomicBoolean scheduled = new AtomicBoolean();
  private final AtomicReference<State> state = new AtomicReference<>(State.IDLE);
  private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
  private volatile boolean closed;

  private enum State {
    IDLE,
    RECEIVING,
    CLOSED
  }

  private record Item(Runnable delivery, long cost) {}

  /**
   * Creates an inbox.
   *
   * @param owner names it in the log
   */
  Inbox(Object owner, Executor context, InboundBudget budget, TransportCounters counters) {
    this.owner = owner;
    this.context = context;
    this.budget = budget;
    this.counters = counters;
  }

  /**
   * Queues a delivery. Drops it if the inbox is full or the context rejects tasks. Never throws.
   */
  void offer(long bytes, Runnable delivery) {
    offer(bytes, delivery, false);
  }

  /**
   * Queues a delivery.
   *
   * @param withOthers whether to wake the context by {@link Handoffs} instead of at once
   */
  void offer(long bytes, Runnable delivery, boolean withOthers) {
    if (closed) {
      counters.droppedForeign.increment();
      return;
    }
    long cost = budget.cost(bytes);
    if (!budget.reserve(cost, heldBytes.getAndAdd(cost))) {
      heldBytes.addAndGet(-cost);
      counters.droppedQueueFull.increment();
      return;
    }
    items.add(new Item(delivery, cost));
    if (closed) {
      // Closed in the meantime: the shared budget must still be released.
      clear();
    } else if (withOthers) {
      Handoffs.schedule(this);
    } else {
      schedule();
    }
  }

  Executor context() {
    return context;
  }

  /** Has the context deliver what is queued. */
  void schedule() {
    if (scheduled.compareAndSet(false, true)) {
      try {
        context.execute(this::drain);
      } catch (RuntimeException e) {
        rejected(e);
      }
    }
  }

  /** Schedules inboxes of the same context, with one task from this thread. */
  static void scheduleTogether(Executor context, List<Inbox> inboxes) {
    try {
      // A drain is harmless at any time, and others may schedule their own meanwhile.
      context.execute(() -> drainAll(inboxes));
    } catch (RuntimeException e) {
      inboxes.forEach(inbox -> inbox.rejected(e));
    }
  }

  private static void drainAll(List<Inbox> inboxes) {
    int next = 0;
    try {
      while (next < inboxes.size()) {
        inboxes.get(next++).drain();
      }
    } finally {
      // A receiver that throws must not strand the messages of the others.
      inboxes.subList(next, inboxes.size()).forEach(Inbox::schedule);
    }
  }

  /**
   * The context is stopped or overloaded. Does not throw, because the frame may also hold messages
   * for other groups. The next message retries.
   */
  private void rejected(RuntimeException e) {
    LOGGER.log(Level.DEBUG, () -> owner + ": its context rejects tasks", e);
    scheduled.set(false);
    counters.droppedQueueFull.add(clear());
  }

  private Item take() {
    Item next = items.poll();
    if (next != null) {
      heldBytes.addAndGet(-next.cost);
      budget.release(next.cost);
    }
    return next;
  }

  private int clear() {
    int dropped = 0;
    while (take() != null) {
      dropped++;
    }
    return dropped;
  }

  private void drain() {
    // Clear the flag first: a message added from now on is either polled below or schedules a new
    // task.
    scheduled.set(false);
    if (!state.compareAndSet(State.IDLE, State.RECEIVING)) {
      return;
    }
    try {
      Item next;
      for (int n = 0; n < MESSAGES_PER_TASK_MAX && (next = take()) != null; n++) {
        if (!closed) {
          next.delivery.run();
        }
      }
    } finally {
      state.set(State.IDLE);
      if (closed) {
        finishClosing();
      } else if (!items.isEmpty()) {
        schedule();
      }
    }
  }

  /**
   * Stops the delivery, and runs {@code done} once no delivery is running. Does not depend on the
   * context running its tasks. May be called repeatedly.
   */
  void close(Runnable done) {
    closed = true;
    waiting.add(done);
    finishClosing();
  }

  private void finishClosing() {
    if (state.compareAndSet(State.IDLE, State.CLOSED) || state.get() == State.CLOSED) {
      clear();
      Runnable done;
      while ((done = waiting.poll()) != null) {
        done.run();
      }
    }
  }

  boolean isClosed() {
    return closed;
  }
}
