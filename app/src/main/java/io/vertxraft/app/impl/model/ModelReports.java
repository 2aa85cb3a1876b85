package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.index.IndexBuild;
import io.vertxraft.app.impl.service.Expiry;
import io.vertxraft.app.impl.service.TaskView;
import io.vertxraft.app.impl.state.DiscardedValues;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.impl.state.StateLoad;
import io.vertxraft.impl.state.ObservedState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The part of a {@link ModelStateMachine} that reports to the status and the alarms. It only reads
 * the state, and is polled from other threads.
 */
public final class ModelReports implements ObservedState {
  private final Supplier<Replica<?>> applied;
  private final ModelEvaluation evaluation;
  private final Model<?> model;
  private final StartCheck startCheck;
  private final TaskReport<List<Container>> taskCounts;
  private volatile Optional<IndexBuild> build = Optional.empty();

  /** Names the fields that the calls of the running model omit, or is null. */
  private volatile String loss;

  ModelReports(
      Supplier<Replica<?>> applied, ModelEvaluation evaluation, Model<?> model, StartCheck check) {
    this.applied = applied;
    this.evaluation = evaluation;
    this.model = model;
    this.startCheck = check;
    this.taskCounts = evaluation.newReport(List.of());
  }

  void builds(Optional<IndexBuild> running) {
    build = running;
  }

  void runs(Model<?> running) {
    loss = running.loss();
  }

  @Override
  public String loss() {
    return loss;
  }

  @Override
  public Failure handlerFailure() {
    return applied.get().failures().latest();
  }

  /** Returns the latest exception of a query's handler, or null. */
  public Failure queryFailure() {
    return applied.get().failures().latestOfQuery();
  }

  /** Only a model's own format, and the classes that decode a row, run an application's code. */
  @Override
  public boolean explains(Throwable failure) {
    boolean isOfRow =
        failure.getCause() instanceof StateLoad.Misfit misfit && misfit.getCause() != null;
    return applied.get().model().hasRows() && !isOfRow;
  }

  @Override
  public String droppedComponents() {
    return applied.get().dropped().text();
  }

  @Override
  public String duplicates() {
    ManagedState<?> rows = applied.get().managed();
    return rows == null ? null : rows.duplicates();
  }

  /** The replay passes the records of earlier releases. */
  @Override
  public String unconfirmedExpiry() {
    ManagedState<?> rows = applied.get().managed();
    return rows != null && rows.types() != null && startCheck.isReplayed()
        ? new Expiry(rows).alarm()
        : null;
  }

  @Override
  public List<Container> containers() {
    ManagedState<?> rows = applied.get().managed();
    return rows == null
        ? List.of()
        : TaskView.sizesOf(
            rows,
            taskCounts.of(evaluation.tasks().view(), tasks -> tasks.counts(model.taskTags())));
  }

  @Override
  public String notice() {
    Replica<?> replica = applied.get();
    List<String> notices = new ArrayList<>(evaluation.tasks().notices());
    build.map(IndexBuild::progress).ifPresent(notices::add);
    if (replica.model().isTransactional()) {
      notices.addAll(noticesOfTransactions(replica));
    }
    return notices.isEmpty() ? null : String.join("; ", notices);
  }

  private List<String> noticesOfTransactions(Replica<?> replica) {
    Evaluator<?> current = evaluation.evaluator();
    DiscardedValues deletion = current == null ? null : current.deletion();
    ManagedState<?> rows = replica.managed();
    List<String> remaining = rows == null ? List.of() : rows.types().remaining();
    if (deletion != null) {
      return List.of(
          format(
              "discarded values are being deleted: %d %% of the rows are done",
              deletion.percentDone()));
    }
    List<String> notices = new ArrayList<>();
    // Only the leader learns that the write has succeeded since.
    String endedChain = current == null ? null : replica.endedChains().text();
    if (endedChain != null) {
      notices.add(endedChain);
    }
    String deferral = current == null ? null : current.deferral();
    if (deferral != null) {
      notices.add(deferral);
    }
    if (!remaining.isEmpty()) {
      notices.add(
          format(
              "the rows keep the discarded values of %.500s: run raftctl delete-discarded once you want no rollback",
              String.join(", ", remaining)));
    }
    return notices;
  }
}
