package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.impl.model.Fork.Outcome;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.StateSize.Room;
import io.vertxraft.app.impl.service.QueueMark;
import io.vertxraft.app.impl.service.StoredTask;
import io.vertxraft.app.impl.service.TaskRow;
import io.vertxraft.app.impl.service.TaskState;
import io.vertxraft.app.impl.service.Tasks;
import io.vertxraft.impl.process.OutOfMemory;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Records the outcomes of attempts on a leader's fork. A success is never undone: if its result
 * cannot be applied, that is stored and repeated. Confined to the state machine's context.
 *
 * @param <S> the type of the state
 */
final class TaskRecords<S> {
  /** The argument of the handler for a task that has failed for good. */
  record Failure(Object task, String error) {}

  private static final Outcome UNCHANGED = new Outcome(null, null);

  private final Fork<S> fork;
  private final Tasks tasks;

  TaskRecords(Fork<S> fork) {
    this.fork = fork;
    this.tasks = fork.tasks();
  }

  /** Returns the effects of a report, which change nothing if it is outdated. */
  Buffer report(AttemptEnd end, Moment at) {
    fork.begin(AttemptEnd.TAG);
    Outcome outcome =
        tasks
            .at(at)
            .find(end.name())
            .map(
                task -> end.error() == null ? succeed(task, end.result(), at) : fail(task, end, at))
            .orElse(UNCHANGED);
    return outcome.isUndone()
        ? fork.onlyReply(Fork.NO_REPLY, at, at.entryBytesMax())
        : fork.pending(outcome);
  }

  private Outcome succeed(StoredTask task, Frame result, Moment at) {
    if (result == null) {
      return change(at, Room.UNLIMITED, call -> tasks.end(task, at, call.effects()));
    }
    Outcome outcome = apply(task, result, at, Room.RESERVE);
    // A second success does not displace the stored one.
    return outcome.isUndone() && task.state() != TaskState.APPLYING
        ? postpone(task, QueueMark.applying(at.wallMs(), result.toBuffer()), outcome, at)
        : outcome;
  }

  /**
   * Repeats a stored result.
   *
   * @param concurrency the number of results that may be waiting for room
   * @return undone if the task must keep its place, and hold up its tag
   */
  Outcome resume(StoredTask task, int concurrency, Moment at) {
    Room room = Room.ofStoredResult(task.mark().json().length, concurrency);
    Outcome outcome = apply(task, Frame.parse(task.mark().result()), at, room);
    return outcome.isUndone() ? postpone(task, task.mark(), outcome, at) : outcome;
  }

  private Outcome apply(StoredTask task, Frame result, Moment at, Room room) {
    fork.begin(result.tag());
    return run(
        at,
        room,
        call -> {
          Registered<S> write = fork.model().tagged(Kind.WRITE, result.tag());
          int needed = Math.max(write.since(), result.since());
          if (needed > at.applicationVersion()) {
            throw new NeedsUpgrade(
                format(
                    "a worker's result needs version %d, but the group is at version %d: run"
                        + " version %1$d on all members",
                    needed, at.applicationVersion()));
          }
          tasks.end(task, at, call.effects());
          fork.handle(write, result.payload(), call, UnaryOperator.identity());
        });
  }

  /** Stores a result that was undone, unless it was refused. */
  private Outcome postpone(StoredTask task, QueueMark result, Outcome undone, Moment at) {
    boolean isBrief = StateSize.isFull(undone.cause()) || undone.cause() instanceof DisputedTime;
    if (!isBrief) {
      CommandRefusedException refusal = refusalIn(undone, at);
      String why = refusal.kind() + ": " + refusal.getMessage();
      if (Fork.isFinal(refusal)) {
        return failForResult(task, "its result was refused: " + why, at);
      }
      TaskRow later =
          task.row()
              .withError(AttemptEnd.shortened("its result was not applied: " + why), at)
              .dueIn(Fork.POSTPONED_MS, at);
      Outcome moved =
          change(at, Room.RESERVE, call -> tasks.requeue(task, later, result, call.effects()));
      if (!moved.isUndone()) {
        return moved;
      }
    }
    if (task.state() == TaskState.APPLYING) {
      return UNCHANGED;
    }
    Outcome stored = change(at, Room.UNLIMITED, call -> store(task, result, call));
    return stored.isUndone()
        ? failForResult(task, "its result can neither be applied now nor be stored", at)
        : stored;
  }

  /** A late result has no place at the front of the queue, unlike that of a running attempt. */
  private void store(StoredTask task, QueueMark result, HandlerCall call) {
    if (task.state() == TaskState.RUNNING) {
      tasks.mark(task, result, call.effects());
    } else {
      tasks.requeue(task, task.row().dueIn(0, call.moment()), result, call.effects());
    }
  }

  /** A record must be made even if a handler has run out of memory, or it would be repeated. */
  private CommandRefusedException refusalIn(Outcome undone, Moment at) {
    return OutOfMemory.in(undone.cause()) == null
        ? fork.refusalIn(undone, at)
        : fork.report(undone, at, "the call has no effect");
  }

  private Outcome failForResult(StoredTask task, String error, Moment at) {
    if (!fork.applied().isProbed()) {
      String text =
          format("the task %s has failed, because %s was refused", task.name(), fork.subject());
      fork.applied().failures().log(AttemptEnd.TAG + task.tag(), text, null, at.timeMs());
    }
    return recordFailure(task, AttemptEnd.shortened(error), AttemptEnd.LAST, at);
  }

  /** Records a failed attempt, unless its failure or a success is recorded already. */
  Outcome fail(StoredTask task, AttemptEnd end, Moment at) {
    boolean isOpen = task.state() == TaskState.WAITING || task.state() == TaskState.RUNNING;
    return isOpen && end.attempt() == task.attempt()
        ? recordFailure(task, end.error(), end.backoffMs(), at)
        : UNCHANGED;
  }

  private Outcome recordFailure(StoredTask task, String error, long backoffMs, Moment at) {
    boolean isLast = backoffMs == AttemptEnd.LAST;
    Outcome handled = isLast ? handleFailure(task, error, at) : UNCHANGED;
    if (!handled.isUndone()) {
      return handled;
    }
    TaskRow row =
        task.row()
            .withAttempts(task.attempt())
            .withError(error, at)
            .dueIn(Math.max(0, backoffMs), at);
    Outcome detailed = change(at, Room.LIMIT, call -> replace(task, row, isLast, call));
    // A full state records a failure too, or the task would hold up the others.
    return detailed.isUndone()
        ? change(at, Room.UNLIMITED, call -> replace(task, row.withoutDetails(), isLast, call))
        : detailed;
  }

  private void replace(StoredTask task, TaskRow row, boolean isLast, HandlerCall call) {
    if (isLast) {
      tasks.fail(task, row, call.effects());
    } else {
      tasks.requeue(task, row, QueueMark.WAITING, call.effects());
    }
  }

  /** Ends a task by the model's handler for its final failure, if there is one and it succeeds. */
  private Outcome handleFailure(StoredTask task, String error, Moment at) {
    Model<S> model = fork.model();
    Registered<S> type =
        model.has(Kind.TASK, task.tag()) ? model.tagged(Kind.TASK, task.tag()) : null;
    if (type == null || type.handler() == null) {
      return UNCHANGED;
    }
    fork.begin(task.tag());
    Outcome outcome =
        run(
            at,
            Room.RESERVE,
            call -> {
              tasks.end(task, at, call.effects());
              fork.handle(type, task.row().payload(), call, value -> new Failure(value, error));
            });
    if (outcome.isUndone() && !(outcome.cause() instanceof CommandRefusedException)) {
      fork.report(outcome, at, "the task stays as a failed one");
    }
    return outcome;
  }

  /** Runs a transaction without a handler. */
  private Outcome change(Moment at, Room room, Consumer<HandlerCall> changes) {
    fork.begin(AttemptEnd.TAG);
    return run(at, room, changes);
  }

  private Outcome run(Moment at, Room room, Consumer<HandlerCall> changes) {
    return fork.run(
        fork.newCall(at, 0, false, at.entryBytesMax()),
        room,
        call -> {
          changes.accept(call);
          return Fork.NO_REPLY;
        });
  }
}
