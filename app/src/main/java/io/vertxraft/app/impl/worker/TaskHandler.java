package io.vertxraft.app.impl.worker;

import static io.vertxraft.impl.text.Text.format;
import static java.util.Objects.requireNonNull;

import io.vertx.core.Future;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.Task;
import io.vertxraft.app.TaskWorker;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.AttemptEnd;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.service.TaskView;
import java.util.function.LongUnaryOperator;

/**
 * The worker of one tag, with its options: turns a stored task into the report of an attempt.
 *
 * @param <T> the type of the tasks' values
 */
public final class TaskHandler<T> {
  /** A task fails at so many interruptions in a row. */
  private static final int INTERRUPTIONS_MAX = 6;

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

  /** Returns a task as its worker receives it. */
  public Task<T> decode(TaskView.Entry task, String groupId) {
    T value = type.cast(registered.decode(task.row().payload()));
    return new Task<>(task.id(), value, task.row().attempts() + 1, groupId);
  }

  /** Calls the worker, and returns its encoded write or null. Never throws. */
  public Future<Frame> run(TaskView.Entry task, String groupId) {
    try {
      return requireNonNull(
              worker.run(decode(task, groupId)), "the worker returned null instead of a future")
          .map(this::encode);
    } catch (Throwable thrown) {
      return Future.failedFuture(thrown);
    }
  }

  private Frame encode(Write<?> result) {
    if (result instanceof Idempotent) {
      throw new IllegalArgumentException(
          "the worker returned an Idempotent write: remove the key, since it is applied once anyway");
    }
    return result == null ? null : Frame.of(model.registered(Kind.WRITE, result), result);
  }

  /**
   * Returns the report of an attempt.
   *
   * @param failure null if the worker has succeeded
   * @param random returns a number below its argument
   */
  public AttemptEnd report(
      TaskView.Entry task, Frame result, Throwable failure, LongUnaryOperator random) {
    int attempt = task.row().attempts() + 1;
    long backoffMs = attempt < options.getAttemptsMax() ? backoffMs(attempt, random) : -1;
    AttemptEnd end = new AttemptEnd(task.key(), attempt, backoffMs, null, result);
    return failure == null ? end : end.failed(failure.toString());
  }

  /**
   * Returns the report that a leader has left a task due. It may not have begun, so this uses none
   * of its attempts. It may also have ended that leader's process, so the wait grows quickly.
   */
  AttemptEnd interruption(TaskView.Entry task, LongUnaryOperator random) {
    int number = task.row().interruptions() + 1;
    long waitMs = number < INTERRUPTIONS_MAX ? jittered(1_000L << (2 * (number - 1)), random) : -1;
    String error = format("the leader has changed while the task was due (%d in a row)", number);
    return new AttemptEnd(task.key(), -number, waitMs, error, null);
  }

  private long backoffMs(int attempt, LongUnaryOperator random) {
    double doubled = Math.scalb((double) options.getBackoffMs(), attempt - 1);
    return jittered((long) Math.min(doubled, (double) options.getBackoffMsMax()), random);
  }

  private static long jittered(long fullMs, LongUnaryOperator random) {
    return fullMs - random.applyAsLong(fullMs / 2 + 1);
  }
}
