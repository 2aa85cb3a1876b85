package io.vertxraft.app.scenarios.transactional;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.testkit.impl.MemorySnapshot;
import io.vertxraft.app.testkit.impl.Outcomes;
import io.vertxraft.app.testkit.impl.RecordedCall;
import java.util.List;

/** The leader of a transactional group, whose callers may have other classes. */
final class Leader<S> {
  private final Model<S> model;
  private final ModelStateMachine<S> machine;
  private long index;

  Leader(RaftModel<S> release) {
    model = Model.of(release);
    machine = new ModelStateMachine<>(model, Worker.INLINE);
  }

  static Frame frameOf(RaftModel<?> caller, Write<?> write) {
    return Frame.of(Model.of(caller).registered(Kind.WRITE, write), write);
  }

  void apply(RaftModel<?> caller, Write<?> write) {
    apply(frameOf(caller, write));
  }

  void apply(String tag, String json) {
    apply(new Frame(0, tag, Buffer.buffer(json)));
  }

  /** Returns the encoded reply. */
  Buffer apply(Frame write) {
    model.versionFor(write);
    RecordedCall call =
        new RecordedCall(++index, 0, 0, 1, 0, machine.formatVersion(), write, null, List.of());
    Buffer reply = call.applyTo(model, machine).reply();
    CommandRefusedException refusal = CommandRefusedException.in(reply);
    if (refusal != null) {
      throw refusal;
    }
    return reply;
  }

  S state() {
    return machine.state();
  }

  /** Returns the text of the alarm {@code COMPONENT_DROPPED}, or null. */
  String dropped() {
    return machine.reports().droppedComponents();
  }

  /** Returns the leader of another release, which has loaded a snapshot of this one. */
  <T> Leader<T> then(RaftModel<T> release) {
    MemorySnapshot snapshot = new MemorySnapshot(index, 0);
    Outcomes.require(machine.saveSnapshot(snapshot.writer()), "the snapshot cannot be saved");
    Leader<T> next = new Leader<>(release);
    Outcomes.require(next.machine.loadSnapshot(snapshot.reader()), "the snapshot cannot be loaded");
    next.index = index;
    return next;
  }
}
