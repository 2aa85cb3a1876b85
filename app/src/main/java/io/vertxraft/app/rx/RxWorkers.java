package io.vertxraft.app.rx;

import static java.util.Objects.requireNonNull;

import io.reactivex.rxjava3.core.Completable;
import io.reactivex.rxjava3.core.Maybe;
import io.vertx.rxjava3.MaybeHelper;
import io.vertxraft.app.Task;
import io.vertxraft.app.TaskWorker;
import io.vertxraft.app.Write;
import java.util.function.Function;

/**
 * Creates {@linkplain TaskWorker workers} from RxJava sources:
 *
 * <pre>{@code
 * app.worker(Deliver.class, RxWorkers.ofCompletable(task -> rxSend(task.id(), task.value())));
 * }</pre>
 *
 * <p>Each attempt calls the function and subscribes on an event loop. An error fails the attempt. A
 * timeout of the attempt does not dispose the subscription.
 */
public final class RxWorkers {
  private RxWorkers() {}

  /** Returns a worker whose item, if there is one, is the write that ends the task. */
  public static <T> TaskWorker<T> ofMaybe(Function<Task<T>, Maybe<? extends Write<?>>> attempt) {
    requireNonNull(attempt, "attempt");
    return task -> MaybeHelper.toFuture(attempt.apply(task));
  }

  /** Returns a worker that ends its task without a write. */
  public static <T> TaskWorker<T> ofCompletable(Function<Task<T>, Completable> attempt) {
    requireNonNull(attempt, "attempt");
    return ofMaybe(task -> attempt.apply(task).toMaybe());
  }
}
