package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.impl.service.TaskView;
import io.vertxraft.impl.rows.RowIndex;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import io.vertxraft.impl.state.WorkerRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * Connects a state machine to the workers of its process, and holds its committed tasks.
 * Thread-safe, unless a method says otherwise.
 */
public final class TaskFeed implements WorkerRecords {
  private static final long LATE_MS = 60_000;

  private final Function<Moment, Buffer> records;
  private final TaskReport<List<String>> lateTags;
  private final TaskReport<List<String>> waitingTags;
  private final AtomicBoolean isDue = new AtomicBoolean();

  /** What follows from the records in the batch that is being applied. */
  private final List<Runnable> onPublish = new ArrayList<>();

  private volatile TaskView view = TaskView.EMPTY;
  private volatile boolean leads;
  private volatile Optional<Attempts> attempts = Optional.empty();
  private volatile Runnable onDue = () -> {};

  /** When the fork's next task is due. Confined to the state machine's context. */
  private long nextDueMs = Long.MAX_VALUE;

  /** Takes what makes the next record on the current fork. */
  TaskFeed(
      Function<Moment, Buffer> records,
      TaskReport<List<String>> lateTags,
      TaskReport<List<String>> waitingTags) {
    this.lateTags = lateTags;
    this.waitingTags = waitingTags;
    this.records = records;
  }

  /** Sets the workers; a state machine that runs in no member has none. */
  public synchronized void connect(Attempts connected) {
    attempts = Optional.of(connected);
    connected.serves(leads);
  }

  /** Sets whether this member runs the tasks. */
  synchronized void leads(boolean isLeader) {
    leads = isLeader;
    attempts.ifPresent(each -> each.serves(isLeader));
  }

  Optional<Attempts> attempts() {
    return attempts;
  }

  int concurrencyPerKey(String tag) {
    return attempts
        .filter(each -> each.tags().contains(tag))
        .map(each -> each.concurrencyPerKey(tag))
        .orElse(1);
  }

  @Override
  public void onDue(Runnable listener) {
    onDue = listener;
  }

  /** Asks the leader for an evaluation. Many requests lead to one, which follows the last. */
  public void recordsAreDue() {
    if (isDue.compareAndSet(false, true)) {
      onDue.run();
    }
  }

  @Override
  public Buffer evaluateNext(Moment at) {
    isDue.set(false);
    return records.apply(at);
  }

  @Override
  public Future<Void> pause(Future<?> step, long waitMsMax) {
    return attempts.map(each -> each.pause(step, waitMsMax)).orElse(Future.succeededFuture());
  }

  /** Asks for an evaluation once a log time is applied; on the state machine's context. */
  void recordsAreDueAt(long timeMs) {
    nextDueMs = timeMs;
  }

  /** Runs a step when readers see the current batch; on the state machine's context. */
  void afterPublish(Runnable step) {
    onPublish.add(step);
  }

  /** Replaces the view after a batch; on the state machine's context. */
  void publish(TaskView next) {
    view = next;
    onPublish.forEach(Runnable::run);
    onPublish.clear();
    if (leads && next.timeMs() >= nextDueMs) {
      recordsAreDue();
    }
  }

  public TaskView view() {
    return view;
  }

  @Override
  public String lateness(long timeMs) {
    List<String> tags =
        leads && timeMs >= LATE_MS
            ? lateTags.of(view, tasks -> tasks.at(timeMs - LATE_MS).unservedTags())
            : List.of();
    return tags.isEmpty()
        ? null
        : format(
            "tasks of %s have been due for over a minute: see 'raftctl rows tasks', and check that"
                + " the leader has their worker, that its receiver answers, that its concurrency"
                + " suffices, and that the state has room for its results",
            String.join(", ", tags));
  }

  /** Returns what an operator should know. */
  List<String> notices() {
    TaskView tasks = view;
    List<String> notices = new ArrayList<>();
    if (!tasks.failed().rows().isEmpty()) {
      notices.add(
          format(
              "%s has %d failed tasks, which hold up any later ones of their keys: correct the cause, and retry or remove them",
              RowIndex.FAILED_TASKS, tasks.failed().rows().size()));
    }
    List<String> unserved = new ArrayList<>(waitingTags.of(tasks, TaskView::waitingTags));
    attempts.ifPresent(each -> unserved.removeAll(each.tags()));
    if (leads && !unserved.isEmpty()) {
      notices.add(
          format(
              "the tasks %s wait, because the leader has no worker for them: call worker on every member",
              unserved));
    }
    return notices;
  }
}
