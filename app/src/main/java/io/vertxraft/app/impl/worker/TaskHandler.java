package io.vertxraft.app.impl.worker;

import static io.vertxraft.impl.text.Text.format;
import static java.util.Objects.requireNonNull;

import io.vertx.core.Future;
import io.vertxraft.app.Task;
import io.vertxraft.app.TaskWorker;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.AttemptEnd;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.KeyedWrite;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.service.StoredTask;
import java.util.function.LongUnaryOperator;

/**
 * The worker of one tag, with its options: turns a stored task into the report of an attempt.
 *
 * @param <T> the type of the tasks' values
 */
public final class TaskHandler<T> {
  private final Model<?> model;
  private final Class<T> type;
  private final Registered<?> registered;
  private final WorkerOptions options;
  private final TaskWorker<T> worker;

  /**
   * Copies the options.
   *
   * @throws IllegalArgumentException if the class is no task of the model
   */
  public TaskHandler(Model<?> model, Class<T> type, WorkerOptions options, TaskWorker<T> worker) {
    this.model = model;
    this.type = requireNonNull(type, "type");
    this.registered = model.registeredClass(Kind.TASK, type);
    this.options = new WorkerOptions(options);
    this.worker = requireNonNull(worker, "worker");
  }

  public String tag() {
    return registered.tag();
  }

  WorkerOptions options() {
    return options;
  }

  /** Returns the error for a second worker of this tag. */
  public IllegalStateException duplicate() {
    return new IllegalStateException(
        format("%s has a worker already: keep one, and raise its concurrency", registered));
  }

  /** Returns the next attempt of a task, as its worker receives it. */
  public Task<T> decode(StoredTask task, String groupId, Future<Void> cancelled) {
    T value = type.cast(registered.decode(task.row().payload()));
    return new Task<>(task.id(), value, task.attempt(), groupId, cancelled);
  }

  /** Calls the worker. Never throws. */
  public Future<? extends Write<?>> run(StoredTask task, String groupId, Future<Void> cancelled) {
    try {
      return requireNonNull(
          worker.run(decode(task, groupId, cancelled)),
          "the worker returned null instead of a future");
    } catch (Throwable thrown) {
      return Future.failedFuture(thrown);
    }
  }

  /** Returns the report of a success. A result that is unusable fails the task for good. */
  public AttemptEnd success(StoredTask task, Write<?> result) {
    try {
      // Only a leader of release 0.0.10 reads the wait, if the result fails.
      return new AttemptEnd(
          task.name(), task.attempt(), backoffMs(task, bound -> 0), null, encode(result));
    } catch (RuntimeException unusable) {
      String error = "its result cannot be encoded: " + unusable.getMessage();
      return new AttemptEnd(task.name(), task.attempt(), AttemptEnd.LAST, error, null);
    }
  }

  private Frame encode(Write<?> result) {
    if (KeyedWrite.hasKey(result)) {
      throw new IllegalArgumentException(
          "the worker returned an Idempotent write: remove the key, since it is applied once anyway");
    }
    return result == null ? null : Frame.of(model.registered(Kind.WRITE, result), result);
  }

  /**
   * Returns the report of a failed attempt.
   *
   * @param random returns a number below its argument
   */
  public AttemptEnd failure(StoredTask task, String error, LongUnaryOperator random) {
    return new AttemptEnd(task.name(), task.attempt(), backoffMs(task, random), error, null);
  }

  private long backoffMs(StoredTask task, LongUnaryOperator random) {
    if (task.attempt() >= options.getAttemptsMax()) {
      return AttemptEnd.LAST;
    }
    double doubled = Math.scalb((double) options.getBackoffMs(), task.attempt() - 1);
    long fullMs = (long) Math.min(doubled, (double) options.getBackoffMsMax());
    return fullMs - random.applyAsLong(fullMs / 2 + 1);
  }
}
