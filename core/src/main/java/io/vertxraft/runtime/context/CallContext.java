package io.vertxraft.runtime.context;

import io.vertxraft.impl.context.MovableContext;
import io.vertxraft.impl.context.ReportingContext;
import io.vertxraft.impl.layers.LayeredState;
import io.vertxraft.impl.process.Vitals;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * The state machine's context, on which each state machine call starts only after the previous one
 * has returned. While a call on a virtual thread awaits a future, the context runs other tasks.
 * Those may complete that future, but must not be calls that would change the state concurrently.
 */
public final class CallContext implements LayeredState.Context {
  private final Executor context;
  private final Vitals vitals;

  /** Calls that arrived while another one was awaiting a future. Confined to the context. */
  private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();

  private boolean calling;

  /** Creates a context that records in {@code vitals} if a task runs out of memory. */
  public CallContext(Executor context, Vitals vitals) {
    this.vitals = vitals;
    this.context = context;
  }

  /** Runs a task that is not a state machine call, even while a call is awaiting a future. */
  @Override
  public void execute(Runnable task) {
    context.execute(
        () -> {
          try {
            task.run();
          } catch (RuntimeException | Error e) {
            vitals.failIfOutOfMemory(e);
            throw e;
          }
        });
  }

  @Override
  public void allowBlocking() {
    if (context instanceof MovableContext movable) {
      movable.move();
    }
  }

  /** Returns a proxy of the Vert.x context, or null if there is none. Called on this context. */
  public ReportingContext reporting(Consumer<Throwable> listener) {
    return ReportingContext.ofCurrent(context, listener);
  }

  /** Runs a state machine call after all earlier calls have returned. */
  public void call(Runnable call) {
    execute(() -> run(call));
  }

  private void run(Runnable call) {
    if (calling) {
      waiting.add(call);
      return;
    }
    calling = true;
    try {
      for (Runnable next = call; next != null; next = waiting.poll()) {
        next.run();
      }
    } finally {
      calling = false;
      // Calls remain only if one has thrown, and they still have to run.
      if (!waiting.isEmpty()) {
        call(waiting.poll());
      }
    }
  }
}
