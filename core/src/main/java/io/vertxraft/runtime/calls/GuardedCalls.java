package io.vertxraft.runtime.calls;

import io.vertx.core.Future;
import java.util.function.Supplier;

/** Calls application and plug-in code that may throw instead of returning a failed future. */
public final class GuardedCalls {
  private GuardedCalls() {}

  /** Returns the call's future, or a failed future if the call throws. */
  public static <T> Future<T> guarded(Supplier<Future<T>> call) {
    // compose turns a thrown exception into a failure.
    return Future.succeededFuture().compose(ignored -> call.get());
  }
}
