package io.vertxraft.peer.impl;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextBuilder;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertxraft.impl.context.CloseHook;
import io.vertxraft.impl.context.Contexts;
import java.util.concurrent.Callable;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Context operations that Vert.x offers only on its internal types. */
public final class EventLoops {
  private static final long CLOSING_SECONDS = 2;

  private EventLoops() {}

  /** Creates a context on the next event loop. It belongs to no verticle. */
  public static Context newContext(Vertx vertx) {
    return ((VertxInternal) vertx).createEventLoopContext();
  }

  /**
   * Creates a context whose sockets stay open while Vert.x runs its close hooks. It shares the
   * event loop on which a client of the same caller runs, so that a call needs no thread switch.
   */
  public static Context newLastingContext(Vertx vertx) {
    ContextBuilder builder =
        ((VertxInternal) vertx).contextBuilder().withCloseFuture(new CloseFuture());
    Context caller = Contexts.longLived(vertx);
    return caller.isEventLoopContext()
        ? builder.withEventLoop(internal(caller).nettyEventLoop()).build()
        : builder.build();
  }

  /** Returns the channel of a connection, or null if Vert.x does not reveal it. */
  public static Channel channelOf(HttpConnection connection) {
    return connection instanceof ConnectionBase base ? base.channel() : null;
  }

  /** Creates a context on the next event loop, whose sockets close with those of another. */
  public static Context newContextBeside(Context other) {
    ContextInternal owner = internal(other);
    return owner.owner().contextBuilder().withCloseFuture(owner.closeFuture()).build();
  }

  /** Returns the event loop context that runs the caller, or null. */
  public static Context current() {
    Context context = Vertx.currentContext();
    return context != null && context.isEventLoopContext() && internal(context).inThread()
        ? context
        : null;
  }

  /** Returns whether tasks wait for a context's event loop. */
  public static boolean hasTasks(Context context) {
    return internal(context).nettyEventLoop() instanceof SingleThreadEventExecutor loop
        && loop.pendingTasks() > 0;
  }

  /** Returns a promise whose handlers run on {@code context}. */
  public static <T> Promise<T> promise(Context context) {
    return internal(context).promise();
  }

  /** Returns a promise whose handlers run on the caller's context. */
  public static <T> Promise<T> callerPromise(Vertx vertx) {
    return ((VertxInternal) vertx).promise();
  }

  /** Returns a succeeded future whose handlers run on {@code context}. */
  public static <T> Future<T> succeededFuture(Context context) {
    return internal(context).succeededFuture();
  }

  /** Returns {@code context} as the type that the methods of {@code WireProtocol} declare. */
  public static ContextInternal internal(Context context) {
    return (ContextInternal) context;
  }

  /**
   * Runs a task on a worker thread, in order. If Vert.x is closed meanwhile, the result is dropped,
   * where {@link Context#executeBlocking} would log "Caught unexpected Throwable".
   */
  public static <T> Future<T> blocking(Context context, Callable<T> task) {
    Promise<T> result = promise(context);
    Future<Boolean> unused =
        context.executeBlocking(
            () -> {
              Future<T> outcome = call(task);
              try {
                context.runOnContext(v -> result.handle(outcome));
                return true;
              } catch (RejectedExecutionException e) {
                return false;
              }
            });
    return result.future();
  }

  private static <T> Future<T> call(Callable<T> task) {
    try {
      return Future.succeededFuture(task.call());
    } catch (Exception | LinkageError e) {
      return Future.failedFuture(e);
    }
  }

  /**
   * Limits the wait for a client or server to close. Vert.x waits for connection attempts and for
   * unwritten data, which takes as long as the other end likes.
   */
  public static Future<Void> closedSoon(Future<Void> closing) {
    return closing.timeout(CLOSING_SECONDS, TimeUnit.SECONDS).otherwiseEmpty();
  }

  /**
   * Creates an HTTP client that closes with the caller's context, within the limit of {@link
   * #closedSoon}. In Vert.x 5.2, a client may never finish closing if a connection attempt ends at
   * the same moment, and {@link Vertx#close} would wait for it forever.
   *
   * @param released bound to no context; the caller completes it after closing the client itself
   */
  public static <T> T createClosingSoon(Supplier<T> factory, Promise<Void> released) {
    ContextInternal caller = ContextInternal.current();
    if (caller.closeFuture().isClosed()) {
      // Vert.x runs its hooks before it stops the verticles, which may still need to connect.
      return factory.get();
    }
    CloseFuture hooks = new CloseFuture();
    ContextInternal detached =
        caller
            .owner()
            .contextBuilder()
            .withEventLoop(caller.nettyEventLoop())
            .withClassLoader(caller.classLoader())
            .withCloseFuture(hooks)
            .build();
    T client = Contexts.as(detached, factory);
    Runnable close = () -> closedSoon(hooks.close()).onComplete(done -> released.tryComplete());
    CloseHook.add(caller, close, released.future());
    return client;
  }

  /**
   * Closes a socket and discards unwritten data. {@link NetSocket#close} flushes first, which never
   * completes if the peer does not read.
   */
  public static void abort(NetSocket socket) {
    ChannelFuture unused = ((NetSocketInternal) socket).channelHandlerContext().close();
  }
}
