package io.vertxraft.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits in real time, with limits that a loaded machine meets. */
public final class Await {
  private static final long PATIENCE_SECONDS = Long.getLong("await.seconds", 60);

  private Await() {}

  public static <T> T result(Future<T> future) {
    until(future::isComplete);
    if (future.failed()) {
      throw new AssertionError("the call has failed", future.cause());
    }
    return future.result();
  }

  public static Throwable failure(Future<?> future) {
    until(future::isComplete);
    assertThat(future.failed()).as("failed, instead of %s", future.result()).isTrue();
    return future.cause();
  }

  /** Returns the message of a failure that must have this reason. */
  public static String failure(Future<?> future, CoordinationException.Reason reason) {
    Throwable cause = failure(future);
    assertThat(cause).isInstanceOf(CoordinationException.class);
    assertThat(((CoordinationException) cause).reason()).as(cause.getMessage()).isEqualTo(reason);
    return cause.getMessage();
  }

  public static void until(BooleanSupplier condition) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
    while (!condition.getAsBoolean()) {
      assertThat(System.nanoTime() - deadline).as("the condition holds in time").isNegative();
      LockSupport.parkNanos(1_000_000);
    }
  }
}
