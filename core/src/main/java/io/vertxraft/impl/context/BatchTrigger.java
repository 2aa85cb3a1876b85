package io.vertxraft.impl.context;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Schedules the task that drains a queue of calls, once for each batch. Thread-safe.
 *
 * <p>A caller on another event loop schedules it at the end of its turn, so that the calls of that
 * turn form one batch. Otherwise the first call would wake the context and get a log write and
 * messages of its own. A call from a second thread schedules it immediately, so that no caller
 * waits for the event loop of another.
 */
public final class BatchTrigger {
  private static final Object SCHEDULED = new Object();

  private final Executor context;
  private final Runnable task;

  /** Null, {@link #SCHEDULED}, or the thread that schedules the task at the end of its turn. */
  private final AtomicReference<Object> state = new AtomicReference<>();

  public BatchTrigger(Executor context, Runnable drain) {
    this.context = context;
    this.task =
        () -> {
          // Clear first: a call that is queued from now on is drained below or triggers again.
          state.set(null);
          drain.run();
        };
  }

  /** Ensures that the queue is drained; call after adding to it. */
  public void trigger() {
    Thread caller = Thread.currentThread();
    Object seen = state.get();
    if (seen == SCHEDULED || seen == caller) {
      return;
    }
    boolean isHeld =
        context instanceof VertxExecutor vertx
            && state.compareAndSet(null, caller)
            && vertx.executeAfterTurn(task);
    if (!isHeld && state.getAndSet(SCHEDULED) != SCHEDULED) {
      context.execute(task);
    }
  }
}
