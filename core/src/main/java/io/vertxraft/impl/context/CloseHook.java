package io.vertxraft.impl.context;

import io.vertx.core.Closeable;
import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;

/**
 * Closes an object when its verticle is undeployed or fails to start, or when Vert.x is closed:
 * while there still is a thread that can complete its futures.
 *
 * <p>Vert.x skips the close hooks of a failed verticle if the {@code stop()} of one of its child
 * verticles fails.
 */
public final class CloseHook implements Closeable {
  private static final Object ORDERED_STOP = new Object();
  private static final long CALLS_WAIT_MS = 2_000;

  private final Runnable close;
  private final Future<?> closed;

  private CloseHook(Runnable close, Future<?> closed) {
    this.close = close;
    this.closed = closed;
  }

  /**
   * Closes an object with a context; at once if that is closed already.
   *
   * @param close may be called when the object is closed already
   * @param closed completes when the object is closed, by whomever. Must be bound to no context:
   *     Vert.x may run the hook on the context of a worker that is being undeployed
   */
  public static void add(Context context, Runnable close, Future<?> closed) {
    add(((ContextInternal) context).closeFuture(), close, closed);
  }

  /** As {@link #add}, with Vert.x itself, whichever verticle calls it. */
  static void addToVertx(Vertx vertx, Runnable close, Future<?> closed) {
    add(((VertxInternal) vertx).closeFuture(), close, closed);
  }

  private static void add(CloseFuture owner, Runnable close, Future<?> closed) {
    CloseHook hook = new CloseHook(close, closed);
    if (owner.add(hook)) {
      closed.onComplete(done -> owner.remove(hook));
    } else {
      close.run();
    }
  }

  /** Closes a client with a context, or in the stop sequence if that is no verticle's. */
  public static void addClient(Context owner, Runnable close, Runnable abandon, Future<?> closed) {
    add(owner, finishingCalls(close, abandon, closed), closed);
    if (owner.deploymentID() == null) {
      StopSequence.of(owner.owner())
          .add(
              StopSequence.Phase.CLIENTS,
              limitMs -> {
                close.run();
                return closed;
              },
              closed);
    }
  }

  /** Returns a hook that closes a client, and aborts the calls that do not end soon. */
  public static Runnable finishingCalls(Runnable close, Runnable abandon, Future<?> closed) {
    return () -> {
      close.run();
      StopSequence.after(CALLS_WAIT_MS)
          .onComplete(
              late -> {
                if (!closed.isComplete()) {
                  abandon.run();
                }
              });
    };
  }

  /** Completes when the calling verticle, or else Vert.x, has run its hooks. */
  public static Future<Void> endOfCaller(Vertx vertx) {
    return ((ContextInternal) vertx.getOrCreateContext()).closeFuture().future();
  }

  /** As {@link #add}, with the calling verticle; does nothing outside a verticle. */
  public static void addToCallingVerticle(Runnable close, Future<?> closed) {
    ContextInternal caller = ContextInternal.current();
    if (caller != null && caller.isDeployment()) {
      add(caller, close, closed);
    }
  }

  /**
   * Names the action that stops everything on a context in order. A member that must close before
   * its verticle is undeployed then runs this action instead of closing by itself.
   */
  public static void setOrderedStop(Context context, Runnable stop) {
    context.put(ORDERED_STOP, stop);
  }

  /** Returns the {@linkplain #setOrderedStop ordered stop} of the caller's context, or null. */
  public static Runnable orderedStop() {
    Context caller = ContextInternal.current();
    return caller == null ? null : caller.get(ORDERED_STOP);
  }

  @Override
  public void close(Completable<Void> completion) {
    close.run();
    closed.onComplete(done -> completion.succeed());
  }
}
