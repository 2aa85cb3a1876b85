package io.vertxraft.app.impl.service;

import static io.vertxraft.app.impl.service.Tasks.SEPARATOR;

import io.vertxraft.app.impl.rows.RowTree;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.impl.state.Table;
import io.vertxraft.impl.rows.RowIndex;
import io.vertxraft.impl.state.ObservedState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The tasks of a state at one log time; see {@link Tasks}. Only the methods that list tasks take a
 * time that grows with their number. Immutable.
 */
public record TaskView(Table waiting, Table queue, Table turns, Table failed, long timeMs) {
  public static final TaskView EMPTY =
      new TaskView(Table.EMPTY, Table.EMPTY, Table.EMPTY, Table.EMPTY, 0);

  public static TaskView of(ManagedState<?> state, long timeMs) {
    Table waiting = state.table(RowIndex.TASKS);
    Table failed = state.table(RowIndex.FAILED_TASKS);
    return waiting.rows().isEmpty() && failed.rows().isEmpty()
        ? EMPTY
        : new TaskView(
            waiting,
            state.table(RowIndex.TASK_QUEUE),
            state.table(RowIndex.TASK_KEYS),
            failed,
            timeMs);
  }

  /** Returns the same tasks at another log time. */
  public TaskView at(long otherMs) {
    return new TaskView(waiting, queue, turns, failed, otherMs);
  }

  public boolean isEmpty() {
    return waiting.rows().isEmpty() && failed.rows().isEmpty();
  }

  /** Finds a task by its {@linkplain StoredTask#name name}. */
  public Optional<StoredTask> find(String name) {
    byte[] key = TextRows.keyOf(name);
    byte[] bytes = waiting.rows().get(key);
    boolean isFailed = bytes == null;
    return Optional.ofNullable(isFailed ? failed.rows().get(key) : bytes)
        .map(row -> taskOf(name, row, isFailed));
  }

  /** Finds a task of any tag. */
  public Optional<StoredTask> find(UUID id) {
    return Stream.concat(waitingTags().stream(), tagsIn(failed.rows()).stream())
        .flatMap(tag -> find(Tasks.nameOf(tag, id)).stream())
        .findFirst();
  }

  private StoredTask taskOf(String name, byte[] bytes, boolean isFailed) {
    String tag = Tasks.tagIn(name);
    UUID id = Tasks.idIn(name);
    TaskRow row = TaskRow.parse(bytes);
    KeyTurn turn =
        row.key() == null
            ? new KeyTurn(true, row.dueMs(), id)
            : KeyTurn.parse(turns.rows().get(TextRows.keyOf(KeyTurn.nameOf(tag, row))));
    if (isFailed || !turn.isAdmitted()) {
      return new StoredTask(tag, id, row, isFailed, null, QueueMark.WAITING);
    }
    String place = Tasks.placeOf(tag, turn.dueMs(), id);
    QueueMark mark = new QueueMark(queue.rows().get(TextRows.keyOf(place)));
    return new StoredTask(tag, id, row, false, place, mark);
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
    for (byte[] key = rows.firstKey(null); key != null; ) {
      String tag = Tasks.tagIn(TextRows.textOf(key));
      tags.add(tag);
      key = rows.firstKey(end(tag));
    }
    return tags;
  }

  /** Returns the rows of the queue that have a tag and are due, in their order. */
  public Iterable<Map.Entry<byte[], byte[]>> due(String tag) {
    return queue.rows().range(start(tag), endOfDue(tag), false);
  }

  /** Returns the tags that have a due task which is not running. */
  public List<String> unservedTags() {
    return waitingTags().stream().filter(this::hasUnserved).toList();
  }

  /** Returns whether a due task of a tag is not running. */
  private boolean hasUnserved(String tag) {
    for (Map.Entry<byte[], byte[]> queued : due(tag)) {
      if (new QueueMark(queued.getValue()).state() != TaskState.RUNNING) {
        return true;
      }
    }
    return false;
  }

  /** Returns what decodes the task of a row of the queue, and retains no other row. */
  public Supplier<StoredTask> readerOf(Map.Entry<byte[], byte[]> queued) {
    String place = TextRows.textOf(queued.getKey());
    String tag = Tasks.tagIn(place);
    UUID id = Tasks.idIn(place);
    byte[] row = waiting.rows().get(TextRows.keyOf(Tasks.nameOf(tag, id)));
    QueueMark mark = new QueueMark(queued.getValue());
    return () -> new StoredTask(tag, id, TaskRow.parse(row), false, place, mark);
  }

  /** Returns the log time at which a further task becomes due, or {@link Long#MAX_VALUE}. */
  public long nextDueMs() {
    long dueMs = Long.MAX_VALUE;
    for (String tag : waitingTags()) {
      byte[] key = queue.rows().firstKey(endOfDue(tag));
      String next = key == null ? null : TextRows.textOf(key);
      if (next != null && Tasks.tagIn(next).equals(tag)) {
        dueMs = Math.min(dueMs, TextRows.timeIn(next, tag.length() + 1));
      }
    }
    return dueMs;
  }

  /** Returns the tasks that have not failed, by tag and age. */
  public Stream<StoredTask> allWaiting() {
    return tasksIn(waiting, false);
  }

  /** Returns the failed tasks, by tag and age. */
  public Stream<StoredTask> allFailed() {
    return tasksIn(failed, true);
  }

  private Stream<StoredTask> tasksIn(Table tasks, boolean areFailed) {
    return tasks.rows().stream()
        .map(row -> taskOf(TextRows.textOf(row.getKey()), row.getValue(), areFailed));
  }

  /** Returns the waiting and the failed tasks, counted by their tags and the given ones. */
  public List<ObservedState.Container> counts(Collection<String> tags) {
    Set<String> all = new TreeSet<>(tags);
    all.addAll(waitingTags());
    all.addAll(tagsIn(failed.rows()));
    return all.isEmpty()
        ? List.of()
        : List.of(count(RowIndex.TASKS, waiting, all), count(RowIndex.FAILED_TASKS, failed, all));
  }

  /** Returns the sizes of a state, with the {@link #counts} of its tasks. */
  public static List<ObservedState.Container> sizesOf(
      ManagedState<?> state, List<ObservedState.Container> counts) {
    List<ObservedState.Container> sizes = new ArrayList<>(state.sizes());
    sizes.removeIf(each -> RowIndex.WITH_TASKS.contains(each.name()));
    sizes.addAll(counts);
    return sizes;
  }

  private static ObservedState.Container count(String name, Table tasks, Set<String> tags) {
    RowTree<byte[]> rows = tasks.rows();
    List<ObservedState.Tasks> counts = new ArrayList<>();
    for (String tag : tags) {
      int count = rows.range(start(tag), end(tag), false).size();
      long oldestAtMs =
          count == 0
              ? 0
              : Tasks.enqueuedAtMs(Tasks.idIn(TextRows.textOf(rows.firstKey(start(tag)))));
      counts.add(new ObservedState.Tasks(tag, count, oldestAtMs));
    }
    return new ObservedState.Container(name, rows.size(), tasks.bytes(), null, counts);
  }
}
