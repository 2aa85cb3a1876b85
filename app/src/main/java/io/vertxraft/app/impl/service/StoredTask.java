package io.vertxraft.app.impl.service;

import java.util.UUID;

/**
 * A task with all that a state holds about it.
 *
 * @param place its key in the queue; null if it has failed, or waits for earlier tasks of its key
 */
public record StoredTask(
    String tag, UUID id, TaskRow row, boolean isFailed, String place, QueueMark mark) {
  /** Returns the key of its row: the tag, a colon and the id. */
  public String name() {
    return Tasks.nameOf(tag, id);
  }

  public TaskState state() {
    return isFailed ? TaskState.FAILED : mark.state();
  }

  /** Returns the number of its running or next attempt. */
  public int attempt() {
    return row.attempts() + 1;
  }

  /** Returns whether it is certain that no worker has been called for it. */
  boolean hasNeverRun() {
    return state() == TaskState.WAITING && row.sequence() != 0 && row.error() == null;
  }
}
