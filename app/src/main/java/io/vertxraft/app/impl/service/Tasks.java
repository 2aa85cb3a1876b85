package io.vertxraft.app.impl.service;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.rows.RowChanges;
import io.vertxraft.app.impl.rows.RowTree;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.impl.rows.InvalidData;
import io.vertxraft.impl.rows.RowIndex;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.UUID;
import java.util.function.ToIntFunction;

/**
 * Changes the tasks of a leader's fork. The <em>name</em> of a task is its tag, a colon and its id.
 *
 * <p>Invariants: a task without a key has failed, or has exactly one row in the queue. So do the
 * admitted tasks of a key, which are its first ones, and at least one.
 */
public final class Tasks {
  static final char SEPARATOR = ':';

  private final ManagedState<?> state;
  private final ToIntFunction<String> concurrencyPerKey;

  /** By name; all tasks that have not failed. */
  private final TextRows waiting;

  /** By tag, due time and id, with colons between them; see {@link QueueMark}. */
  private final TextRows queue;

  /** See {@link KeyTurn}. */
  private final TextRows turns;

  /** By name. */
  private final TextRows failed;

  /**
   * Creates the tasks of a fork.
   *
   * @param concurrencyPerKey how many tasks of one key are admitted, given their tag
   */
  public Tasks(ManagedState<?> state, ToIntFunction<String> concurrencyPerKey) {
    this.state = state;
    this.concurrencyPerKey = concurrencyPerKey;
    this.waiting = new TextRows(state, RowIndex.TASKS);
    this.queue = new TextRows(state, RowIndex.TASK_QUEUE);
    this.turns = new TextRows(state, RowIndex.TASK_KEYS);
    this.failed = new TextRows(state, RowIndex.FAILED_TASKS);
  }

  /**
   * Returns a UUID of version 7, which sorts by its time. The seed separates groups, whose numbers
   * are the same.
   *
   * @param number is never issued twice by a group
   */
  public static UUID newId(Moment at, long number) {
    long high = (at.wallMs() << 16) | 0x7000 | (at.seed() & 0xfff);
    return new UUID(high, Long.MIN_VALUE | (((at.seed() >>> 12) + number) & (-1L >>> 2)));
  }

  /** Returns the id at the end of a task's name or place. */
  static UUID idIn(String text) {
    return UUID.fromString(text.substring(text.lastIndexOf(SEPARATOR) + 1));
  }

  /** Returns the wall-clock time at which a task was enqueued. */
  public static long enqueuedAtMs(UUID id) {
    return id.getMostSignificantBits() >>> 16;
  }

  /** Returns the name of a task, given the bytes of its row's key. */
  public static String nameIn(byte[] rowKey) {
    return TextRows.textOf(rowKey);
  }

  static String tagIn(String name) {
    return name.substring(0, name.indexOf(SEPARATOR));
  }

  static String nameOf(String tag, UUID id) {
    return tag + SEPARATOR + id;
  }

  static String placeOf(String tag, long dueMs, UUID id) {
    return tag + SEPARATOR + TextRows.padded(dueMs) + SEPARATOR + id;
  }

  public TaskView at(Moment moment) {
    return TaskView.of(state, moment.timeMs());
  }

  /**
   * Adds a waiting task.
   *
   * @throws InvalidData if its row exceeds the limit
   */
  public void add(String tag, UUID id, TaskRow row, Moment at, RowChanges effects) {
    byte[] bytes = row.toBytes();
    // The record of a failure repeats the row, and must fit into an entry too.
    int bytesMax = at.entryBytesMax() / 3;
    if (bytes.length > bytesMax) {
      throw new InvalidData(
          format(
              "the task '%s' has %d bytes, but may have %d, a third of commandBytesMax: store its"
                  + " data in a row, and enqueue the key",
              tag, bytes.length, bytesMax));
    }
    waiting.put(nameOf(tag, id), bytes, effects);
    if (row.key() == null || turnsOf(tag, row.key()).size() == 0) {
      admit(tag, id, row, QueueMark.WAITING, effects);
    } else {
      turns.put(KeyTurn.nameOf(tag, row), new KeyTurn(false, row.dueMs(), id).toBytes(), effects);
      admitNext(tag, row, at, effects);
    }
  }

  private void admit(String tag, UUID id, TaskRow row, QueueMark mark, RowChanges effects) {
    queue.put(placeOf(tag, row.dueMs(), id), mark.json(), effects);
    if (row.key() != null) {
      turns.put(KeyTurn.nameOf(tag, row), new KeyTurn(true, row.dueMs(), id).toBytes(), effects);
    }
  }

  private RowTree.Range<byte[]> turnsOf(String tag, String key) {
    String prefix = KeyTurn.prefixOf(tag, key);
    return turns.table().rows().range(TextRows.keyOf(prefix), TextRows.keyOf(prefix + '~'), false);
  }

  /** Admits the first tasks of a row's key, at the end of the queue, so that keys take turns. */
  private void admitNext(String tag, TaskRow row, Moment at, RowChanges effects) {
    if (row.key() == null) {
      return;
    }
    int count = concurrencyPerKey.applyAsInt(tag);
    Deque<Map.Entry<byte[], byte[]>> lastFirst = new ArrayDeque<>();
    Iterator<Map.Entry<byte[], byte[]>> rest = turnsOf(tag, row.key()).iterator();
    while (lastFirst.size() < count && rest.hasNext()) {
      lastFirst.push(rest.next());
    }
    for (Map.Entry<byte[], byte[]> each : lastFirst) {
      byte[] name = each.getKey();
      KeyTurn turn = KeyTurn.parse(each.getValue());
      if (turn.isAdmitted()) {
        return;
      }
      long dueMs = Math.max(turn.dueMs(), at.timeMs());
      turns.put(TextRows.textOf(name), new KeyTurn(true, dueMs, turn.id()).toBytes(), effects);
      queue.put(placeOf(tag, dueMs, turn.id()), QueueMark.WAITING.json(), effects);
    }
  }

  /** Records an attempt of the task at a place in the queue. */
  public void begin(byte[] place, Moment at, RowChanges effects) {
    queue.put(TextRows.textOf(place), QueueMark.running(at.wallMs()).json(), effects);
  }

  /** Records the progress of a task that is in the queue, where it keeps its place. */
  public void mark(StoredTask task, QueueMark mark, RowChanges effects) {
    queue.put(task.place(), mark.json(), effects);
  }

  /** Replaces the row of an admitted task, and queues it at the time of the new one. */
  public void requeue(StoredTask task, TaskRow row, QueueMark mark, RowChanges effects) {
    leaveQueue(task, effects);
    if (task.isFailed()) {
      failed.put(task.name(), null, effects);
    }
    waiting.put(task.name(), row.toBytes(), effects);
    admit(task.tag(), task.id(), row, mark, effects);
  }

  private void leaveQueue(StoredTask task, RowChanges effects) {
    if (task.place() != null) {
      queue.put(task.place(), null, effects);
    }
  }

  /** Makes a task a failed one, which holds up its key. */
  public void fail(StoredTask task, TaskRow row, RowChanges effects) {
    leaveQueue(task, effects);
    if (!task.isFailed()) {
      waiting.put(task.name(), null, effects);
    }
    failed.put(task.name(), row.toBytes(), effects);
  }

  /** Removes a task in any state. */
  public void end(StoredTask task, Moment at, RowChanges effects) {
    leaveQueue(task, effects);
    (task.isFailed() ? failed : waiting).put(task.name(), null, effects);
    if (task.row().key() != null) {
      turns.put(KeyTurn.nameOf(task.tag(), task.row()), null, effects);
      admitNext(task.tag(), task.row(), at, effects);
    }
  }

  /** Ends a task if it is certain that it has never run, and returns whether it has done so. */
  public boolean cancel(UUID id, Moment at, RowChanges effects) {
    StoredTask task = at(at).find(id).filter(StoredTask::hasNeverRun).orElse(null);
    if (task != null) {
      end(task, at, effects);
    }
    return task != null;
  }

  /** Makes a failed task wait again, with all its attempts. */
  public void retry(StoredTask task, Moment at, RowChanges effects) {
    requeue(task, task.row().withAttempts(0).dueIn(0, at), QueueMark.WAITING, effects);
  }
}
