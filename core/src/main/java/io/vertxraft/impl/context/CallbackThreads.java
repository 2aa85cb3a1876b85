package io.vertxraft.impl.context;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.logging.Logs;
import java.lang.System.Logger;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs the callbacks of callers without a Vert.x context, which would otherwise run on an event
 * loop that a member may use. The threads belong to no Vert.x, so they work after it has closed.
 *
 * <p>Invariant: while a task waits, one thread is on its way to the queue. A callback may therefore
 * block on another one, while a burst of short ones needs only a few threads.
 *
 * <p>The threads are no daemons, so that the JVM does not exit within a callback.
 */
public final class CallbackThreads {
  private static final Logger LOG = Logs.of(CallbackThreads.class);
  private static final long IDLE_SECONDS = 1;

  /** Beyond so many busy threads, another one joins only if the queue has stalled. */
  private static final int EAGER_THREADS = 128;

  private static final long STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private static final Queue<Runnable> TASKS = new ConcurrentLinkedQueue<>();
  private static final AtomicBoolean IS_THREAD_COMING = new AtomicBoolean();
  private static final AtomicInteger CREATED = new AtomicInteger();
  private static final AtomicInteger BUSY = new AtomicInteger();
  private static final ExecutorService THREADS =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          CallbackThreads::newThread);

  private CallbackThreads() {}

  /** Returns the future itself for a caller with a context; otherwise one that completes here. */
  public static <T> Future<T> forCaller(Future<T> future) {
    if (Vertx.currentContext() != null) {
      return future;
    }
    Promise<T> unbound = Promise.promise();
    if (future.isComplete()) {
      unbound.complete(future.result(), future.cause());
    } else {
      Executor threads = executor();
      future.onComplete((result, cause) -> threads.execute(() -> unbound.complete(result, cause)));
    }
    return unbound.future();
  }

  /** Returns an executor whose tasks have the calling thread's class loader, and no order. */
  private static Executor executor() {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    return task -> {
      TASKS.add(() -> run(task, loader));
      callThread();
    };
  }

  /** Returns an executor that keeps the order: on the caller's context, or else here. */
  public static Executor inOrder(Vertx vertx) {
    Context caller = Vertx.currentContext() == null ? null : Contexts.longLived(vertx);
    return caller == null ? new Ordered(executor()) : new ContextExecutor(caller);
  }

  /**
   * Returns the caller's context without its request. A caller without one gets a new context on
   * these threads, which like any other runs one handler at a time, timers included. A handler may
   * call {@code await}, as on a virtual thread.
   */
  public static Context contextOfHandlers(Vertx vertx) {
    if (Vertx.currentContext() != null) {
      return Contexts.longLived(vertx);
    }
    return Contexts.newWorker(vertx, THREADS);
  }

  private static void callThread() {
    if (!TASKS.isEmpty() && IS_THREAD_COMING.compareAndSet(false, true)) {
      try {
        THREADS.execute(CallbackThreads::work);
      } catch (OutOfMemoryError e) {
        IS_THREAD_COMING.set(false);
        LOG.log(Logger.Level.ERROR, "no further thread can be started, so callbacks wait", e);
      }
    }
  }

  private static void work() {
    Runnable first = null;
    while (BUSY.get() >= EAGER_THREADS && first != (first = TASKS.peek())) {
      LockSupport.parkNanos(STALL_NANOS);
    }
    BUSY.incrementAndGet();
    IS_THREAD_COMING.set(false);
    for (Runnable task; (task = TASKS.poll()) != null; ) {
      callThread();
      task.run();
    }
    BUSY.decrementAndGet();
  }

  private static void run(Runnable task, ClassLoader loader) {
    Thread.currentThread().setContextClassLoader(loader);
    try {
      task.run();
    } catch (Throwable t) {
      LOG.log(Logger.Level.ERROR, "a callback of the application has failed", t);
    } finally {
      Thread.currentThread().setContextClassLoader(null);
      // An interrupt that one callback has left would end the next one's wait.
      Thread.interrupted();
    }
  }

  private static Thread newThread(Runnable work) {
    String name = "vertx-raft-callback-" + CREATED.incrementAndGet();
    Thread thread = new Thread(null, work, name, 0, false);
    thread.setDaemon(false);
    return thread;
  }

  private static final class Ordered implements Executor {
    private final Executor threads;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waiting = new AtomicInteger();

    Ordered(Executor threads) {
      this.threads = threads;
    }

    @Override
    public void execute(Runnable task) {
      tasks.add(task);
      if (waiting.getAndIncrement() == 0) {
        threads.execute(this::runNext);
      }
    }

    private void runNext() {
      try {
        tasks.remove().run();
      } finally {
        if (waiting.decrementAndGet() > 0) {
          threads.execute(this::runNext);
        }
      }
    }
  }
}
