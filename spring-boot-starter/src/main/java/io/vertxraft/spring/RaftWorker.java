package io.vertxraft.spring;

import static io.vertxraft.impl.text.Text.format;
import static java.util.Objects.requireNonNull;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.Task;
import io.vertxraft.app.TaskWorker;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.app.Write;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * A bean that the starter passes to {@link RaftApp#worker}. That happens when all singletons exist
 * and before the web server starts, so the bean may depend on the {@code RaftApp}.
 *
 * @param <T> the type of the tasks' values
 */
public final class RaftWorker<T> {
  /** A {@link TaskWorker} that may block. */
  @FunctionalInterface
  public interface Blocking<T> {
    /** Makes one attempt, and returns the write that ends the task, or null for none. */
    Write<?> run(Task<T> task) throws Exception;
  }

  private static final long THREADS_PER_SLOT = 10;

  private final Class<T> type;
  private final WorkerOptions options;
  private final TaskWorker<T> worker;

  private RaftWorker(Class<T> type, WorkerOptions options, TaskWorker<T> worker) {
    this.type = requireNonNull(type, "type");
    this.options = new WorkerOptions(options);
    this.worker = requireNonNull(worker, "worker");
  }

  /** Returns a worker that is called on an event loop, and must not block. */
  public static <T> RaftWorker<T> of(Class<T> type, WorkerOptions options, TaskWorker<T> worker) {
    return new RaftWorker<>(type, options, worker);
  }

  /**
   * Returns a worker with threads of its own. Unlike those of Vert.x, they may call {@code
   * await()}. An attempt that times out is interrupted, and keeps its thread until it returns. If
   * ten times the concurrency are busy, further attempts fail.
   */
  public static <T> RaftWorker<T> blocking(
      Class<T> type, WorkerOptions options, Blocking<T> worker) {
    requireNonNull(worker, "worker");
    CustomizableThreadFactory factory =
        new CustomizableThreadFactory("raft-worker-" + type.getSimpleName() + "-");
    factory.setDaemon(true);
    int size = (int) Math.min(Integer.MAX_VALUE, THREADS_PER_SLOT * options.getConcurrency());
    // There is no queue, in which an attempt would lose time. Idle threads end by themselves.
    ThreadPoolExecutor threads =
        new ThreadPoolExecutor(
            0, size, 1, TimeUnit.MINUTES, new SynchronousQueue<>(), factory, RaftWorker::reject);
    return of(type, options, task -> submit(threads, worker, task));
  }

  private static void reject(Runnable attempt, ThreadPoolExecutor threads) {
    throw new RejectedExecutionException(
        format(
            "all %d threads of the worker are busy with attempts that ignore their interruption:"
                + " give its calls a timeout",
            threads.getMaximumPoolSize()));
  }

  private static <T> Future<Write<?>> submit(
      ThreadPoolExecutor threads, Blocking<T> worker, Task<T> task) {
    Promise<Write<?>> result = Promise.promise();
    FutureTask<Void> attempt =
        new FutureTask<>(
            () -> {
              try {
                result.complete(worker.run(task));
              } catch (Throwable thrown) {
                result.fail(thrown);
              }
            },
            null);
    threads.execute(attempt);
    task.cancelled().onSuccess(timedOut -> attempt.cancel(true));
    return result.future();
  }

  void addTo(RaftApp<?> app) {
    app.worker(type, options, worker);
  }
}
