package io.vertxraft.app.impl.model;


import io.vertxraft.app.impl.service.Expiry;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.impl.state.StateLoad;
import io.vertxraft.impl.state.ObservedState;
import java.util.ArrayList;
import java.util.List;

/**
 * The part of a {@link ModelStateMachine} that reports to the status and the alarms. It only reads
 * the state, and is polled from other threads.
 *
 * @param <S> the type of the state
 */
abstract class ModelReports<S> extends ModelEvaluation<S> implements ObservedState {
  /** Names the fields that the calls of the running model omit, or is null. */
  volatile String lossOfModel;

  ModelReports(Model<S> model) {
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
    Transactions current = transactions;
    List<String> notices = new ArrayList<>(tasks.notices());
    if (current != null) {
      notices.addAll(current.notices());
    }
    return notices.isEmpty() ? null : String.join("; ", notices);
  }
}
