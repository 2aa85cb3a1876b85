package io.vertxraft.app.impl.managed;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.rows.KeyBytes;
import io.vertxraft.impl.rows.RowFiles;
import io.vertxraft.impl.rows.RowIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Builds a state from the rows of a snapshot. It decodes every row, so that classes which do not
 * fit fail the start, while a rollback is possible, instead of a later write.
 *
 * @param <S> the type of the state
 */
public final class StateLoad<S> implements RowFiles.Sink {
  /** The snapshot is intact, but the classes cannot hold it. */
  public static final class Misfit extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    Misfit(String problem, Throwable cause) {
      super(problem, cause);
    }
  }

  private final ManagedState<S> state;
  private final Map<String, String> savedKinds;
  private final List<Map.Entry<byte[], byte[]>> rows = new ArrayList<>();
  private int position = -1;

  /** Begins with an empty state. */
  public StateLoad(Schema<S> schema, RowIndex index) {
    this.state = new ManagedState<>(schema);
    this.savedKinds = index.types();
  }

  /**
   * {@inheritDoc}
   *
   * @throws Misfit if the classes cannot hold the row
   */
  @Override
  public void row(RowIndex.Container saved, byte[] key, byte[] value) {
    if (position < 0 || !state.container(position).name().equals(saved.name())) {
      finish();
      position = find(saved);
    }
    try {
      state.container(position).requireReadable(key, value);
    } catch (RuntimeException e) {
      throw new Misfit(
          format("the row %s%s: %s", saved.name(), KeyBytes.parts(key), Container.reason(e)), e);
    }
    rows.add(Map.entry(key, value));
  }

  private int find(RowIndex.Container saved) {
    int found = state.schema().positionOf(saved.name());
    if (found < 0) {
      throw new Misfit(
          format("the state has no component %s for its %d rows", saved.name(), saved.rows()),
          null);
    }
    savedKinds.forEach(
        (path, from) -> {
          String to = state.schema().kinds().getOrDefault(path, from);
          if (Schema.isWithin(path, saved.name()) && !Schema.isSameForm(from, to)) {
            throw new Misfit(format("%s has changed from %s to %s", path, from, to), null);
          }
        });
    return found;
  }

  /** Returns the state with all rows so far. */
  public ManagedState<S> finish() {
    if (!rows.isEmpty()) {
      state.replace(position, Table.ofSorted(rows));
      rows.clear();
    }
    return state;
  }
}
