package io.vertxraft.app.impl.service;

import static io.vertxraft.app.impl.service.Tasks.SEPARATOR;

import io.vertxraft.app.impl.rows.ManagedState;
import io.vertxraft.app.impl.rows.RowTree;
import io.vertxraft.app.impl.rows.Table;
import io.vertxraft.impl.rows.RowIndex;
import io.vertxraft.impl.state.ObservedState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * The committed tasks of a state at one log time; see {@link Tasks}. No method visits a task that
 * it does not return or skip. Immutable.
 */
public record TaskView(Table waiting, Table queue, Table failed, long timeMs) {
  public static final TaskView EMPTY = new TaskView(Table.EMPTY, Table.EMPTY, Table.EMPTY, 0);

  /** A task with its row. */
  public record Entry(String tag, UUID id, TaskRow row) {
    public String key() {
      return Tasks.keyOf(tag, id);
    }
  }

  public static TaskView of(ManagedState<?> state, long timeMs) {
    Table waiting = state.table(RowIndex.TASKS);
    Table failed = state.table(RowIndex.FAILED_TASKS);
    return waiting.rows().isEmpty() && failed.rows().isEmpty()
        ? EMPTY
        : new TaskView(waiting, state.table(RowIndex.TASK_QUEUE), failed, timeMs);
  }

  private static byte[] start(String tag) {
    return TextRows.keyOf(tag + SEPARATOR);
  }

  private static byte[] end(String tag) {
    return TextRows.keyOf(tag + (char) (SEPARATOR + 1));
  }

  private byte[] endOfDue(String tag) {
    return TextRows.keyOf(tag + SEPARATOR + TextRows.padded(timeMs + 1));
  }

  /** Returns the tags of the waiting tasks. */
  public List<String> waitingTags() {
    return tagsIn(waiting.rows());
  }

  private static List<String> tagsIn(RowTree<byte[]> rows) {
    List<String> tags = new ArrayList<>();
    for (byte[] key = rows.keyAt(0); key != null; ) {
      String tag = Tasks.tagIn(TextRows.textOf(key));
      tags.add(tag);
      key = rows.keyAt(rows.rank(end(tag)));
    }
    return tags;
  }

  /** Returns the first tasks of a tag that are due, without some. */
  public List<Entry> due(String tag, int countMax, Set<UUID> skipped) {
    List<Entry> due = new ArrayList<>();
    for (Map.Entry<byte[], byte[]> each : queue.rows().range(start(tag), endOfDue(tag), false)) {
      UUID id = Tasks.idIn(TextRows.textOf(each.getKey()));
      if (!skipped.contains(id)) {
        byte[] row = waiting.rows().get(TextRows.keyOf(Tasks.keyOf(tag, id)));
        due.add(new Entry(tag, id, TaskRow.parse(row)));
      }
      if (due.size() == countMax) {
        break;
      }
    }
    return due;
  }

  /** Returns the log time at which a further task becomes due, or {@link Long#MAX_VALUE}. */
  public long nextDueMs() {
    long dueMs = Long.MAX_VALUE;
    for (String tag : waitingTags()) {
      byte[] key = queue.rows().keyAt(queue.rows().rank(endOfDue(tag)));
      String next = key == null ? null : TextRows.textOf(key);
      if (next != null && Tasks.tagIn(next).equals(tag)) {
        dueMs = Math.min(dueMs, TextRows.timeIn(next, tag.length() + 1));
      }
    }
    return dueMs;
  }

  /** Returns all tasks of {@link #waiting} or {@link #failed}, by tag and age. */
  public static List<Entry> entriesOf(Table tasks) {
    List<Entry> all = new ArrayList<>();
    for (Map.Entry<byte[], byte[]> row : tasks.rows()) {
      String key = TextRows.textOf(row.getKey());
      all.add(new Entry(Tasks.tagIn(key), Tasks.idIn(key), TaskRow.parse(row.getValue())));
    }
    return all;
  }

  /** Returns the sizes of a state, with its tasks counted by their tags and the given ones. */
  public List<ObservedState.Container> countedIn(ManagedState<?> state, Collection<String> tags) {
    List<ObservedState.Container> sizes = new ArrayList<>(state.sizes());
    sizes.removeIf(each -> RowIndex.WITH_TASKS.contains(each.name()));
    Set<String> all = new TreeSet<>(tags);
    all.addAll(waitingTags());
    all.addAll(tagsIn(failed.rows()));
    if (!all.isEmpty()) {
      sizes.add(count(RowIndex.TASKS, waiting, all));
      sizes.add(count(RowIndex.FAILED_TASKS, failed, all));
    }
    return sizes;
  }

  private static ObservedState.Container count(String name, Table tasks, Set<String> tags) {
    RowTree<byte[]> rows = tasks.rows();
    List<ObservedState.Tasks> counts = new ArrayList<>();
    for (String tag : tags) {
      int first = rows.rank(start(tag));
      int count = rows.rank(end(tag)) - first;
      long oldestAtMs =
          count == 0 ? 0 : Tasks.enqueuedAtMs(Tasks.idIn(TextRows.textOf(rows.keyAt(first))));
      counts.add(new ObservedState.Tasks(tag, count, oldestAtMs));
    }
    return new ObservedState.Container(name, rows.size(), tasks.bytes(), null, counts);
  }
}
