package io.vertxraft.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.tools.harness.Await;

/** Asserts the outcomes of calls. Polls, because a future of a closed Vert.x runs no handlers. */
public final class Outcomes {

  private Outcomes() {}

  public static <T> T result(Future<T> future) {
    Await.until("the end of a call", future::isComplete);
    if (future.failed()) {
      throw new AssertionError("the call has failed", future.cause());
    }
    return future.result();
  }

  public static Throwable failure(Future<?> future) {
    Await.until("the end of a call", future::isComplete);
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
}
