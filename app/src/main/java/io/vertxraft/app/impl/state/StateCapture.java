package io.vertxraft.app.impl.state;

import io.vertxraft.impl.rows.RowIndex;
import io.vertxraft.impl.rows.StoredTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The rows of a state at one time, in the order of a snapshot's row files. Capturing them takes
 * constant time, and any one thread may then iterate while the state changes.
 */
public final class StateCapture implements Iterator<Map.Entry<byte[], byte[]>> {
  private final Deque<Iterator<Map.Entry<byte[], byte[]>>> rest = new ArrayDeque<>();
  private final List<RowIndex.Container> containers = new ArrayList<>();
  private final Map<String, Table> layered = new TreeMap<>();
  private final Map<String, String> types;

  /** Captures a state, with the rows of its timers. */
  public StateCapture(
      ManagedState<?> state, int timers, Iterator<Map.Entry<byte[], byte[]>> timerRows) {
    new TreeMap<>(state.byName())
        .forEach(
            (name, table) -> {
              List<String> keyParts = state.keyParts(name);
              containers.add(new RowIndex.Container(name, table.rows().size(), keyParts));
              if (table.hasFiles()) {
                layered.put(name, table);
              } else {
                rest.add(table.rows().iterator());
              }
            });
    containers.add(new RowIndex.Container(RowIndex.TIMERS, timers, List.of()));
    rest.add(timerRows);
    this.types = state.types() == null ? state.schema().kinds() : state.types().saved();
  }

  /** Returns the containers that have files, which the iteration omits. */
  public Map<String, Table> layered() {
    return layered;
  }

  /** Returns what the rows are, given the files of the {@link #layered} containers. */
  public RowIndex index(Map<String, StoredTable> files) {
    return new RowIndex(
        containers.stream()
            .map(
                each ->
                    new RowIndex.Container(
                        each.name(),
                        each.rows(),
                        each.keyParts(),
                        Optional.ofNullable(files.get(each.name()))))
            .toList(),
        types);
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
