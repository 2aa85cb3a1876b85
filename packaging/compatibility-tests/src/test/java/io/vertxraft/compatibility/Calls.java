package io.vertxraft.compatibility;

import io.vertx.core.Future;
import io.vertxraft.examples.harness.Await;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;

/** Blocking calls to a cluster whose leader can change at any time. */
final class Calls {
  private Calls() {}

  static <T> T result(Future<T> future) {
    return Await.result(future.toCompletionStage());
  }

  /** Repeats an idempotent call until it returns. */
  static <T> T retried(Callable<T> call) {
    AtomicReference<T> result = new AtomicReference<>();
    eventually(() -> result.set(call.call()));
    return result.get();
  }

  /** Repeats idempotent calls until they succeed and their assertions pass. */
  static void eventually(Await.Assertions assertions) {
    Await.untilAsserted(
        "a successful call",
        () -> {
          try {
            assertions.check();
          } catch (InterruptedException e) {
            throw e;
          } catch (Exception e) {
            throw new AssertionError(e.getMessage(), e);
          }
        });
  }
}
