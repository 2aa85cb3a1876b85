package io.vertxraft.app.impl.model;

import io.vertxraft.app.impl.service.TaskView;
import io.vertxraft.impl.layers.LayerStore;
import io.vertxraft.impl.layers.ReadFailure;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A report on the tasks for a thread that must not wait for a disk. If it needs a file that is not
 * cached, the caller gets the previous result, and the state machine's context works out the next.
 * Thread-safe.
 *
 * @param <T> the type of the result
 */
final class TaskReport<T> {
  private static final class Miss extends Error {
    private static final long serialVersionUID = 1L;

    Miss() {
      super(null, null, false, false);
    }
  }

  private final StateLayers layers;
  private final Supplier<TaskView> applied;
  private final AtomicBoolean isRequested = new AtomicBoolean();
  private volatile T latest;

  /**
   * Creates a report with a first result.
   *
   * @param applied returns the tasks of the applied rows, on the state machine's context
   */
  TaskReport(StateLayers layers, Supplier<TaskView> applied, T first) {
    this.layers = layers;
    this.applied = applied;
    this.latest = first;
  }

  T of(TaskView published, Function<TaskView, T> report) {
    try {
      latest = LayerStore.fromCache(TaskReport::miss, () -> report.apply(published));
    } catch (Miss miss) {
      if (!isRequested.getAndSet(true)) {
        layers.execute(() -> refresh(report));
      }
    }
    return latest;
  }

  private static void miss() {
    throw new Miss();
  }

  private void refresh(Function<TaskView, T> report) {
    isRequested.set(false);
    try {
      latest = report.apply(applied.get());
    } catch (ReadFailure endsTheState) {
      // The store has reported it.
    }
  }
}
