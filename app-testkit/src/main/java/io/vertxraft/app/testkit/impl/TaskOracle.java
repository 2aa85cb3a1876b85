package io.vertxraft.app.testkit.impl;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.WorkerOptions;
import io.vertxraft.impl.rows.RowIndex;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongSupplier;

/**
 * Checks the guarantees of tasks, from the committed rows and the calls of workers. It reads the
 * stored format by itself, so that it shares no mistake with the code that writes it.
 */
public final class TaskOracle {
  /** Fails the run unless a condition holds. */
  interface Check {
    void require(boolean holds, String rule, String text, Object... values);
  }

  private static final class Known {
    final String name;

    /** The tasks of its key that have not ended, in their order; null without a key. */
    final Set<Known> line;

    /** The containers that have its row. */
    final Set<String> containers = new HashSet<>();

    int recordedAttempts;
    int calls;
    boolean hasSucceeded;
    boolean hasSucceededWithoutResult;
    boolean hasStoredResult;
    boolean hasEnded;

    Known(String name, Set<Known> line) {
      this.name = name;
      this.line = line;
    }
  }

  private final Check check;
  private final Map<String, WorkerOptions> workers = new TreeMap<>();
  private final Map<String, Known> tasks = new HashMap<>();
  private final Map<List<String>, Set<Known>> lines = new HashMap<>();

  /** The keys of the queue: a tag, a due time and an id. */
  private final Set<String> places = new HashSet<>();

  /** The tasks whose rows the current entry has changed. */
  private final Set<Known> changed = new LinkedHashSet<>();

  TaskOracle(Check check) {
    this.check = check;
  }

  private void require(boolean holds, String task, String otherwise) {
    check.require(holds, "TASK", "the task %s %s", task, otherwise);
  }

  public void hasWorker(String tag, WorkerOptions options) {
    workers.put(tag, options);
  }

  Map<String, WorkerOptions> workers() {
    return workers;
  }

  public void attemptStarts(String tag, UUID id) {
    String name = tag + ":" + id;
    Known task = tasks.get(name);
    require(task != null, name, "runs before its write has committed");
    if (task != null) {
      require(!task.hasEnded || task.recordedAttempts > 0, name, "runs although it was cancelled");
      require(++task.calls <= task.recordedAttempts, name, "runs before its attempt is recorded");
    }
  }

  public void attemptSucceeds(String tag, UUID id, boolean hasResult) {
    Known task = tasks.get(tag + ":" + id);
    if (task != null) {
      task.hasSucceeded = true;
      task.hasSucceededWithoutResult |= !hasResult;
    }
  }

  /** Follows a committed row of one of the library's containers. */
  void put(String container, String key, byte[] value) {
    if (RowIndex.WITH_TASKS.contains(container)) {
      putTask(container, key, value);
    } else if (container.equals(RowIndex.TASK_QUEUE) && value == null) {
      places.remove(key);
    } else if (container.equals(RowIndex.TASK_QUEUE)) {
      places.add(key);
      String[] parts = key.split(":", -1);
      if (Buffer.buffer(value).toJsonValue() instanceof JsonObject mark) {
        progress(parts[0], tasks.get(parts[0] + ":" + parts[2]), mark.containsKey("result"));
      }
    }
  }

  private void putTask(String container, String name, byte[] row) {
    Known task = tasks.computeIfAbsent(name, first -> enqueued(name, row));
    require(!task.hasEnded, name, "changes after its end");
    changed.add(task);
    if (row == null) {
      task.containers.remove(container);
    } else {
      task.containers.add(container);
      task.hasStoredResult &= container.equals(RowIndex.TASKS);
    }
  }

  private Known enqueued(String name, byte[] row) {
    String key = row == null ? null : Buffer.buffer(row).toJsonObject().getString("key");
    if (key == null) {
      return new Known(name, null);
    }
    String tag = name.substring(0, name.indexOf(':'));
    Known task =
        new Known(name, lines.computeIfAbsent(List.of(tag, key), first -> new LinkedHashSet<>()));
    task.line.add(task);
    return task;
  }

  private void progress(String tag, Known task, boolean isResult) {
    if (isResult) {
      task.hasStoredResult = true;
      return;
    }
    task.recordedAttempts++;
    require(
        !task.hasEnded && !task.hasStoredResult,
        task.name,
        "gets an attempt after its success was recorded");
    int atOnce = workers.get(tag).getConcurrencyPerKey();
    require(
        task.line == null || task.line.stream().limit(atOnce).anyMatch(task::equals),
        task.name,
        "gets an attempt before an earlier task of its key has ended");
  }

  /**
   * Checks the tasks that a committed entry has ended.
   *
   * @param isOfAttempt whether the entry is a record of the workers
   * @param handlers how many handlers have run for it
   * @param isOfHandler whether it has changes that only a handler makes
   */
  void entryEnds(boolean isOfAttempt, int handlers, boolean isOfHandler) {
    boolean endsAttemptedTask = false;
    for (Known task : changed) {
      task.hasEnded = task.containers.isEmpty();
      if (task.hasEnded && task.line != null) {
        task.line.remove(task);
      }
      if (task.hasEnded && task.recordedAttempts > 0) {
        endsAttemptedTask = true;
        require(isOfAttempt, task.name, "is cancelled although an attempt is recorded");
        require(handlers > 0 || task.hasSucceeded, task.name, "has ended without a success");
        require(
            handlers > 0 || task.hasSucceededWithoutResult,
            task.name,
            "has ended without its result");
      }
    }
    changed.clear();
    check.require(
        !isOfAttempt || !isOfHandler || endsAttemptedTask,
        "TASK",
        "a result is applied without the end of its task");
  }

  boolean hasStoredResult(String tag) {
    return tasks.values().stream()
        .anyMatch(
            task -> task.hasStoredResult && !task.hasEnded && task.name.startsWith(tag + ":"));
  }

  /** Returns what counts those of a tag's tasks that are due now, and still lack an outcome. */
  LongSupplier dueAt(String tag, long timeMs) {
    List<String> due = new ArrayList<>(places);
    due.removeIf(
        place -> !place.startsWith(tag + ":") || Long.parseLong(place.split(":", -1)[1]) > timeMs);
    return () -> due.stream().filter(places::contains).count();
  }
}
