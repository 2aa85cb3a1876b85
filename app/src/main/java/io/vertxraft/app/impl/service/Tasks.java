package io.vertxraft.app.impl.service;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.rows.ManagedState;
import io.vertxraft.app.impl.rows.RowChanges;
import io.vertxraft.impl.rows.InvalidData;
import io.vertxraft.impl.rows.RowIndex;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import java.util.UUID;

/**
 * Changes the tasks of a state. The <em>key</em> of a task is its tag, a colon and its id.
 *
 * <p>Invariant: a task is either waiting, with exactly one row in the queue, or failed.
 */
public final class Tasks {
  static final char SEPARATOR = ':';

  /** By key. */
  private final TextRows waiting;

  /** By tag, due time and id, with colons between them. */
  private final TextRows queue;

  /** By key. */
  private final TextRows failed;

  public Tasks(ManagedState<?> state) {
    this.waiting = new TextRows(state, RowIndex.TASKS);
    this.queue = new TextRows(state, RowIndex.TASK_QUEUE);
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

  /** Returns the id in a task's key, or in its key in the queue. */
  static UUID idIn(String key) {
    return UUID.fromString(key.substring(key.lastIndexOf(SEPARATOR) + 1));
  }

  /** Returns the wall-clock time at which a task was enqueued. */
  static long enqueuedAtMs(UUID id) {
    return id.getMostSignificantBits() >>> 16;
  }

  /** Returns the key of a task, given the bytes of its row's key. */
  public static String keyIn(byte[] rowKey) {
    return TextRows.textOf(rowKey);
  }

  static String tagIn(String key) {
    return key.substring(0, key.indexOf(SEPARATOR));
  }

  static String keyOf(String tag, UUID id) {
    return tag + SEPARATOR + id;
  }

  private static String inQueue(String key, TaskRow row) {
    int idAt = key.indexOf(SEPARATOR);
    return key.substring(0, idAt + 1) + TextRows.padded(row.dueMs()) + key.substring(idAt);
  }

  /**
   * Adds a waiting task.
   *
   * @throws InvalidData if its row exceeds the limit
   */
  public void add(String tag, UUID id, TaskRow row, int bytesMax, RowChanges effects) {
    byte[] bytes = row.toBytes();
    if (bytes.length > bytesMax) {
      throw new InvalidData(
          format(
              "the task '%s' has %d bytes, but may have %d, a third of commandBytesMax: store its"
                  + " data in a row, and enqueue the key",
              tag, bytes.length, bytesMax));
    }
    putWaiting(keyOf(tag, id), row, bytes, effects);
  }

  private void putWaiting(String key, TaskRow row, byte[] bytes, RowChanges effects) {
    waiting.put(key, bytes, effects);
    queue.put(inQueue(key, row), TextRows.PRESENT, effects);
  }

  /** Returns a waiting task, or null. */
  public TaskRow waiting(String key) {
    byte[] row = waiting.get(key);
    return row == null ? null : TaskRow.parse(row);
  }

  /** Ends a waiting task. */
  public void end(String key, TaskRow row, RowChanges effects) {
    waiting.put(key, null, effects);
    queue.put(inQueue(key, row), null, effects);
  }

  /** Replaces the row of a waiting task after a failure. */
  public void fail(String key, TaskRow row, TaskRow next, boolean isLast, RowChanges effects) {
    end(key, row, effects);
    if (isLast) {
      failed.put(key, next.toBytes(), effects);
    } else {
      putWaiting(key, next, next.toBytes(), effects);
    }
  }

  /** Removes a task, whether it waits or has failed. */
  public void remove(String key, RowChanges effects) {
    TaskRow row = waiting(key);
    if (row == null) {
      failed.put(key, null, effects);
    } else {
      end(key, row, effects);
    }
  }

  /** Makes a failed task wait again, with all its attempts; returns false if there is none. */
  public boolean retry(String key, long timeMs, RowChanges effects) {
    byte[] bytes = failed.get(key);
    if (bytes != null) {
      TaskRow row = TaskRow.parse(bytes);
      TaskRow next = row.with(0, timeMs, row.error());
      failed.put(key, null, effects);
      putWaiting(key, next, next.toBytes(), effects);
    }
    return bytes != null;
  }
}
