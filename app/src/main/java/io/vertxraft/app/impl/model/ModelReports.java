package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.service.Expiry;
import io.vertxraft.app.impl.state.DiscardedValues;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.impl.state.StateLoad;
import io.vertxraft.impl.state.ObservedState;
import java.util.ArrayList;
import java.util.List;

/**
 * The part of a {@link ModelStateMachine} that reports to the status and the alarms. It only reads
 * the state, and is polled from other threads.
 */
abstract class ModelReports extends ModelEvaluation implements ObservedState {
  /** Names the fields that the calls of the running model omit, or is null. */
  volatile String lossOfModel;

  ModelReports(Model<?> model) {
    super(model);
  }

  @Override
  public String loss() {
    return lossOfModel;
  }

  @Override
  public Failure handlerFailure() {
    return replica().failures().latest();
  }

  /** Returns the latest exception of a query's handler, or null. */
  public Failure queryFailure() {
    return replica().failures().latestOfQuery();
  }

  /** Only a model's own format, and the classes that decode a row, run an application's code. */
  @Override
  public boolean explains(Throwable failure) {
    boolean isOfRow =
        failure.getCause() instanceof StateLoad.Misfit misfit && misfit.getCause() != null;
    return replica().model().hasRows() && !isOfRow;
  }

  @Override
  public String droppedComponents() {
    return replica().dropped().text();
  }

  @Override
  public String duplicates() {
    ManagedState<?> rows = replica().managed();
    return rows == null ? null : rows.duplicates();
  }

  /** The replay passes the records of earlier releases. */
  @Override
  public String unconfirmedExpiry() {
    ManagedState<?> rows = replica().managed();
    return rows != null && rows.types() != null && startCheck.isReplayed()
        ? new Expiry(rows).alarm()
        : null;
  }

  @Override
  public List<Container> containers() {
    ManagedState<?> rows = replica().managed();
    return rows == null ? List.of() : tasks.view().countedIn(rows, model.taskTags());
  }

  @Override
  public String notice() {
    Replica<?> replica = replica();
    List<String> notices = new ArrayList<>(tasks.notices());
    if (replica.model().isTransactional()) {
      notices.addAll(noticesOfTransactions(replica));
    }
    return notices.isEmpty() ? null : String.join("; ", notices);
  }

  private List<String> noticesOfTransactions(Replica<?> replica) {
    Evaluator<?> current = evaluator();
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
