package io.vertxraft.impl.context;

import io.vertx.core.internal.ContextInternal;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Holds tasks for a context until the event loop that submits them has run the tasks that it has
 * queued already. One event loop holds tasks at a time, and any thread can release them.
 */
public final class HeldTasks {
  private final ContextExecutor target;

  /** Null while no event loop holds tasks. Only the holder clears it. */
  private final AtomicReference<Hold> current = new AtomicReference<>();

  public HeldTasks(ContextExecutor target) {
    this.target = target;
  }

  /** Holds a task. Returns false unless the caller is another event loop and the only holder. */
  public boolean hold(Runnable task) {
    Hold hold = current.get();
    if (hold != null) {
      return hold.holder == Thread.currentThread() && hold.tasks.add(task);
    }
    ContextInternal caller = ContextInternal.current();
    if (caller == null || !caller.isEventLoopContext() || !caller.inThread() || inTargetThread()) {
      return false;
    }
    Hold fresh = new Hold();
    fresh.tasks.add(task);
    if (!current.compareAndSet(null, fresh)) {
      return false;
    }
    new ContextExecutor(caller.unwrap()).execute(fresh::release);
    return true;
  }

  /** Submits the held tasks, so that they run before any task that is submitted afterwards. */
  public void release() {
    Hold hold = current.get();
    if (hold != null) {
      hold.release();
    }
  }

  private boolean inTargetThread() {
    return ((ContextInternal) target.context()).inThread();
  }

  private final class Hold {
    private final Thread holder = Thread.currentThread();
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    void release() {
      if (!tasks.isEmpty()) {
        target.execute(this::run);
      }
      // Clear last: a thread that finds no hold must submit its task behind these.
      if (holder == Thread.currentThread()) {
        current.compareAndSet(this, null);
      }
    }

    private void run() {
      try {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
          task.run();
        }
      } finally {
        // Tasks remain if one has thrown, and they still have to run.
        if (!tasks.isEmpty()) {
          target.execute(this::run);
        }
      }
    }
  }
}
