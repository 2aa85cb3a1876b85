package io.vertxraft.impl.context;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.WorkerPool;
import io.vertxraft.spi.RaftScheduler;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Chooses contexts. Vert.x runs each request on a duplicate of the verticle's context, which
 * carries the request's trace and local data. An object that outlives the request must not keep it.
 */
public final class Contexts {
  private Contexts() {}

  /** Returns the caller's context, or a new one, without the current request. */
  public static Context longLived(Vertx vertx) {
    return withoutRequest(vertx.getOrCreateContext());
  }

  /** Returns the context that {@code context} duplicates, or {@code context} itself. */
  public static Context withoutRequest(Context context) {
    return ((ContextInternal) context).unwrap();
  }

  /** Creates a context on the next event loop. */
  public static Context newEventLoop(Vertx vertx) {
    return ((VertxInternal) vertx).createEventLoopContext();
  }

  /**
   * Runs a task on a context's event loop once that has polled its sockets; here if it is closed.
   */
  @SuppressWarnings("FutureReturnValueIgnored")
  public static void afterIo(Context context, Runnable task) {
    try {
      // Netty takes scheduled tasks only after a poll, even if they have no delay.
      ((ContextInternal) context).nettyEventLoop().schedule(task, 0, TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException closed) {
      task.run();
    }
  }

  /**
   * Creates a worker context on threads that do not belong to Vert.x. Its blocking tasks count
   * against the worker pool of Vert.x.
   */
  static Context newWorker(Vertx vertx, Executor threads) {
    VertxInternal owner = (VertxInternal) vertx;
    SplitWorkerPool pool = new SplitWorkerPool(threads, owner.workerPool().executor());
    ContextInternal context =
        owner
            .contextBuilder()
            .withThreadingModel(ThreadingModel.WORKER)
            .withWorkerPool(new WorkerPool(pool, null))
            .build();
    // The pool's first task must be a handler.
    context.executor().execute(() -> {});
    return context;
  }

  /**
   * Runs a task that never waits, in the internal pool of Vert.x. The worker pool may be full of
   * callers that wait for its result.
   */
  public static <T> Future<T> compute(Vertx vertx, Callable<T> task) {
    return ((ContextInternal) vertx.getOrCreateContext()).executeBlockingInternal(task);
  }

  /** Returns whether Vert.x has begun to close. */
  public static boolean isClosing(Vertx vertx) {
    return ((VertxInternal) vertx).closeFuture().isClosed();
  }

  /** Returns whether Vert.x has a tracer. */
  public static boolean hasTracer(Vertx vertx) {
    return ((VertxInternal) vertx).tracer() != null;
  }

  /** Finds a file as Vert.x does, which also searches the class path. Blocks. */
  public static Path file(Vertx vertx, String path) {
    return ((VertxInternal) vertx).fileResolver().resolve(path).toPath();
  }

  /** Runs {@code action} now, so that the timers and streams it creates belong to no request. */
  public static <T> T outsideRequest(Supplier<T> action) {
    ContextInternal current = ContextInternal.current();
    return current == null || !current.isDuplicate() ? action.get() : as(current.unwrap(), action);
  }

  /**
   * Runs {@code action} now, so that the futures it creates complete even if the caller is
   * undeployed. A worker context stops running handlers then; an event loop does not.
   */
  public static <T> T outsideWorker(Supplier<T> action) {
    ContextInternal current = ContextInternal.current();
    return current == null || current.isEventLoopContext()
        ? action.get()
        : as(current.owner().createEventLoopContext(), action);
  }

  /** Returns where the handlers of a stream that is opened now run: in the caller's request. */
  public static Executor ofStream(RaftScheduler owner) {
    ContextInternal caller = caller(owner);
    return caller != null && caller.isDuplicate()
        ? new ContextExecutor(caller)
        : owner.callerContext();
  }

  /** Returns the current context; null if there is none, or if {@code owner} is simulated. */
  static ContextInternal caller(Executor owner) {
    return owner instanceof VertxExecutor ? ContextInternal.current() : null;
  }

  /** Runs {@code action} on this thread, with {@code context} as the current one. */
  public static <T> T as(ContextInternal context, Supplier<T> action) {
    // The end of a nested dispatch sets the loader of the outer context, not that of the thread.
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    ContextInternal previous = context.beginDispatch();
    try {
      return action.get();
    } finally {
      context.endDispatch(previous);
      Thread.currentThread().setContextClassLoader(loader);
    }
  }
}
