package io.vertxraft.impl.context;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.impl.logging.Logs;
import java.lang.System.Logger;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs the callbacks of callers without a Vert.x context, which would otherwise run on an event
 * loop that a member may use. The threads belong to no Vert.x, so they work after it has closed.
 *
 * <p>Callbacks share a queue that adds threads slowly once many are busy. A thread that waits for a
 * call must not be woken through that queue, but Vert.x does not reveal whether a listener is a
 * callback or an {@code await}. A waiting thread makes no further calls, though, so the latest
 * calls of each thread bypass the queue. That also covers derived futures and {@code join}.
 */
public final class CallbackThreads {
  /** Allows a thread to start several calls before it waits for them. */
  static final int LATEST_CALLS = 16;

  private static final int EAGER_THREADS = 128;

  private static final Logger LOG = Logs.of(CallbackThreads.class);
  private static final long IDLE_SECONDS = 1;
  private static final long STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private static final Executor THREADS =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          new CallbackThreadFactory(
              2 * EAGER_THREADS, warning -> LOG.log(Logger.Level.WARNING, warning)));

  private static final Executor CALLBACKS =
      new CallbackQueue(THREADS, EAGER_THREADS, () -> LockSupport.parkNanos(STALL_NANOS));
  private static final Executor WAKE_UPS = CallbackQueue.unthrottled(THREADS);

  private static final ThreadLocal<AtomicLong> CALLS_OF_THREAD =
      ThreadLocal.withInitial(AtomicLong::new);

  private CallbackThreads() {}

  /** Returns the future itself for a caller with a context; otherwise one that completes here. */
  public static <T> Future<T> forCaller(Future<T> future) {
    return Vertx.currentContext() != null ? future : completeOn(WAKE_UPS, CALLBACKS, future);
  }

  /** Completes on {@code wakeUps} while the call is among its thread's latest. */
  static <T> Future<T> completeOn(Executor wakeUps, Executor callbacks, Future<T> future) {
    Promise<T> unbound = Promise.promise();
    if (future.isComplete()) {
      unbound.complete(future.result(), future.cause());
      return unbound.future();
    }
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    AtomicLong calls = CALLS_OF_THREAD.get();
    long number = calls.incrementAndGet();
    future.onComplete(
        (result, cause) -> {
          Executor queue = calls.get() - number < LATEST_CALLS ? wakeUps : callbacks;
          queue.execute(() -> run(() -> unbound.complete(result, cause), loader));
        });
    return unbound.future();
  }

  /** Returns an executor whose tasks have the calling thread's class loader, and no order. */
  private static Executor executor() {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    return task -> CALLBACKS.execute(() -> run(task, loader));
  }

  /** Returns an executor that keeps the order: on the caller's context, or else here. */
  public static Executor inOrder(Vertx vertx) {
    Context caller = Vertx.currentContext() == null ? null : Contexts.longLived(vertx);
    return caller == null ? new Ordered(executor()) : new ContextExecutor(caller);
  }

  /**
   * Returns the caller's context without its request. A caller without one gets a new context on
   * these threads, which like any other runs one handler at a time, timers included. A handler may
   * call {@code await}, as on a virtual thread. So may a task of its {@code executeBlocking}, which
   * counts against the worker pool of Vert.x.
   */
  public static Context contextOfHandlers(Vertx vertx) {
    if (Vertx.currentContext() != null) {
      return Contexts.longLived(vertx);
    }
    return Contexts.newWorker(vertx, THREADS);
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
