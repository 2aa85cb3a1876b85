package io.vertxraft.tools.verification.copy;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.state.EvaluatingState;
import io.vertxraft.impl.state.TimedState;
import java.util.List;

/** A state with a periodic timer, tasks and an expiry, which only reports when they would run. */
final class ActingState implements StateMachine, TimedState, TimedState.Timers, EvaluatingState {
  /** The content of every snapshot. */
  static final String SNAPSHOT = "state";

  private static final long PERIOD_MS = 300;

  /** What a group does to the world. */
  enum Action {
    WRITE,
    TIMER,
    TASK,
    EXPIRY
  }

  /** Receives the actions of one member. */
  interface Observer {
    /** The member, as leader, acts now. */
    default void acts(Action action) {}

    /** The member applies an action that the leader of a term has appended. */
    default void applies(Action action, long term) {}
  }

  private final boolean isEvaluated;
  private final Observer observer;
  private long dueMs = PERIOD_MS;
  private long forkDueMs;
  private boolean hasOverdueRow;

  /** Creates a state; only one that the leader evaluates has tasks and an expiry. */
  ActingState(boolean isEvaluated, Observer observer) {
    this.isEvaluated = isEvaluated;
    this.observer = observer;
  }

  private static Buffer effects(Action action) {
    return Buffer.buffer(action.name());
  }

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    batch.forEach(this::apply);
    return Future.succeededFuture(batch.stream().map(command -> Buffer.buffer()).toList());
  }

  private void apply(Command command) {
    if (isEvaluated && command.isNotification()) {
      return;
    }
    Action action = command.isWakeUp() ? Action.TIMER : Action.WRITE;
    if (isEvaluated) {
      action = Action.valueOf(command.payload().toString());
    }
    if (action == Action.TIMER) {
      dueMs = command.timeMs() + PERIOD_MS;
    } else {
      hasOverdueRow = action == Action.WRITE;
    }
    observer.applies(action, command.term());
  }

  @Override
  public Future<Void> saveSnapshot(SnapshotWriter writer) {
    return writer.write(Buffer.buffer(SNAPSHOT));
  }

  /** A loaded state has everything overdue. */
  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    dueMs = PERIOD_MS;
    hasOverdueRow = true;
    return Future.succeededFuture();
  }

  @Override
  public boolean actsByItself() {
    return true;
  }

  @Override
  public long wakeAtMs() {
    return dueMs;
  }

  @Override
  public Timers timers() {
    return this;
  }

  /** No command waits for the timer. */
  @Override
  public long nextDueMs() {
    return Long.MAX_VALUE;
  }

  @Override
  public long dueAt(long timeMs) {
    return 0;
  }

  @Override
  public long fired() {
    return 0;
  }

  @Override
  public boolean evaluatesAt(int applicationVersion) {
    return isEvaluated;
  }

  @Override
  public void restart() {
    forkDueMs = dueMs;
  }

  @Override
  public void servesAsLeader(boolean serves) {
    if (serves) {
      observer.acts(Action.TASK);
    }
  }

  @Override
  public boolean hasBackgroundWork() {
    return hasOverdueRow;
  }

  @Override
  public Buffer evaluateBackground(Moment at) {
    observer.acts(Action.EXPIRY);
    return effects(Action.EXPIRY);
  }

  @Override
  public Buffer evaluateDue(Moment at) {
    if (at.timeMs() < forkDueMs) {
      return null;
    }
    forkDueMs = at.timeMs() + PERIOD_MS;
    observer.acts(Action.TIMER);
    return effects(Action.TIMER);
  }

  @Override
  public Buffer evaluate(Moment at, long sessionId, Buffer command, int bytesMax) {
    observer.acts(Action.WRITE);
    return effects(Action.WRITE);
  }

  @Override
  public String evaluating() {
    return "an action";
  }
}
