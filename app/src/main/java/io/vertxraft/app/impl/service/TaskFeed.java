package io.vertxraft.app.impl.service;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.rows.RowIndex;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Passes the committed tasks of a state machine to the workers of its process. Thread-safe. */
public final class TaskFeed {
  private volatile TaskView view = TaskView.EMPTY;
  private volatile boolean leads;

  /** The log time up to which tasks were due when this member began to lead; -1 without tasks. */
  private volatile long inheritedMs = -1;

  private volatile Runnable onChange = () -> {};
  private volatile Predicate<String> hasWorker = tag -> false;

  /**
   * Sets the reader.
   *
   * @param changed is called, on any thread, when a task may be due or the leadership has changed
   */
  public void connect(Runnable changed, Predicate<String> runsTag) {
    hasWorker = runsTag;
    onChange = changed;
    changed.run();
  }

  /** Replaces the view; call before the callers of a batch get their replies. */
  public void publish(TaskView next) {
    view = next;
    if (leads && !next.waiting().rows().isEmpty()) {
      onChange.run();
    }
  }

  /** Sets whether this member runs the tasks. */
  public void leads(boolean isLeader) {
    if (isLeader && !leads) {
      inheritedMs = view.waiting().rows().isEmpty() ? -1 : view.timeMs();
    }
    leads = isLeader;
    onChange.run();
  }

  public boolean leads() {
    return leads;
  }

  /** Returns those of the first due tasks that were already due when this member began to lead. */
  public Set<UUID> inherited(String tag, int countMax, Set<UUID> skipped) {
    return view.due(tag, countMax, skipped).stream()
        .filter(task -> task.row().dueMs() <= inheritedMs)
        .map(TaskView.Entry::id)
        .collect(Collectors.toCollection(HashSet::new));
  }

  public TaskView view() {
    return view;
  }

  /** Returns what an operator should know. */
  public List<String> notices() {
    TaskView tasks = view;
    List<String> notices = new ArrayList<>();
    if (!tasks.failed().rows().isEmpty()) {
      notices.add(
          format(
              "%s has %d failed tasks: correct the cause, and retry or remove them",
              RowIndex.FAILED_TASKS, tasks.failed().rows().size()));
    }
    List<String> unserved = tasks.waitingTags().stream().filter(hasWorker.negate()).toList();
    if (leads && !unserved.isEmpty()) {
      notices.add(
          format(
              "the tasks %s wait, because the leader has no worker for them: call worker on every member",
              unserved));
    }
    return notices;
  }
}
