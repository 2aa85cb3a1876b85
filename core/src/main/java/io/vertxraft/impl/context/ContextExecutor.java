package io.vertxraft.impl.context;

import io.vertx.core.Context;
import io.vertxraft.impl.logging.Logs;
import java.lang.System.Logger;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;

/**
 * Runs tasks on a Vert.x context. Once Vert.x is closed no thread is left to an event loop: then
 * tasks run where they are given, still one after the other, so that whoever calls gets an answer.
 */
public final class ContextExecutor implements VertxExecutor {
  private static final Logger LOG = Logs.of(ContextExecutor.class);

  private final Context context;
  private final Runnable onEnded;

  /** Tasks that came after the end; null while none of them runs. Guarded by this. */
  private Queue<Runnable> late;

  public ContextExecutor(Context context) {
    this(context, () -> {});
  }

  /** Creates an executor that calls {@code onEnded} before each task that its context rejects. */
  public ContextExecutor(Context context, Runnable onEnded) {
    this.context = context;
    this.onEnded = onEnded;
  }

  public Context context() {
    return context;
  }

  @Override
  public void execute(Runnable task) {
    try {
      context.runOnContext(ignored -> task.run());
    } catch (RejectedExecutionException e) {
      onEnded.run();
      runHere(task);
    }
  }

  private void runHere(Runnable task) {
    synchronized (this) {
      if (late != null) {
        late.add(task);
        return;
      }
      late = new ArrayDeque<>();
    }
    for (Runnable next = task; next != null; next = next()) {
      try {
        next.run();
      } catch (RejectedExecutionException e) {
        LOG.log(Logger.Level.DEBUG, "the caller's context is closed and cannot run handlers", e);
      } catch (RuntimeException e) {
        LOG.log(Logger.Level.ERROR, "a handler failed after Vert.x was closed", e);
      }
    }
  }

  private synchronized Runnable next() {
    Runnable next = late.poll();
    if (next == null) {
      late = null;
    }
    return next;
  }
}
