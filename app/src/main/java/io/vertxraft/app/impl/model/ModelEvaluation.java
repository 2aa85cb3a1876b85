package io.vertxraft.app.impl.model;


import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.state.EvaluatingState;
import io.vertxraft.impl.state.TimedState;
import io.vertxraft.impl.state.WorkerRecords;
import java.util.Optional;

/**
 * The part of a {@link ModelStateMachine} that evaluates transactions on a leader's fork. It is a
 * superclass, because core looks for its interfaces on the state machine itself.
 *
 * @param <S> the type of the state
 */
abstract class ModelEvaluation<S> implements EvaluatingState, TimedState {
  final Model<S> model;
  final StartCheck startCheck = new StartCheck();
  final TaskFeed tasks = new TaskFeed(this::evaluateRecord);

  /** Null unless the running model is transactional. */
  volatile Transactions transactions;

  /** The earliest deadline of a row. */
  volatile long nextDeadlineMs = Long.MAX_VALUE;

  ModelEvaluation(Model<S> model) {
    this.model = model;
  }

  /** Returns the applied state, which a load or a conversion replaces; any thread may ask. */
  abstract Replica<?> replica();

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
    Transactions current = transactions;
    return current != null && startCheck.isDone() && current.hasDeclarations();
  }

  /** A release that does not fit the state must not delete from it. */
  @Override
  public long nextDeadlineMs() {
    return startCheck.isDone() ? nextDeadlineMs : Long.MAX_VALUE;
  }

  @Override
  public Buffer evaluate(Moment at, long sessionId, Buffer command, int bytesMax) {
    return transactions.evaluator().evaluate(at, sessionId, command, bytesMax);
  }

  @Override
  public Buffer evaluateDue(Moment at) {
    return transactions.evaluator().evaluateDue(at);
  }

  @Override
  public Buffer evaluateBackground(Moment at) {
    return transactions.evaluator().evaluateBackground(at);
  }

  private Buffer evaluateRecord(Moment at) {
    return transactions.evaluator().evaluateRecord(at);
  }

  @Override
  public String evaluating() {
    Transactions current = transactions;
    Evaluator<?> evaluator = current == null ? null : current.evaluator();
    return evaluator == null ? "a handler" : "the handler of " + evaluator.subject();
  }

  @Override
  public TimedState.Timers timers() {
    Transactions current = transactions;
    Evaluator<?> evaluator = current == null ? null : current.evaluator();
    return evaluator == null ? replica().timers() : evaluator.timers();
  }
}
