package io.vertxraft.impl.context;

import static java.util.Objects.requireNonNull;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.FutureInternal;
import io.vertxraft.spi.RaftScheduler;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/**
 * Creates futures that are bound to the context of the calling thread. Completing a plain {@code
 * Promise.promise()} on that context is not enough: Vert.x runs its {@code timeout}, and that of
 * every future derived from it, on a thread outside Vert.x.
 *
 * <p>A caller without a context gets an unbound future, which still works after Vert.x is closed.
 * The {@code owner} of each method is the executor of the object that is being called.
 */
public final class CallerFutures {
  private CallerFutures() {}

  /** Returns a promise for the caller; allocates no more than {@code Promise.promise()}. */
  public static <T> Promise<T> promise(Executor owner) {
    ContextInternal caller = Contexts.caller(owner);
    return caller == null ? Promise.promise() : caller.promise();
  }

  /** Returns a failed future for the caller. */
  public static <T> Future<T> failed(Executor owner, Throwable cause) {
    ContextInternal caller = Contexts.caller(owner);
    return caller == null ? Future.failedFuture(cause) : caller.failedFuture(cause);
  }

  /** Returns the outcome of {@code future} for the caller: the same future if it is bound so. */
  public static <T> Future<T> bind(Executor owner, Future<T> future) {
    return bindTo(Contexts.caller(owner), future);
  }

  /** As {@link #bind(Executor, Future)}, for objects that the simulator never runs. */
  public static <T> Future<T> bind(Future<T> future) {
    return bindTo(ContextInternal.current(), future);
  }

  /**
   * As {@link #bind(Executor, Future)}, for objects that do not know whether they are simulated.
   * Inside {@code executeBlocking} the future stays unbound, because its handlers would otherwise
   * leave the thread of a simulation that runs there.
   */
  public static <T> Future<T> bindInThread(Future<T> future) {
    ContextInternal caller = ContextInternal.current();
    return caller != null && caller.inThread() ? bindTo(caller, future) : future;
  }

  static <T> Future<T> bindTo(ContextInternal context, Future<T> future) {
    if (context == null || (future instanceof FutureInternal<T> own && own.context() == context)) {
      return future;
    }
    Promise<T> bound = context.promise();
    if (future.isComplete()) {
      // A listener would first go to the context of the other future.
      bound.complete(future.result(), future.cause());
    } else {
      future.onComplete((result, cause) -> complete(bound, result, cause));
    }
    return bound.future();
  }

  /** Runs {@code call} on the owner's context, and completes on the caller's even if it throws. */
  public static <T> Future<T> onContext(RaftScheduler owner, Supplier<Future<T>> call) {
    Executor caller = owner.callerContext();
    Promise<T> promise = promise(owner);
    owner.execute(
        () ->
            Future.succeededFuture()
                .compose(ignored -> call.get())
                .onComplete(
                    (result, cause) -> caller.execute(() -> promise.complete(result, cause))));
    return promise.future();
  }

  /** Calls application code, and returns a failed future if it throws or returns null. */
  @SuppressWarnings("unchecked") // A future only produces values.
  public static <T> Future<T> guarded(Callable<? extends Future<? extends T>> action) {
    try {
      return (Future<T>)
          requireNonNull(action.call(), "the handler returned null instead of a future");
    } catch (Throwable t) {
      return Future.failedFuture(t);
    }
  }

  /** Returns the outcome of {@code future} in a later task of {@code context}. */
  public static <T> Future<T> completeOn(Executor context, Future<T> future) {
    Promise<T> promise = Promise.promise();
    future.onComplete(done -> context.execute(() -> promise.handle(done)));
    return promise.future();
  }

  /** Completes a caller's promise from another context, even if the caller has been undeployed. */
  public static <T> void complete(Promise<T> promise, T result, Throwable cause) {
    try {
      promise.complete(result, cause);
    } catch (RejectedExecutionException closed) {
      // The promise is complete, but its context runs no handlers any more.
    }
  }
}
