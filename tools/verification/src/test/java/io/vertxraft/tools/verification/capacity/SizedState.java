package io.vertxraft.tools.verification.capacity;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.state.CountedState;
import io.vertxraft.impl.state.EvaluatingState;
import io.vertxraft.impl.state.StateAccount;
import io.vertxraft.impl.state.StateBytes;
import java.util.ArrayList;
import java.util.List;

/** A state that consists of its two counts. Each command adds to them, unless that does not fit. */
final class SizedState implements StateMachine, CountedState, EvaluatingState {
  /** A state that has less on its heap does not freeze. */
  static final long FREEZE_BYTES_MIN = 1 << 20;

  private StateAccount account;
  private StateBytes applied = StateBytes.ZERO;
  private StateBytes fork = StateBytes.ZERO;
  private int questions;
  private final boolean hangs;

  /** Creates a state, which never finishes a batch if it hangs. */
  SizedState(boolean hangs) {
    this.hangs = hangs;
  }

  /** Returns a command, which is also its effect. */
  static Buffer adding(long heapBytes, long totalBytes) {
    return Buffer.buffer().appendLong(heapBytes).appendLong(totalBytes);
  }

  private static StateBytes growth(Buffer command) {
    return new StateBytes(command.getLong(0), command.getLong(Long.BYTES));
  }

  StateAccount account() {
    return account;
  }

  StateBytes size() {
    return applied;
  }

  /** Returns how often the member has asked for background work. */
  int questions() {
    return questions;
  }

  @Override
  public void countIn(StateAccount given) {
    account = given;
  }

  @Override
  public boolean countsAll() {
    return true;
  }

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    if (hangs) {
      return Promise.<List<Buffer>>promise().future();
    }
    List<Buffer> replies = new ArrayList<>();
    for (Command command : batch) {
      Buffer effects = command.payload();
      applied = applied.plus(growth(effects));
      replies.add(effects.getBuffer(2 * Long.BYTES, effects.length()));
    }
    account.changed(applied.heap());
    account.total(applied.total());
    return Future.succeededFuture(replies);
  }

  @Override
  public boolean evaluatesAt(int applicationVersion) {
    return true;
  }

  @Override
  public void restart() {
    fork = applied;
  }

  /** The reply is the refusal, or empty. */
  @Override
  public Buffer evaluate(Moment at, long sessionId, Buffer command, int bytesMax) {
    StateBytes growth = growth(command);
    String refusal = account.refusal(growth.heap(), 0);
    refusal = refusal == null ? account.totalRefusal(growth.total(), 0) : refusal;
    return refusal == null ? accept(command) : adding(0, 0).appendString(refusal);
  }

  private Buffer accept(Buffer effects) {
    fork = fork.plus(growth(effects));
    return effects;
  }

  @Override
  public boolean hasBackgroundWork() {
    questions++;
    return applied.heap() >= FREEZE_BYTES_MIN && account.isCrowded() && account.allowsFiles();
  }

  @Override
  public Buffer evaluateBackground(Moment at) {
    return fork.heap() < FREEZE_BYTES_MIN ? null : accept(adding(-fork.heap(), 0));
  }

  @Override
  public Buffer evaluateDue(Moment at) {
    return null;
  }

  @Override
  public String evaluating() {
    return "a change";
  }
}
