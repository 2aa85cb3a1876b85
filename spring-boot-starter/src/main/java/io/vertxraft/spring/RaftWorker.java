package io.vertxraft.spring;

import static java.util.Objects.requireNonNull;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.Task;
import io.vertxraft.app.TaskWorker;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.app.Write;
import java.util.concurrent.LinkedBlockingQueue;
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
   * Returns a worker with as many threads of its own as its concurrency. Unlike those of Vert.x,
   * they may call {@code await()}. An attempt that has timed out keeps its thread until it returns.
   */
  public static <T> RaftWorker<T> blocking(
      Class<T> type, WorkerOptions options, Blocking<T> worker) {
    requireNonNull(worker, "worker");
    CustomizableThreadFactory factory =
        new CustomizableThreadFactory("raft-worker-" + type.getSimpleName() + "-");
    factory.setDaemon(true);
    int size = options.getConcurrency();
    ThreadPoolExecutor threads =
        new ThreadPoolExecutor(
            size, size, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), factory);
    // Idle threads end, so the pool needs no shutdown.
    threads.allowCoreThreadTimeOut(true);
    long timeoutMs = options.getTimeoutMs();
    return of(type, options, task -> submit(threads, timeoutMs, worker, task));
  }

  private static <T> Future<Write<?>> submit(
      ThreadPoolExecutor threads, long timeoutMs, Blocking<T> worker, Task<T> task) {
    Promise<Write<?>> result = Promise.promise();
    Runnable attempt =
        () -> {
          try {
            result.complete(worker.run(task));
          } catch (Throwable thrown) {
            result.fail(thrown);
          }
        };
    threads.execute(attempt);
    // Otherwise attempts would pile up behind threads that hang, and run after their retries.
    return result
        .future()
        .timeout(timeoutMs, TimeUnit.MILLISECONDS)
        .onFailure(failure -> threads.remove(attempt));
  }

  void addTo(RaftApp<?> app) {
    app.worker(type, options, worker);
  }
}
