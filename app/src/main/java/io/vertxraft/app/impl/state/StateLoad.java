package io.vertxraft.app.impl.state;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.index.TableIndexes;
import io.vertxraft.app.impl.schema.Schema;
import io.vertxraft.app.impl.types.Container;
import io.vertxraft.impl.rows.KeyBytes;
import io.vertxraft.impl.rows.RowFiles;
import io.vertxraft.impl.rows.RowIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Builds a state from the rows of a snapshot. It decodes every row, so that classes which do not
 * fit fail the start, while a rollback is possible, instead of a later write. The rows of a
 * transactional state are not decoded: a row that does not fit fails only the calls that read it.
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
  private String container;

  /**
   * Begins with an empty state.
   *
   * @throws Misfit if the classes have changed a type of a transactional state
   */
  public StateLoad(Schema<S> schema, RowIndex index) {
    this.state = new ManagedState<>(schema);
    this.savedKinds = index.types();
    state.dropIndexes();
    if (schema.isEvolving()) {
      state.declare(savedKinds);
      if (state.types().conflict() != null) {
        throw new Misfit(state.types().conflict(), null);
      }
    }
  }

  /**
   * {@inheritDoc}
   *
   * @throws Misfit if the classes cannot hold the row
   */
  @Override
  public void row(RowIndex.Container saved, byte[] key, byte[] value) {
    boolean isChecked = !state.schema().isEvolving();
    if (!saved.name().equals(container)) {
      finish();
      container = saved.name();
      if (isChecked) {
        requireSameTypes(saved);
      }
    }
    try {
      if (isChecked) {
        state.container(state.schema().positionOf(container)).requireReadable(key, value);
      }
    } catch (RuntimeException e) {
      throw new Misfit(
          format("the row %s%s: %s", saved.name(), KeyBytes.parts(key), Container.reason(e)), e);
    }
    rows.add(Map.entry(key, value));
  }

  private void requireSameTypes(RowIndex.Container saved) {
    if (state.schema().positionOf(saved.name()) < 0) {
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
  }

  /** Returns the indexes that this release declares for a container. */
  public TableIndexes indexesOf(String name) {
    int position = state.schema().positionOf(name);
    return position < 0
        ? TableIndexes.NONE
        : state.schema().indexes().emptyOf(state.container(position));
  }

  /** Adds a container that has files, with any of its indexes. */
  public StateLoad<S> with(String name, Table table) {
    state.replace(name, table);
    return this;
  }

  /** Returns the state with all rows so far, and with only the stored indexes. */
  public ManagedState<S> finish() {
    if (!rows.isEmpty()) {
      Table table = Table.ofSorted(rows);
      rows.clear();
      state.load(container, table);
    }
    return state;
  }
}
