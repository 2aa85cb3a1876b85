package io.vertxraft.app.impl.member;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertxraft.RaftOptions;
import io.vertxraft.app.impl.model.Worker;
import java.util.concurrent.TimeUnit;

/**
 * The threads of the state machines of a member or a host, which start on demand. They are apart
 * from the pool of Vert.x, because writes would otherwise wait for the application's blocking work.
 */
record WorkerThreads(
    WorkerExecutor ordered,
    WorkerExecutor aside,
    WorkerExecutor flushes,
    QueryThreads queries,
    QueryThreads coldQueries) {

  /** A task that takes longer is reported as a blocked thread. */
  private static final long TASK_MINUTES_MAX = 10;

  /** Leaves half of the processors to writes. */
  static final int QUERY_THREADS =
      Math.max(1, Math.min(8, Runtime.getRuntime().availableProcessors() / 2));

  /** A second thread lets a short flush pass a long one. */
  private static final int FLUSH_THREADS = Math.max(2, QUERY_THREADS / 2);

  /** They mostly wait, and a disk needs many reads at once to be busy. */
  static final int COLD_QUERY_THREADS = 16;

  /**
   * Creates the pools.
   *
   * @param suffix sets their names apart from those of other members
   */
  static WorkerThreads open(Vertx vertx, String suffix, int snapshotThreads, RaftOptions options) {
    return new WorkerThreads(
        pool(vertx, "snapshots" + suffix, snapshotThreads),
        pool(vertx, "snapshots" + suffix + "-verify", snapshotThreads),
        pool(vertx, "flushes" + suffix, FLUSH_THREADS),
        new QueryThreads(pool(vertx, "queries" + suffix, QUERY_THREADS), "long queries", options),
        new QueryThreads(
            pool(vertx, "cold-queries" + suffix, COLD_QUERY_THREADS),
            "queries that read files",
            options));
  }

  private static WorkerExecutor pool(Vertx vertx, String name, int threads) {
    return vertx.createSharedWorkerExecutor(
        "vertx-raft-" + name, threads, TASK_MINUTES_MAX, TimeUnit.MINUTES);
  }

  /** Returns the worker of one group. */
  Worker newWorker() {
    return new SerialWorker(this, Runnable::run);
  }

  Future<Void> close() {
    return Future.join(
            ordered.close(), aside.close(), flushes.close(), queries.close(), coldQueries.close())
        .mapEmpty();
  }
}
