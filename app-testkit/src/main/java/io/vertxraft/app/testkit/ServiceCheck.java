package io.vertxraft.app.testkit;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.app.impl.index.IndexTree;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.schema.Schema;
import io.vertxraft.app.impl.service.StoredTask;
import io.vertxraft.app.impl.service.TaskView;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.impl.state.Table;
import io.vertxraft.app.impl.types.TypePath;
import io.vertxraft.app.testkit.impl.RecordedCall;
import io.vertxraft.app.testkit.impl.RecordedIndex;
import io.vertxraft.impl.rows.KeyBytes;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks that the next release can run the recorded tasks, and deletes no rows by surprise.
 *
 * @param changes receives the changes
 * @param upgrade receives the problems by name, like {@code rollback}
 */
record ServiceCheck(
    ModelRelease release,
    Model<?> next,
    List<String> changes,
    Map<String, String> upgrade,
    Map<String, String> rollback) {
  /** Returns the name of a task among the types of a release. */
  static String nameOf(String tag) {
    return format("%s '%s'", Kind.TASK, tag);
  }

  /** Runs the checks, given the next release with the recorded snapshot. */
  void run(ModelStateMachine<?> loaded) {
    checkTasks(loaded.evaluation().tasks().view());
    checkExpiry(loaded.rows());
  }

  private void checkTasks(TaskView view) {
    List<StoredTask> pending = Stream.concat(view.allWaiting(), view.allFailed()).toList();
    List<String> kept = next.taskTags().stream().map(ServiceCheck::nameOf).toList();
    for (String name : release.types.keySet()) {
      List<StoredTask> own =
          pending.stream().filter(task -> nameOf(task.tag()).equals(name)).toList();
      if (kept.contains(name)) {
        own.forEach(this::checkDecodes);
      } else if (name.startsWith(Kind.TASK.toString())) {
        checkRemoval(name, !own.isEmpty());
      }
    }
  }

  private void checkDecodes(StoredTask task) {
    try {
      next.tagged(Kind.TASK, task.tag()).decode(task.row().payload());
    } catch (RuntimeException e) {
      upgrade.putIfAbsent(
          "pending " + nameOf(task.tag()),
          format(
              "a recorded task would fail, because %s: let its class accept the old form, or add a"
                  + " task with a new tag",
              e.getMessage()));
    }
  }

  private void checkRemoval(String name, boolean isPending) {
    String gap = TransactionalCheck.gapIn(release.facts);
    if (isPending || (release.facts != null && release.facts.scheduled().contains(name))) {
      upgrade.put(
          "pending " + name,
          format(
              "%s is removed, but the recorded release has such tasks: first deploy a release that"
                  + " runs it and does not enqueue it, until those tasks have ended",
              name));
    } else if (gap != null) {
      upgrade.put(
          "pending " + name,
          format(
              "%s is removed, and the check could not establish whether the recorded release"
                  + " enqueues it, because %s, or accept this problem if no such task is left",
              name, gap));
    }
  }

  private void checkExpiry(ManagedState<?> rows) {
    Map<String, String> recorded = new TreeMap<>();
    if (release.facts != null) {
      release.facts.indexes().stream()
          .filter(RecordedIndex::isOfExpiry)
          .forEach(index -> recorded.put(index.map(), index.by().get(0)));
    }
    for (var expiry : next.schema().expiries()) {
      String map = expiry.definition().map();
      String by = expiry.definition().by().get(0);
      String before = recorded.get(map);
      recorded.remove(map, by);
      if (!by.equals(before) && release.types.get(ModelRelease.STATE).containsKey("." + map)) {
        Table table = rows.table(map);
        IndexTree deadlines = table.indexes().trees().get(expiry.position());
        long overdue = overdueIn(deadlines);
        String change =
            format(
                "%s now expires by %s%s", map, by, before == null ? "" : " instead of " + before);
        changes.add(change);
        upgrade.put(
            "expiry of " + map,
            format(
                "%s, which deletes %d of the %d recorded rows at once and %d later, and no rollback"
                    + " restores them: accept this problem if every overdue row may go, and run"
                    + " raftctl confirm-expiry after the rollout",
                change, overdue, table.rows().size(), deadlines.entries().size() - overdue));
        checkDeadline(map, Schema.pathOfDeadline(map, expiry.definition().deadline()));
      }
    }
    recorded.forEach(this::checkEnd);
  }

  private void checkDeadline(String map, TypePath deadline) {
    if (deadline != null
        && release.types.get(ModelRelease.STATE).keySet().stream()
            .filter(path -> !path.isEmpty())
            .noneMatch(path -> TypePath.parse(path).ofComponents().equals(deadline))) {
      rollback.put(
          "deadline of " + map,
          format(
              "the recorded release lacks the deadline of %s, so it does not start once the expiry"
                  + " is confirmed, or if the map is empty: add the component in one release, and"
                  + " @Expires in the next",
              map));
    }
  }

  private void checkEnd(String map, String by) {
    changes.add(format("%s no longer expires by %s", map, by));
    if (next.schema().positionOf(map) >= 0) {
      rollback.put(
          "expiry of " + map,
          format(
              "after a rollback, the recorded release removes no rows of %s whose %s has passed until"
                  + " its expiry is confirmed again: accept this problem if you will then check them",
              map, by));
    }
  }

  /** A release is deployed no earlier than today, and than the end of the recording. */
  private long overdueIn(IndexTree deadlines) {
    long recordedMs =
        release.log.stream().mapToLong(RecordedCall::wallMs).reduce(0, (one, last) -> last);
    Instant now = Instant.ofEpochMilli(Math.max(System.currentTimeMillis(), recordedMs));
    return deadlines.entries().stream()
        .map(entry -> KeyBytes.parts(Arrays.copyOf(entry.getKey(), entry.getValue())).get(0))
        .filter(deadline -> !((Instant) deadline).isAfter(now))
        .count();
  }
}
