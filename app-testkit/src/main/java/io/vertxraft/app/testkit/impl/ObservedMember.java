package io.vertxraft.app.testkit.impl;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.app.impl.model.Layering;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.impl.state.EvaluatingState;
import io.vertxraft.impl.state.LibraryWrapper;
import io.vertxraft.impl.state.WorkerRecords;
import io.vertxraft.testkit.impl.run.SimNode;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Shows the oracles what a simulated member evaluates and applies. */
public final class ObservedMember<S> extends DelegatingStateMachine
    implements EvaluatingState, LibraryWrapper {
  private final ModelStateMachine<S> machine;
  private final EvaluatingState evaluation;
  private final ServiceOracles oracles;
  private final Optional<SimulatedVolume> volume;
  private SimNode node;

  /** Creates a member, whose state has files if it has a volume. */
  public ObservedMember(Model<S> model, ServiceOracles oracles, Optional<SimulatedVolume> volume) {
    this(
        new ModelStateMachine<>(model, volume.map(Worker.class::cast).orElse(Worker.INLINE)),
        oracles,
        volume);
  }

  private ObservedMember(
      ModelStateMachine<S> machine, ServiceOracles oracles, Optional<SimulatedVolume> volume) {
    super(machine.checkingMutations());
    this.machine = machine;
    this.evaluation = machine.evaluation();
    this.oracles = oracles;
    this.volume = volume;
    volume.ifPresent(files -> machine.layering(Layering.TINY).storeIn(files));
  }

  public ModelStateMachine<S> machine() {
    return machine;
  }

  public void runsOn(SimNode started) {
    node = started;
    volume.ifPresent(files -> files.runsOn(started));
  }

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    oracles.committed(batch);
    return checked(super.apply(batch), batch.get(batch.size() - 1).index());
  }

  @Override
  public Future<Void> saveSnapshot(SnapshotWriter writer) {
    Future<Void> save = super.saveSnapshot(writer);
    return volume.isEmpty() ? save : volume.get().saving(save);
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    return checked(super.loadSnapshot(reader), reader.lastIndex());
  }

  private <T> Future<T> checked(Future<T> step, long index) {
    return volume.isEmpty()
        ? step
        : step.onSuccess(done -> volume.get().check(machine.rows(), index));
  }

  private Buffer exposed(Supplier<Buffer> step) {
    return volume.isEmpty() ? step.get() : volume.get().exposed(step);
  }

  @Override
  public Buffer evaluate(Moment at, long sessionId, Buffer command, int bytesMax) {
    return oracles.evaluate(
        node,
        at,
        command,
        () -> exposed(() -> evaluation.evaluate(at, sessionId, command, bytesMax)));
  }

  @Override
  public Buffer evaluateDue(Moment at) {
    return oracles.evaluate(node, at, null, () -> exposed(() -> evaluation.evaluateDue(at)));
  }

  @Override
  public Buffer evaluateBackground(Moment at) {
    return oracles.evaluate(node, at, null, () -> evaluation.evaluateBackground(at));
  }

  @Override
  public Optional<WorkerRecords> workerRecords() {
    return evaluation.workerRecords().map(ObservedRecords::new);
  }

  private final class ObservedRecords implements WorkerRecords {
    private final WorkerRecords records;

    ObservedRecords(WorkerRecords records) {
      this.records = records;
    }

    @Override
    public void onDue(Runnable listener) {
      records.onDue(listener);
    }

    @Override
    public Buffer evaluateNext(Moment at) {
      return oracles.evaluateRecord(node, at, () -> records.evaluateNext(at));
    }

    @Override
    public String lateness(long timeMs) {
      return records.lateness(timeMs);
    }

    @Override
    public Future<Void> pause(Future<?> step, long waitMsMax) {
      return records.pause(step, waitMsMax);
    }
  }

  @Override
  public boolean evaluatesAt(int applicationVersion) {
    return evaluation.evaluatesAt(applicationVersion);
  }

  @Override
  public boolean usesTimeOfDay() {
    return evaluation.usesTimeOfDay();
  }

  @Override
  public void restart() {
    evaluation.restart();
  }

  @Override
  public boolean hasBackgroundWork() {
    return evaluation.hasBackgroundWork();
  }

  @Override
  public boolean awaitsApply() {
    return evaluation.awaitsApply();
  }

  @Override
  public long nextDeadlineMs() {
    return evaluation.nextDeadlineMs();
  }

  @Override
  public void servesAsLeader(boolean serves) {
    evaluation.servesAsLeader(serves);
  }

  @Override
  public String evaluating() {
    return evaluation.evaluating();
  }
}
