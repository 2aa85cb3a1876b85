package io.vertxraft.runtime.context;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Executor;

/** Limits how many replicas do something at a time; the others wait in order. Thread-safe. */
public final class Slots {
  /** Starts every task at once. */
  public static final Slots UNLIMITED = new Slots(Integer.MAX_VALUE);

  /** A slot, or a place in the queue. Confined to its holder's context. */
  public final class Ticket {
    private final Executor context;
    private final Runnable task;
    private boolean released;

    private Ticket(Executor context, Runnable task) {
      this.context = context;
      this.task = task;
    }

    /** Runs the task: within this call if a slot is free, otherwise later on the context. */
    public void enter() {
      if (Slots.this == UNLIMITED || take(this)) {
        task.run();
      }
    }

    /** Frees the slot or leaves the queue; the task does not start afterwards. Idempotent. */
    public void release() {
      if (!released && Slots.this != UNLIMITED) {
        released = true;
        Ticket next = leave(this);
        if (next != null) {
          next.context.execute(next::granted);
        }
      }
    }

    private void granted() {
      if (!released) {
        task.run();
      }
    }
  }

  private final int max;
  private final Set<Ticket> holders = new LinkedHashSet<>();

  /** Bounded by the number of replicas, which have one ticket each. */
  private final Set<Ticket> queue = new LinkedHashSet<>();

  Slots(int max) {
    this.max = max;
  }

  /** Returns a ticket for a task, which the caller {@linkplain Ticket#enter enters} once. */
  public Ticket ticket(Executor context, Runnable task) {
    return new Ticket(context, task);
  }

  private synchronized boolean take(Ticket ticket) {
    boolean isFree = holders.size() < max;
    (isFree ? holders : queue).add(ticket);
    return isFree;
  }

  /** Removes a ticket, and returns the one that inherits its slot, or null. */
  private synchronized Ticket leave(Ticket ticket) {
    queue.remove(ticket);
    if (!holders.remove(ticket) || queue.isEmpty()) {
      return null;
    }
    Ticket next = queue.iterator().next();
    queue.remove(next);
    holders.add(next);
    return next;
  }

  synchronized int held() {
    return holders.size();
  }

  synchronized int queued() {
    return queue.size();
  }
}
