package io.vertxraft.app.impl.state;

import io.vertx.core.json.JsonObject;
import io.vertxraft.app.impl.rows.RowChanges;
import io.vertxraft.app.impl.schema.Schema;
import io.vertxraft.app.impl.types.ComponentFilter;
import io.vertxraft.app.impl.types.Container;
import io.vertxraft.app.impl.types.Json;
import io.vertxraft.app.impl.types.TypePath;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One deletion of the values that a release discards, on a leader's fork and a few rows at a time.
 * A value stays if its replacement is unset. For example, with {@code discard(Account.class,
 * "points", "credit")}, <code>{"credit":5,"points":5}</code> loses its points and <code>
 * {"points":5}</code> keeps them. A container that has a replacement stays whole, because nothing
 * shows whether each of its rows has been copied.
 *
 * <p>Invariant: no row before the position has a value at a path that will be declared as deleted.
 * Calls may run in between, because their rows pass through {@link #withoutDiscarded} too.
 */
public final class DiscardedValues {
  private static final int ROWS_MAX = 256;
  private static final int BYTES_MAX = 64 * 1024;

  /** More than the log needs for a row beside its key, its value and its container's name. */
  private static final int OVERHEAD_BYTES = 128;

  private final ManagedState<?> state;
  private final Schema<?> schema;
  private final Deque<String> containers = new ArrayDeque<>();

  /**
   * The paths that are not declared as deleted yet. None is declared once a value stays: its
   * replacement may be discarded too, and a state with the one but not the other does not start.
   */
  private final Map<String, String> undeclared;

  private final long rowsTotal;

  /** The last key that is done in the first of the containers, or null. */
  private byte[] position;

  private final Set<Long> requests = new HashSet<>();
  private long kept;

  /** A call can move a value that stays to a row that has been counted. */
  private boolean keepsAny;

  private volatile long rowsDone;
  private volatile boolean isRunning;

  public DiscardedValues(ManagedState<?> state) {
    this.state = state;
    this.schema = state.schema();
    this.undeclared = state.types().afterDeletion();
    List<TypePath> paths = state.types().undeleted();
    // A call can copy a record to any container of its class.
    Stream<TypePath> copies =
        paths.isEmpty() ? Stream.empty() : schema.discards().keySet().stream();
    Stream.concat(paths.stream(), copies)
        .map(TypePath::container)
        .distinct()
        // Whole containers go first, because they take no time.
        .sorted(Comparator.comparing(name -> !isRemoved(name)))
        .forEach(containers::add);
    this.rowsTotal = containers.stream().mapToLong(this::rowsOf).sum();
    this.isRunning = !undeclared.isEmpty();
  }

  private boolean isRemoved(String container) {
    return schema.positionOf(container) < 0;
  }

  private long rowsOf(String container) {
    return state.table(container).rows().size();
  }

  /** Returns whether there are rows to examine or paths to declare; on any thread. */
  public boolean isRunning() {
    return isRunning;
  }

  /** Returns whether all rows have been examined. */
  public boolean hasExaminedAll() {
    return containers.isEmpty();
  }

  /** Returns the examined part of the rows in percent; on any thread. */
  public long percentDone() {
    return Math.min(100, 100 * rowsDone / Math.max(1, rowsTotal));
  }

  /** Returns whether this deletion answers a request: one that has seen it running. */
  public boolean answers(long request) {
    return isRunning || requests.contains(request);
  }

  /** Returns {@code done}, and the number of values that are {@code kept}. */
  public JsonObject report(long request) {
    requests.add(request);
    return JsonObject.of("done", !isRunning, "kept", Math.max(kept, keepsAny ? 1 : 0));
  }

  /** Deletes the next values from the state, and reports that in effects of limited size. */
  public void deleteSome(RowChanges effects, int entryBytesMax) {
    while (!hasExaminedAll() && isRemoved(containers.element())) {
      deleteContainer(containers.remove(), effects);
    }
    if (!hasExaminedAll() && deleteFrom(containers.element(), effects, entryBytesMax)) {
      containers.remove();
      position = null;
    }
  }

  private void deleteContainer(String name, RowChanges effects) {
    rowsDone += rowsOf(name);
    if (rowsOf(name) == 0 || schema.isReplaced(schema.type(), name, replacement -> false)) {
      effects.clear(name, null, null);
      state.clear(name, null, null);
    } else {
      kept += rowsOf(name);
      undeclared.clear();
    }
  }

  /** Returns whether the container's last row has been reached. */
  private boolean deleteFrom(String name, RowChanges effects, int entryBytesMax) {
    Table table = state.table(name);
    int rows = 0;
    long bytes = 0;
    for (Map.Entry<byte[], byte[]> row :
        table
            .rows()
            .range(
                position == null ? null : Arrays.copyOf(position, position.length + 1),
                null,
                false)) {
      bytes += OVERHEAD_BYTES + 3L * name.length() + row.getKey().length + row.getValue().length;
      if (rows++ > 0 && (rows > ROWS_MAX || bytes > Math.min(BYTES_MAX, entryBytesMax))) {
        return false;
      }
      position = row.getKey();
      rowsDone++;
      byte[] rest = filter(state.container(schema.positionOf(name)), row.getValue(), () -> kept++);
      if (Arrays.equals(rest, row.getValue())) {
        continue;
      }
      if (bytes - row.getValue().length + rest.length > entryBytesMax) {
        // No call can store this row either.
        kept++;
        undeclared.clear();
      } else {
        effects.put(name, position, rest);
        state.put(name, position, rest);
      }
    }
    return true;
  }

  /** Returns a row that a call stores, without the values that this deletion would take from it. */
  public byte[] withoutDiscarded(Container container, byte[] row) {
    return filter(container, row, () -> {});
  }

  private byte[] filter(Container container, byte[] row, Runnable keptOne) {
    ComponentFilter.Condition keeps =
        (owner, name, record) -> {
          if (!owner.discarded().contains(name)) {
            return true;
          } else if (schema.isReplaced(owner.type(), name, record::containsKey)) {
            return false;
          }
          keptOne.run();
          keepsAny = true;
          undeclared.clear();
          return true;
        };
    return new ComponentFilter(keeps, false).apply(container.valueType(), Json.of(row)).toBytes();
  }

  /** Returns the declaration that no row has the values any longer; call after the last row. */
  public Map<String, String> undeclared() {
    return Collections.unmodifiableMap(undeclared);
  }

  /** Notes that a part of {@link #undeclared} is declared; the last part ends the deletion. */
  public void declared(Map<String, String> kinds) {
    undeclared.keySet().removeAll(kinds.keySet());
    isRunning = !undeclared.isEmpty();
  }
}
