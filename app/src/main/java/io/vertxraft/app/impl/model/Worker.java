package io.vertxraft.app.impl.model;

import io.vertx.core.Future;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;

/** Runs long tasks one at a time and in order, and completes them on the caller's context. */
public interface Worker {
  /** Runs each task at once on the calling thread, for tests and the simulator. */
  Worker INLINE =
      new Worker() {
        @Override
        public <T> Future<T> run(Callable<T> task) {
          try {
            return Future.succeededFuture(task.call());
          } catch (Exception e) {
            return Future.failedFuture(e);
          }
        }
      };

  /** Runs a task. */
  <T> Future<T> run(Callable<T> task);

  /** Runs a task that does not read the state, without delaying those that do. */
  default <T> Future<T> runAside(Callable<T> task) {
    return run(task);
  }

  /** Runs a long query on rows that do not change, without delaying the other tasks. */
  default <T> Future<T> runQuery(Callable<T> query) {
    return runAside(query);
  }

  /** Runs a short query that has to read files, without waiting for the long ones. */
  default <T> Future<T> runColdQuery(Callable<T> query) {
    return runQuery(query);
  }

  /** Runs a long merge of files, without delaying snapshots or queries. */
  default <T> Future<T> runFlush(Callable<T> task) {
    return runAside(task);
  }

  /** Returns a worker that completes its futures in tasks of {@code context}. */
  default Worker on(Executor context) {
    return this;
  }
}
