package io.vertxraft.impl.context;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The worker contexts on which the state machines of a member or a host may wait for a disk. Each
 * gets its own until all are taken; further ones share them, first come, first served. Thread-safe.
 *
 * <p>The threads do not belong to Vert.x, which would close them before the member that needs them
 * for its last calls. They start on demand, and end when they are idle.
 */
public final class BlockingLanes {
  static final int LANES_MAX = 32;
  private static final long IDLE_SECONDS = 10;
  private static final AtomicInteger THREAD_NUMBERS = new AtomicInteger();
  private static final Executor THREADS =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          BlockingLanes::newThread);

  private final List<Context> lanes = new ArrayList<>(0);
  private int next;

  private static Thread newThread(Runnable tasks) {
    String name = "vertx-raft-state-" + THREAD_NUMBERS.incrementAndGet();
    Thread thread = new Thread(null, tasks, name, 0, false);
    thread.setDaemon(true);
    thread.setContextClassLoader(null);
    return thread;
  }

  synchronized Context take(Vertx vertx) {
    if (next == lanes.size()) {
      lanes.add(Contexts.newWorker(vertx, THREADS));
    }
    Context lane = lanes.get(next);
    next = (next + 1) % LANES_MAX;
    return lane;
  }
}
