package io.vertxraft.coordination.impl.host;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Passes tasks to an executor in order, and can hold one back to combine it with the next. Two
 * separate tasks usually become two log entries, because the first wakes the client's idle thread,
 * which sends it before the second arrives. Thread-safe.
 */
final class TaskOrder implements Executor {
  private final Executor target;

  /** Guarded by this. */
  private Runnable held;

  TaskOrder(Executor target) {
    this.target = target;
  }

  @Override
  public synchronized void execute(Runnable task) {
    Runnable earlier = held;
    held = null;
    target.execute(
        earlier == null
            ? task
            : () -> {
              earlier.run();
              task.run();
            });
  }

  /**
   * Passes a task on together with the next one, or when the caller's event loop has finished its
   * pending tasks. Other callers may block, so their tasks are passed on at once.
   */
  void executeWithNext(Runnable task) {
    Context caller = Vertx.currentContext();
    if (caller == null || !caller.isEventLoopContext() || !Context.isOnEventLoopThread()) {
      execute(task);
      return;
    }
    synchronized (this) {
      passOn(held);
      held = task;
    }
    try {
      caller.runOnContext(ignored -> passOn(task));
    } catch (RejectedExecutionException closing) {
      passOn(task);
    }
  }

  private synchronized void passOn(Runnable task) {
    if (task != null && task == held) {
      held = null;
      target.execute(task);
    }
  }
}
