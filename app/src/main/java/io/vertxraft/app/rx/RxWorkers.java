package io.vertxraft.app.rx;

import static java.util.Objects.requireNonNull;

import io.reactivex.rxjava3.core.Completable;
import io.reactivex.rxjava3.core.Maybe;
import io.reactivex.rxjava3.disposables.Disposable;
import io.vertx.core.Promise;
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
 * timeout of the attempt disposes the subscription.
 */
public final class RxWorkers {
  private RxWorkers() {}

  /** Returns a worker whose item, if there is one, is the write that ends the task. */
  public static <T> TaskWorker<T> ofMaybe(Function<Task<T>, Maybe<? extends Write<?>>> attempt) {
    requireNonNull(attempt, "attempt");
    return task -> {
      Promise<Write<?>> result = Promise.promise();
      Disposable subscription =
          attempt.apply(task).subscribe(result::complete, result::fail, result::complete);
      task.cancelled().onSuccess(timedOut -> subscription.dispose());
      return result.future();
    };
  }

  /** Returns a worker that ends its task without a write. */
  public static <T> TaskWorker<T> ofCompletable(Function<Task<T>, Completable> attempt) {
    requireNonNull(attempt, "attempt");
    return ofMaybe(task -> attempt.apply(task).toMaybe());
  }
}
