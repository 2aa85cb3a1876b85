package io.vertxraft.cluster.impl.bus;

import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertxraft.impl.logging.Logs;

/**
 * Keeps an outbound interceptor from hiding a failure, such as that of a codec, from the sender.
 * Vert.x does not throw an interceptor's exception to the sender, but gives it to the exception
 * handler at once, on the same thread. From the first failure on, that handler is wrapped in one
 * that throws it.
 */
final class Sends {
  private static final ThreadLocal<RuntimeException> FAILURE = new ThreadLocal<>();

  private Sends() {}

  private record Rethrow(Handler<Throwable> own) implements Handler<Throwable> {
    static Handler<Throwable> around(Handler<Throwable> own) {
      return own instanceof Rethrow ? own : new Rethrow(own);
    }

    @Override
    public void handle(Throwable reported) {
      RuntimeException failure = FAILURE.get();
      FAILURE.remove();
      if (reported == failure) {
        throw failure;
      } else if (own != null) {
        own.handle(reported);
      } else {
        Logs.of(Sends.class).log(System.Logger.Level.ERROR, "unhandled exception", reported);
      }
    }
  }

  /** Passes a message on. */
  static void proceed(Vertx vertx, DeliveryContext<?> delivery) {
    try {
      delivery.next();
    } catch (RuntimeException failure) {
      try {
        wrapHandler(vertx, Vertx.currentContext());
        FAILURE.set(failure);
      } catch (UnsupportedOperationException ignored) {
        // The sender runs on another Vert.x instance, which logs the failure.
      }
      throw failure;
    }
  }

  private static void wrapHandler(Vertx vertx, Context context) {
    if (context != null && context.exceptionHandler() != null) {
      context.exceptionHandler(Rethrow.around(context.exceptionHandler()));
    } else {
      vertx.exceptionHandler(Rethrow.around(vertx.exceptionHandler()));
    }
  }
}
