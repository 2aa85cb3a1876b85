package io.vertxraft.coordination.impl.host;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertxraft.impl.context.CallbackThreads;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.impl.context.Deployments;
import java.util.concurrent.Callable;
import java.util.concurrent.RejectedExecutionException;

/** Runs application code, and completes the application's futures, on its own contexts. */
public final class Callers {
  private Callers() {}

  /** Returns the caller's context, as one of {@code vertx}; null if it has none. */
  public static Context contextOrNull(Vertx vertx) {
    return Vertx.currentContext() == null ? null : vertx.getOrCreateContext();
  }

  /** Returns a promise whose listeners run on a context, or anywhere for null. */
  static <T> Promise<T> promise(Context context) {
    return context == null ? Promise.promise() : ((ContextInternal) context).promise();
  }

  /** Returns the outcome of a future on the caller's context, or on the {@link CallbackThreads}. */
  public static <T> Future<T> bind(Vertx vertx, Future<T> future) {
    Context caller = contextOrNull(vertx);
    if (caller == null) {
      return CallbackThreads.forCaller(future);
    }
    Promise<T> bound = promise(caller);
    future.onComplete((result, cause) -> CallerFutures.complete(bound, result, cause));
    return bound.future();
  }

  /** Runs an action on a context. The result is bound to no context, and fails if it throws. */
  public static <T> Future<Void> run(Context context, Callable<Future<T>> action) {
    Promise<Void> done = Promise.promise();
    try {
      context.runOnContext(
          ignored -> CallerFutures.guarded(action).<Void>mapEmpty().onComplete(done));
    } catch (RejectedExecutionException e) {
      done.fail(e);
    }
    return done.future();
  }

  /** Calls an action at once, on this thread, with a context as the current one. */
  static <T> Future<T> call(Context task, Callable<Future<T>> action) {
    return Contexts.as((ContextInternal) task, () -> CallerFutures.guarded(action));
  }

  /** Returns whether a context's verticle is being undeployed, or its Vert.x is closing. */
  public static boolean isClosing(Context context) {
    return ((ContextInternal) context).closeFuture().isClosed()
        || ((VertxInternal) context.owner()).closeFuture().isClosed()
        || Deployments.isUndeploying(context);
  }

  /** Returns {@link #isClosing(Context)} for the caller; false on a thread without a context. */
  public static boolean isClosing() {
    Context current = Vertx.currentContext();
    return current != null && isClosing(current);
  }

  /**
   * Returns a context for one task, which its asynchronous steps keep, as those of a request do.
   */
  public static Context forTask(Context context) {
    return ((ContextInternal) context).duplicate(true);
  }
}
