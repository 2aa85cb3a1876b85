package io.vertxraft.runtime.command;

import static io.vertxraft.impl.text.Text.format;

/**
 * A leader's backlog, for its alarm and its status.
 *
 * @param work the numbers of pending writes and overdue timers, in words
 * @param rejects whether writes have just been rejected for it
 * @param isStalled whether no write has been applied for seconds
 */
public record BacklogReport(String work, boolean hasTimers, boolean rejects, boolean isStalled) {
  /** Returns the text of the alarm {@code BACKLOG}. */
  public String alarm() {
    return format(
        "%s behind %s%s: %s",
        isStalled ? "no write succeeds, because writes wait" : "writes wait",
        work,
        rejects ? ", and some are rejected as OVERLOADED" : "",
        hasTimers
            ? "spread the due times of the timers, or make the handlers faster"
            : "send less, or speed up the slowest stage in the status");
  }
}
