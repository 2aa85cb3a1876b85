package io.vertxraft.cluster;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.vertx.core.Future;
import java.util.function.BooleanSupplier;

/** Waits for futures and conditions, with a limit that suits a loaded machine. */
public final class Waiting {
  private static final long LIMIT_SECONDS = 60;

  private Waiting() {}

  /** Returns the result of a future, or throws its failure. */
  public static <T> T await(Future<T> future) {
    until("the future completes", future::isComplete);
    if (future.failed()) {
      throw future.cause() instanceof RuntimeException cause
          ? cause
          : new IllegalStateException(future.cause());
    }
    return future.result();
  }

  public static void until(String what, BooleanSupplier condition) {
    long deadline = System.nanoTime() + SECONDS.toNanos(LIMIT_SECONDS);
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        throw new AssertionError("timed out waiting until " + what);
      }
      java.util.concurrent.locks.LockSupport.parkNanos(MILLISECONDS.toNanos(2));
    }
  }
}
