package io.vertxraft.app.impl.model;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.app.impl.format.JsonState;
import io.vertxraft.app.impl.model.Timers.Timer;
import io.vertxraft.app.impl.service.Expiry;
import io.vertxraft.app.impl.service.TaskView;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.impl.state.ConvertingState.ConversionFailure;
import io.vertxraft.impl.state.EvaluatingState;
import io.vertxraft.impl.state.TimedState;
import io.vertxraft.impl.state.WorkerRecords;
import java.util.List;
import java.util.Optional;

/**
 * The part of a {@link ModelStateMachine} that evaluates transactions on a leader's fork, and
 * applies their effects on every member.
 */
public final class ModelEvaluation implements EvaluatingState, TimedState {
  private final ModelStateMachine<?> machine;
  private final Model<?> model;
  private final StartCheck startCheck;
  private final StateLayers layers;
  private final TaskFeed tasks;

  /** Null unless this member has evaluated the latest entries. */
  private volatile Evaluator<?> evaluator;

  /** The earliest deadline of a row. */
  private volatile long nextDeadlineMs = Long.MAX_VALUE;

  ModelEvaluation(
      ModelStateMachine<?> machine, Model<?> model, StartCheck startCheck, StateLayers layers) {
    this.machine = machine;
    this.model = model;
    this.startCheck = startCheck;
    this.layers = layers;
    this.tasks = new TaskFeed(this::evaluateRecord, newReport(List.of()), newReport(List.of()));
  }

  <T> TaskReport<T> newReport(T first) {
    return new TaskReport<>(layers, this::appliedTasks, first);
  }

  private TaskView appliedTasks() {
    ManagedState<?> rows = machine.replica().managed();
    return rows == null ? TaskView.EMPTY : TaskView.of(rows, tasks.view().timeMs());
  }

  /** Returns the committed tasks; may be called on any thread. */
  public TaskFeed tasks() {
    return tasks;
  }

  @Override
  public boolean evaluatesAt(int applicationVersion) {
    return model.at(applicationVersion).isTransactional();
  }

  @Override
  public boolean usesTimeOfDay() {
    return true;
  }

  @Override
  public boolean actsByItself() {
    return model.actsByItself();
  }

  @Override
  public Optional<WorkerRecords> workerRecords() {
    return model.taskTags().isEmpty() ? Optional.empty() : Optional.of(tasks);
  }

  @Override
  public void servesAsLeader(boolean serves) {
    tasks.leads(serves);
  }

  /** A declaration before the check would hide a rename from it. */
  @Override
  public boolean hasBackgroundWork() {
    Replica<?> replica = machine.replica();
    if (!replica.model().isTransactional() || !startCheck.isDone()) {
      return false;
    }
    Evaluator<?> current = evaluator;
    ManagedState<?> rows = replica.managed();
    return (current != null && current.deletion() != null)
        || (rows != null && !Declarations.due(rows).isEmpty())
        || (rows != null
            && layers.freezes().due(rows, replica.revisions().formatVersion()).isPresent());
  }

  @Override
  public boolean awaitsApply() {
    Evaluator<?> current = evaluator;
    return current != null && current.hasUnappliedFreeze();
  }

  /** A release that does not fit the state must not delete from it. */
  @Override
  public long nextDeadlineMs() {
    return startCheck.isDone() ? nextDeadlineMs : Long.MAX_VALUE;
  }

  @Override
  public void restart() {
    evaluator = machine.fork(tasks);
  }

  @Override
  public Buffer evaluate(Moment at, long sessionId, Buffer command, int bytesMax) {
    return ifIntact(evaluator.evaluate(at, sessionId, command, bytesMax));
  }

  @Override
  public Buffer evaluateDue(Moment at) {
    return ifIntact(evaluator.evaluateDue(at));
  }

  @Override
  public Buffer evaluateBackground(Moment at) {
    return ifIntact(evaluator.evaluateBackground(at));
  }

  private Buffer evaluateRecord(Moment at) {
    return ifIntact(evaluator.evaluateRecord(at));
  }

  /** A handler may have caught a failed read, which must not decide its outcome. */
  private Buffer ifIntact(Buffer effects) {
    layers.requireIntact();
    return effects;
  }

  @Override
  public String evaluating() {
    Evaluator<?> current = evaluator;
    return current == null ? "a handler" : "the handler of " + current.subject();
  }

  @Override
  public TimedState.Timers timers() {
    Evaluator<?> current = evaluator;
    return current == null ? machine.replica().timers() : current.timers();
  }

  // --- the fork and the applied state -----------------------------------------------------------

  /** Returns the evaluator of this member's fork, or null if it has none; any thread may ask. */
  Evaluator<?> evaluator() {
    return evaluator;
  }

  void discardFork() {
    evaluator = null;
  }

  /**
   * Applies a command to a transactional replica, and returns its reply.
   *
   * @throws ConversionFailure if this release cannot run the group
   */
  Buffer applyEffects(Command command) {
    Replica<?> replica = machine.replica();
    replica.revisions().formatVersion(command.formatVersion());
    if (command.isSessionEnd()) {
      Timer end = Timer.ofSessionEnd(command.sessionId(), command.timeMs(), command.index());
      replica.timers().add(end);
      if (evaluator != null) {
        evaluator.add(end);
      }
    }
    if (command.isNotification()) {
      return Fork.NO_REPLY;
    } else if (!Effects.isIn(command.payloadView())) {
      throw new ConversionFailure(
          "the log has the writes of a model that runs on every member, but this one is"
              + " transactional: give it a higher version, and pass the managed model to after; the"
              + " data is unchanged. If that model was created by RaftModel.json: "
              + JsonState.STEPS,
          null);
    }
    ManagedState.Version rows = evaluator == null ? null : evaluator.take(command);
    if (rows == null) {
      // Another member leads, and the fork would keep old rows on the heap.
      evaluator = null;
    }
    return EffectsApplication.apply(replica, command, rows, startCheck, machine::flush);
  }

  /** Shows the deadlines and tasks of a transactional replica to other threads. */
  void publishWork(long timeMs) {
    ManagedState<?> rows = machine.replica().managed();
    nextDeadlineMs = rows.lacksIndexes() ? Long.MAX_VALUE : new Expiry(rows).nextDeadlineMs();
    tasks.publish(TaskView.of(rows, timeMs));
  }

  /** Discards the fork, the deadlines and the tasks, before a load. */
  void discardWork() {
    discardFork();
    nextDeadlineMs = Long.MAX_VALUE;
    tasks.publish(TaskView.EMPTY);
  }
}
