package io.vertxraft.impl.context;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertxraft.impl.logging.Logs;
import java.util.Arrays;
import java.util.function.Supplier;

/** Delays the end of the JVM until a Vert.x instance has stopped. */
public final class ExitHook {
  private ExitHook() {}

  /** Registers a shutdown hook until Vert.x closes; {@code stop} must have a time limit. */
  public static void add(Vertx vertx, Supplier<Future<Void>> stop) {
    Thread hook = new Thread(Logs.keepingConsole(() -> stop.get().await()), "vertx-raft-stop");
    unlessExiting(() -> Runtime.getRuntime().addShutdownHook(hook));
    ((VertxInternal) vertx)
        .closeFuture()
        .future()
        .onComplete(closed -> unlessExiting(() -> Runtime.getRuntime().removeShutdownHook(hook)));
  }

  private static void unlessExiting(Runnable change) {
    try {
      change.run();
    } catch (IllegalStateException ignored) {
      // The hooks are already running.
    }
  }

  /** The JVM accepts no change of its hooks once it runs them. */
  private static boolean isExiting() {
    try {
      Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
      return false;
    } catch (IllegalStateException exiting) {
      return true;
    }
  }

  /** Returns whether an event loop has called {@code System.exit}, which never returns. */
  public static boolean blocksEventLoop() {
    return isExiting()
        && Thread.getAllStackTraces().entrySet().stream()
            .filter(each -> each.getKey().getName().startsWith("vert.x-eventloop"))
            .flatMap(each -> Arrays.stream(each.getValue()))
            .anyMatch(
                frame ->
                    frame.getClassName().equals("java.lang.Runtime")
                        && frame.getMethodName().equals("exit"));
  }
}
