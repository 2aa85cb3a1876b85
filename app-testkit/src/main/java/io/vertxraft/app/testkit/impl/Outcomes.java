package io.vertxraft.app.testkit.impl;

import io.vertx.core.Future;
import io.vertxraft.impl.state.Thrown;

/** Takes the results of a state machine that runs on the test's thread. */
public final class Outcomes {
  private Outcomes() {}

  /** Returns a result, or throws an {@link AssertionError} that begins with {@code what}. */
  public static <T> T require(Future<T> future, String what) {
    if (!future.isComplete()) {
      throw new AssertionError(what + " here, because it is asynchronous: use a TestCluster");
    }
    if (future.failed()) {
      throw new AssertionError(
          what + ": " + Thrown.reveal(future.cause().getMessage(), future.cause()), future.cause());
    }
    return future.result();
  }
}
