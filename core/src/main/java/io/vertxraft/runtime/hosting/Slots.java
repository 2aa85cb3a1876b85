package io.vertxraft.runtime.hosting;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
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
    private boolean isExclusive;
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

    /** Like {@link #enter}, but the task runs while no other one does. */
    public void enterAlone() {
      isExclusive = true;
      enter();
    }

    /** Frees the slot or leaves the queue; the task does not start afterwards. Idempotent. */
    public void release() {
      if (!released && Slots.this != UNLIMITED) {
        released = true;
        leave(this).forEach(next -> next.context.execute(next::granted));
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
    boolean isFree = queue.isEmpty() && admits(ticket);
    (isFree ? holders : queue).add(ticket);
    return isFree;
  }

  private boolean admits(Ticket ticket) {
    return holders.isEmpty()
        || (holders.size() < max && !ticket.isExclusive && !holders.iterator().next().isExclusive);
  }

  /** Removes a ticket, and returns those that get a slot now. */
  private synchronized List<Ticket> leave(Ticket ticket) {
    queue.remove(ticket);
    holders.remove(ticket);
    List<Ticket> admitted = new ArrayList<>();
    while (!queue.isEmpty() && admits(queue.iterator().next())) {
      Ticket next = queue.iterator().next();
      queue.remove(next);
      holders.add(next);
      admitted.add(next);
    }
    return admitted;
  }

  synchronized int held() {
    return holders.size();
  }

  synchronized int queued() {
    return queue.size();
  }
}
