package io.vertxraft.app.scenarios.services;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.format.ModelCapability;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Replies;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.impl.service.StoredTask;
import io.vertxraft.app.testkit.impl.MemorySnapshot;
import io.vertxraft.app.testkit.impl.Outcomes;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import io.vertxraft.impl.state.StateAccount;
import io.vertxraft.impl.state.StateBudget;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntry;
import java.time.Instant;
import java.util.List;

/** The state machine of a leader, whose clocks and entries a test controls one by one. */
final class Member<S> {
  static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
  static final int ENTRY_BYTES = 1 << 20;

  final Model<S> model;
  final ModelStateMachine<S> machine;
  long timeMs;
  long passedWallMs = Long.MIN_VALUE;
  long seed;
  int formatVersion = ModelCapability.FORMAT_VERSION;
  private long index;

  Member(RaftModel<S> release) {
    model = Model.of(release);
    machine = new ModelStateMachine<>(model, Worker.INLINE);
    Outcomes.require(machine.rehearse(machine.formatVersion()), "the member would stop");
    machine.evaluation().servesAsLeader(true);
  }

  Moment moment() {
    long wallMs = START.toEpochMilli() + timeMs;
    return new Moment(
        1, timeMs, 0, formatVersion, ENTRY_BYTES, index, wallMs, passedWallMs, seed, false);
  }

  <R> R apply(Write<R> write) {
    return Replies.decode(model.writeOf(write), submit(encode(write)));
  }

  Buffer encode(Write<?> write) {
    return Frame.of(model.writeOf(write), write).toBuffer();
  }

  Buffer submit(Buffer command) {
    return commit(evaluate(command));
  }

  /** Commits what is due at one moment, and returns the effects of a command. */
  Buffer evaluate(Buffer command) {
    assertThatCode(() -> machine.commandValidator().validate(command)).doesNotThrowAnyException();
    return machine.evaluation().evaluate(runDue(), 1, command, ENTRY_BYTES);
  }

  /** Commits what is due at one moment. */
  Moment runDue() {
    machine.evaluation().restart();
    return continueDue();
  }

  /** Like {@link #runDue}, on the same fork. */
  Moment continueDue() {
    Moment at = moment();
    for (Buffer due; (due = machine.evaluation().evaluateDue(at)) != null; ) {
      commit(due);
    }
    return at;
  }

  /** Commits the records of the workers that are due. */
  void runRecords() {
    machine.evaluation().restart();
    for (Buffer record; (record = machine.evaluation().tasks().evaluateNext(moment())) != null; ) {
      commit(record);
    }
  }

  List<StoredTask> waiting() {
    return machine.evaluation().tasks().view().allWaiting().toList();
  }

  List<StoredTask> failed() {
    return machine.evaluation().tasks().view().allFailed().toList();
  }

  Buffer commit(Buffer effects) {
    byte[] bytes = effects.getBytes();
    return apply(new Command(nextEntry(), bytes, 0, bytes.length, 1));
  }

  /** Advances the log time, and delivers a wake-up only if the state has asked for one. */
  void advanceTo(long newTimeMs) {
    timeMs = newTimeMs;
    if (machine.wakeAtMs() <= timeMs) {
      apply(Command.wakeUp(nextEntry()));
    }
  }

  private LogEntry nextEntry() {
    return new EntryCodec("test").encode(++index, 1, EntryType.COMMAND, new byte[0]);
  }

  private Buffer apply(Command command) {
    Command placed = command.withTimeMs(timeMs).withFormatVersion(formatVersion);
    return Outcomes.require(machine.apply(List.of(placed)), "the member would stop").get(0);
  }

  /** Sets a limit that the state has exceeded. */
  void fill() {
    machine.countIn(new StateAccount(new StateBudget(new StateBudget.Limit("n1", 1))));
  }

  /** Sets a limit that the state has just reached, and returns its budget. */
  StateBudget limitToSize() {
    StateBudget budget = new StateBudget(new StateBudget.Limit("n1", 0));
    machine.countIn(new StateAccount(budget));
    machine.evaluation().restart();
    budget.limit(new StateBudget.Limit("n1", budget.bytes()));
    return budget;
  }

  void raiseLimit() {
    machine.countIn(StateAccount.unlimited());
  }

  S state() {
    return machine.state();
  }

  /** Returns the leader of another release, which has loaded a snapshot of this one. */
  <T> Member<T> then(RaftModel<T> release) {
    MemorySnapshot snapshot = new MemorySnapshot(index, 0);
    Outcomes.require(machine.saveSnapshot(snapshot.writer()), "the snapshot cannot be saved");
    Member<T> next = new Member<>(release);
    Outcomes.require(next.machine.loadSnapshot(snapshot.reader()), "the snapshot cannot be loaded");
    next.index = index;
    next.machine.evaluation().servesAsLeader(false);
    next.advanceTo(timeMs);
    next.machine.evaluation().servesAsLeader(true);
    return next;
  }
}
