package io.vertxraft.app.impl.worker;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.TaskWorker;
import io.vertxraft.app.impl.model.AttemptEnd;
import io.vertxraft.impl.logging.Logs;
import java.lang.System.Logger;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The worker of one tag, and its slots, for which groups take turns. Guarded by the runner's
 * monitor, unless a method says otherwise.
 */
final class Pool {
  private static final Logger LOG = Logs.of(TaskWorker.class);

  /** How long the further failures of a tag are not logged. */
  private static final long QUIET_MS = 10_000;

  final TaskHandler<?> handler;
  private final TaskRunner.Loop loop;

  /** The groups that have a due task. The first ones have a right to the free slots. */
  private final Set<GroupAttempts> waiting = new LinkedHashSet<>();

  private int free;
  private boolean isQuiet;

  Pool(TaskHandler<?> handler, TaskRunner.Loop loop) {
    this.handler = handler;
    this.loop = loop;
    this.free = handler.options().getConcurrency();
  }

  /** Takes a slot if it is a group's turn; otherwise the group is woken when it is. */
  boolean take(GroupAttempts group) {
    int ahead = 0;
    for (GroupAttempts other : waiting) {
      if (other == group || ++ahead >= free) {
        break;
      }
    }
    if (ahead >= free) {
      waiting.add(group);
      return false;
    }
    waiting.remove(group);
    free--;
    return true;
  }

  void release() {
    free++;
    wakeFirst();
  }

  /** Gives up a group's turn. */
  void leave(GroupAttempts group) {
    if (waiting.remove(group)) {
      wakeFirst();
    }
  }

  private void wakeFirst() {
    waiting.stream().limit(free).forEach(GroupAttempts::wake);
  }

  /**
   * Logs a failed attempt; on the loop.
   *
   * @param cause null if the worker has not thrown
   */
  void log(AttemptEnd end, Throwable cause) {
    if (!isQuiet) {
      isQuiet = true;
      loop.schedule(QUIET_MS, () -> isQuiet = false);
      String text =
          format(
              "attempt %d of the task %s has failed%s; %s",
              end.attempt(),
              end.name(),
              cause == null ? ", because " + end.error() : " with " + cause.getClass().getName(),
              end.backoffMs() == AttemptEnd.LAST ? "it was the last" : "it will be retried");
      LOG.log(Logger.Level.WARNING, text, cause);
    }
  }
}
