package io.vertxraft.peer.impl;

import io.vertx.core.Context;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Postpones the wake-ups of other threads until an event loop has run the tasks that it has queued
 * already. The bulk messages of many groups then share one wake-up and one write, where the woken
 * thread would otherwise handle them one by one. The messages are queued at once, so other threads
 * that use the same queues never wait for this one. An instance lasts for one turn.
 */
final class Handoffs {
  private static final ThreadLocal<Handoffs> OF_THREAD = new ThreadLocal<>();

  private final Set<SendQueue> queues = new LinkedHashSet<>();
  private final Set<Inbox> inboxes = new LinkedHashSet<>();

  private Handoffs() {}

  /** Starts to drain a send queue, at the end of this event loop's turn if there is one. */
  static void schedule(SendQueue queue) {
    Handoffs pending = pending();
    if (pending == null) {
      queue.schedule();
    } else {
      pending.queues.add(queue);
    }
  }

  /** Starts to drain an inbox, at the end of this event loop's turn if there is one. */
  static void schedule(Inbox inbox) {
    Handoffs pending = pending();
    if (pending == null) {
      inbox.schedule();
    } else {
      pending.inboxes.add(inbox);
    }
  }

  /** Returns null unless this thread is a running event loop. */
  private static Handoffs pending() {
    Handoffs pending = OF_THREAD.get();
    Context loop = pending == null ? EventLoops.current() : null;
    if (loop != null) {
      Handoffs fresh = new Handoffs();
      try {
        loop.runOnContext(v -> fresh.run());
      } catch (RejectedExecutionException e) {
        return null;
      }
      OF_THREAD.set(fresh);
      return fresh;
    }
    return pending;
  }

  private void run() {
    OF_THREAD.set(null);
    queues.forEach(SendQueue::schedule);
    IdentityHashMap<Executor, List<Inbox>> byContext = new IdentityHashMap<>(4);
    for (Inbox inbox : inboxes) {
      byContext.computeIfAbsent(inbox.context(), context -> new ArrayList<>()).add(inbox);
    }
    byContext.forEach(Inbox::scheduleTogether);
  }
}
