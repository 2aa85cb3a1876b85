package io.vertxraft.cluster.impl.bus;

import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertxraft.logging.Logs;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Keeps an outbound interceptor from hiding a failure, such as that of a codec, from the sender.
 */
final class Sends {
  private Sends() {}

  /**
   * Passes a message on. Vert.x does not throw an interceptor's exception to the sender, but gives
   * it to the exception handler at once, on the same thread. That handler can throw it.
   */
  static void proceed(Vertx vertx, DeliveryContext<?> delivery) {
    try {
      delivery.next();
    } catch (RuntimeException failure) {
      try {
        Context context = Vertx.currentContext();
        if (context != null && context.exceptionHandler() != null) {
          throwWhenReported(failure, context.exceptionHandler(), context::exceptionHandler);
        } else {
          throwWhenReported(failure, vertx.exceptionHandler(), vertx::exceptionHandler);
        }
      } catch (UnsupportedOperationException ignored) {
        // The sender runs on another Vert.x instance, which logs the failure.
      }
      throw failure;
    }
  }

  /** Replaces an exception handler until the failure has been reported. */
  private static void throwWhenReported(
      RuntimeException failure, Handler<Throwable> own, Consumer<Handler<Throwable>> setter) {
    setter.accept(
        reported -> {
          if (reported == failure) {
            setter.accept(own);
            throw failure;
          }
          // Another thread has failed at the same moment.
          Objects.requireNonNullElse(own, Sends::log).handle(reported);
        });
  }

  private static void log(Throwable failure) {
    Logs.of(Sends.class).log(System.Logger.Level.ERROR, "unhandled exception", failure);
  }
}
