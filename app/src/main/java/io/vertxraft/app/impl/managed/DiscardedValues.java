package io.vertxraft.app.impl.managed;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Deletes the values that a release discards from a leader's fork, a few rows at a time.
 *
 * <p>Invariant: no row before the position has such a value. Calls may run in between, because they
 * store none. So the result of {@link #deleted} is true for as long as this release leads.
 */
public final class DiscardedValues {
  private static final int ROWS_MAX = 256;
  private static final int BYTES_MAX = 64 * 1024;

  /** More than the log needs for a row beside its key, its value and its container's name. */
  private static final int OVERHEAD_BYTES = 128;

  private final ManagedState<?> state;
  private final Deque<String> containers = new ArrayDeque<>();
  private final List<TypePath> paths;

  /** The last key that is done in the first of the containers, or null. */
  private byte[] position;

  /** Begins with the first row. */
  public DiscardedValues(ManagedState<?> state) {
    this.state = state;
    this.paths = new ArrayList<>(state.types().undeleted());
    // Whole containers go first, because they take no time.
    paths.stream()
        .map(TypePath::container)
        .distinct()
        .sorted(Comparator.comparing(name -> !isRemoved(name)))
        .forEach(containers::add);
  }

  private boolean isRemoved(String container) {
    return state.schema().positionOf(container) < 0;
  }

  /** Returns whether all rows have been examined. */
  public boolean isDone() {
    return containers.isEmpty();
  }

  /** Deletes the next values from the state, and reports that in effects of limited size. */
  public void deleteSome(RowChanges effects, int entryBytesMax) {
    while (!isDone() && isRemoved(containers.element())) {
      String name = containers.remove();
      effects.clear(name, null, null);
      state.clear(name, null, null);
    }
    if (!isDone() && deleteFrom(containers.element(), effects, entryBytesMax)) {
      containers.remove();
      position = null;
    }
  }

  /** Returns whether the container's last row has been reached. */
  private boolean deleteFrom(String name, RowChanges effects, int entryBytesMax) {
    int at = state.schema().positionOf(name);
    Table table = state.table(at);
    int rows = 0;
    long bytes = 0;
    for (Map.Entry<byte[], byte[]> row :
        (position == null ? table.rows() : table.rows().tailMap(position, false)).entrySet()) {
      bytes += OVERHEAD_BYTES + 3L * name.length() + row.getKey().length + row.getValue().length;
      if (rows++ > 0 && (rows > ROWS_MAX || bytes > Math.min(BYTES_MAX, entryBytesMax))) {
        return false;
      }
      position = row.getKey();
      byte[] kept =
          ComponentFilter.WITHOUT_DISCARDED
              .apply(state.container(at).valueType(), Json.of(row.getValue()))
              .toBytes();
      if (Arrays.equals(kept, row.getValue())) {
        continue;
      }
      if (bytes - row.getValue().length + kept.length > entryBytesMax) {
        // No call can store this row either.
        paths.removeIf(path -> path.container().equals(name));
      } else {
        effects.put(name, position, kept);
        state.put(name, position, kept);
      }
    }
    return true;
  }

  /** Returns the declaration that no row has the values any longer; call when it is done. */
  public Map<String, String> deleted() {
    Map<String, String> kinds = new TreeMap<>();
    paths.forEach(path -> kinds.put(path.text(), StoredKind.DISCARDED.text()));
    return kinds;
  }
}
