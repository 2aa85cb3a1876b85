package io.vertxraft.compatibility;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertxraft.app.RaftApp;
import io.vertxraft.tools.harness.Await;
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

  /** Returns a member's events after one revision, up to that of another event. */
  static JsonArray events(RaftApp<?> app, long after, long last) {
    JsonArray events = new JsonArray();
    Promise<Void> complete = Promise.promise();
    app.events(after)
        .exceptionHandler(complete::tryFail)
        .handler(
            event -> {
              if (!complete.future().isComplete()) {
                events.add(event.revision() + " " + event.value());
              }
              if (event.revision() >= last) {
                complete.tryComplete();
              }
            });
    result(complete.future());
    return events;
  }
}
