package io.vertxraft.impl.context;

import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/**
 * The pool of one worker context, whose handlers and blocking tasks run on plain threads, because
 * Vert.x refuses {@code await} on its own. A blocking task also occupies a worker of Vert.x, so
 * that {@code workerPoolSize} limits such tasks.
 *
 * <p>Vert.x passes both kinds to the same pool. It queues the handlers, however, and always submits
 * the same object to drain that queue. The first task that this pool receives must be that object.
 *
 * <p>The threads have other owners, so this pool never shuts down.
 */
final class SplitWorkerPool extends AbstractExecutorService {
  private final Executor threads;
  private final Executor workers;
  private volatile Runnable drainsHandlers;

  SplitWorkerPool(Executor threads, Executor workers) {
    this.threads = threads;
    this.workers = workers;
  }

  @Override
  public void execute(Runnable task) {
    if (drainsHandlers == null) {
      drainsHandlers = task;
    }
    if (task.equals(drainsHandlers)) {
      threads.execute(task);
    } else {
      workers.execute(() -> runAndWait(task));
    }
  }

  private void runAndWait(Runnable task) {
    FutureTask<Void> running = new FutureTask<>(task, null);
    threads.execute(running);
    try {
      running.get();
    } catch (InterruptedException closing) {
      running.cancel(true);
    } catch (ExecutionException e) {
      throw new CompletionException(e.getCause());
    }
  }

  @Override
  public void shutdown() {}

  @Override
  public List<Runnable> shutdownNow() {
    return List.of();
  }

  @Override
  public boolean isShutdown() {
    return false;
  }

  @Override
  public boolean isTerminated() {
    return false;
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    return false;
  }
}
