package io.vertxraft.app.impl.state;

import io.vertxraft.impl.rows.RowIndex;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.TreeMap;

/**
 * The rows of a state at one time, in the order of a snapshot. Capturing them takes constant time,
 * and any one thread may then iterate while the state changes.
 */
public final class StateCapture implements Iterator<Map.Entry<byte[], byte[]>> {
  private final Deque<Iterator<Map.Entry<byte[], byte[]>>> rest = new ArrayDeque<>();
  private final RowIndex index;

  /** Captures a state, with the rows of its timers. */
  public StateCapture(
      ManagedState<?> state, int timers, Iterator<Map.Entry<byte[], byte[]>> timerRows) {
    List<RowIndex.Container> containers = new ArrayList<>();
    new TreeMap<>(state.byName())
        .forEach(
            (name, table) -> {
              List<String> keyParts = state.keyParts(name);
              containers.add(new RowIndex.Container(name, table.rows().size(), keyParts));
              rest.add(table.rows().iterator());
            });
    containers.add(new RowIndex.Container(RowIndex.TIMERS, timers, List.of()));
    rest.add(timerRows);
    this.index =
        new RowIndex(
            containers, state.types() == null ? state.schema().kinds() : state.types().saved());
  }

  /** Returns what the rows are. */
  public RowIndex index() {
    return index;
  }

  @Override
  public boolean hasNext() {
    while (!rest.isEmpty() && !rest.peek().hasNext()) {
      rest.remove();
    }
    return !rest.isEmpty();
  }

  @Override
  public Map.Entry<byte[], byte[]> next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    return rest.element().next();
  }
}
