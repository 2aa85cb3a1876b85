package io.vertxraft.app.impl.model;

import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.impl.state.Table;
import io.vertxraft.impl.rows.RowIndex;
import io.vertxraft.impl.state.StateParts.Part;
import java.util.HashMap;
import java.util.Map;

/** What a replica counts towards the state limit, by the remedy that shrinks it. */
final class PartSizes {
  private static final Part KEYS =
      new Part("idempotency keys", "run raftctl remove-keys and shorten retainedFor");
  private static final Part TASKS =
      new Part(
          "waiting tasks", "let the workers catch up or run raftctl rows remove-tasks --waiting");
  private static final Part FAILED_TASKS =
      new Part("failed tasks", "run raftctl rows retry-tasks or remove-tasks");
  private static final Part TIMERS = new Part("timers", "cancel timers");
  private static final Part EVENTS = new Part("events", "lower retainEventBytes");

  private PartSizes() {}

  /** Returns the sizes; may be called on any thread. */
  static Map<Part, Long> of(Replica<?> replica) {
    Map<Part, Long> sizes = new HashMap<>();
    ManagedState<?> rows = replica.managed();
    if (rows != null) {
      rows.byName().forEach((name, table) -> sizes.merge(of(name), bytesOf(table), Long::sum));
      sizes.put(TIMERS, replica.timers().heapBytes());
      sizes.put(EVENTS, replica.events().bytes());
    }
    return sizes;
  }

  private static long bytesOf(Table table) {
    return table.hasFiles() ? table.totalBytes() : table.heapBytes();
  }

  private static Part of(String container) {
    return switch (container) {
      case RowIndex.KEYS, RowIndex.KEY_EXPIRIES -> KEYS;
      case RowIndex.TASKS, RowIndex.TASK_QUEUE, RowIndex.TASK_KEYS -> TASKS;
      case RowIndex.FAILED_TASKS -> FAILED_TASKS;
      default -> new Part("'" + container + "'", "delete rows");
    };
  }
}
