package io.vertxraft.app.impl.member;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertxraft.app.impl.model.Worker;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/**
 * Orders the tasks of one group. An executor's own ordering would span all groups that share a
 * context. Confined to the state machine's context.
 */
final class SerialWorker implements Worker {
  /** A task that takes longer is reported as a blocked thread. */
  private static final long TASK_MINUTES_MAX = 10;

  private final WorkerExecutor ordered;
  private final WorkerExecutor aside;
  private final QueryThreads queries;
  private Future<?> last = Future.succeededFuture();

  SerialWorker(WorkerExecutor ordered, WorkerExecutor aside, QueryThreads queries) {
    this.ordered = ordered;
    this.aside = aside;
    this.queries = queries;
  }

  static WorkerExecutor executor(Vertx vertx, String name, int threads) {
    return vertx.createSharedWorkerExecutor(name, threads, TASK_MINUTES_MAX, TimeUnit.MINUTES);
  }

  @Override
  public <T> Future<T> run(Callable<T> task) {
    Future<T> result =
        last.isComplete()
            ? ordered.executeBlocking(task, false)
            : last.transform(previous -> ordered.executeBlocking(task, false));
    // The result may be a whole state, which must not stay reachable.
    last = result.transform(done -> Future.succeededFuture());
    return result;
  }

  @Override
  public <T> Future<T> runAside(Callable<T> task) {
    return aside.executeBlocking(task, false);
  }

  @Override
  public <T> Future<T> runQuery(Callable<T> query) {
    return queries.run(query);
  }
}
