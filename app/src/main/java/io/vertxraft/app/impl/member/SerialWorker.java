package io.vertxraft.app.impl.member;

import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.impl.context.CallerFutures;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;

/**
 * Orders the tasks of one group. An executor's own ordering would span all groups that share a
 * context. Confined to the state machine's context.
 */
final class SerialWorker implements Worker {
  private final WorkerThreads threads;
  private final Executor context;
  private Future<?> last = Future.succeededFuture();

  SerialWorker(WorkerThreads threads, Executor context) {
    this.threads = threads;
    this.context = context;
  }

  @Override
  public Worker on(Executor newContext) {
    return new SerialWorker(threads, newContext);
  }

  @Override
  public <T> Future<T> run(Callable<T> task) {
    Future<T> result =
        last.isComplete()
            ? runIn(threads.ordered(), task)
            : last.transform(previous -> runIn(threads.ordered(), task));
    // The result may be a whole state, which must not stay reachable.
    last = result.transform(done -> Future.succeededFuture());
    return result;
  }

  @Override
  public <T> Future<T> runAside(Callable<T> task) {
    return runIn(threads.aside(), task);
  }

  @Override
  public <T> Future<T> runFlush(Callable<T> task) {
    return runIn(threads.flushes(), task);
  }

  @Override
  public <T> Future<T> runQuery(Callable<T> query) {
    return CallerFutures.completeOn(context, threads.queries().run(query));
  }

  @Override
  public <T> Future<T> runColdQuery(Callable<T> query) {
    return CallerFutures.completeOn(context, threads.coldQueries().run(query));
  }

  /** Vert.x completes a task on the context that began it, which the state machine may leave. */
  private <T> Future<T> runIn(WorkerExecutor pool, Callable<T> task) {
    return CallerFutures.completeOn(context, pool.executeBlocking(task, false));
  }
}
