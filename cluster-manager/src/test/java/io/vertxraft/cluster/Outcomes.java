package io.vertxraft.cluster;

import io.vertx.core.Future;
import io.vertxraft.tools.harness.Await;

/** Unwraps futures. Polls, because a future of a closed Vert.x runs no handlers. */
public final class Outcomes {

  private Outcomes() {}

  /** Returns the result of a future, or throws its failure. */
  public static <T> T await(Future<T> future) {
    Await.until("the end of a call", future::isComplete);
    if (future.failed()) {
      throw future.cause() instanceof RuntimeException cause
          ? cause
          : new IllegalStateException(future.cause());
    }
    return future.result();
  }
}
