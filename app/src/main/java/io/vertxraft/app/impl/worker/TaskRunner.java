package io.vertxraft.app.impl.worker;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.app.TaskWorker;
import io.vertxraft.app.impl.model.AttemptEnd;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Replies;
import io.vertxraft.app.impl.service.TaskFeed;
import io.vertxraft.app.impl.service.TaskView;
import io.vertxraft.impl.context.WorkSpan;
import io.vertxraft.impl.logging.Logs;
import java.lang.System.Logger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * Runs the due tasks of the groups that a process leads. It records nothing before an attempt. A
 * new leader therefore counts the first due tasks as interrupted, so that one which ends its
 * process backs off. The groups take turns within the concurrency of each tag. Its methods may be
 * called on any thread; its state is confined to its {@link Loop}.
 */
public final class TaskRunner {
  /** The thread, timers and randomness of a runner, which a simulation replaces. */
  public interface Loop extends Executor {
    /** Runs a task on this loop after a delay, and returns what cancels it. */
    Runnable schedule(long delayMs, Runnable task);

    /** Returns a number from 0 up to, but excluding, a bound. */
    long random(long bound);
  }

  private static final Logger LOG = Logs.of(TaskWorker.class);

  /** The wait before a report is sent again. */
  private static final long REPORT_PAUSE_MS = 200;

  /** How long the further failures of a tag are not logged. */
  private static final long QUIET_MS = 10_000;

  /** After so many further timeouts, a worker that has not returned is taken to be lost. */
  private static final int ABANDONED_TIMEOUTS = 10;

  /** The rejections that a result would get again. */
  private static final Set<Rejected.Reason> OF_RESULT =
      Set.of(
          Rejected.Reason.TOO_LARGE,
          Rejected.Reason.INVALID_COMMAND,
          Rejected.Reason.VERSION_UNSUPPORTED);

  private final Loop loop;
  private final Map<String, Pool> pools = new ConcurrentSkipListMap<>();
  private final Set<Group> led = new LinkedHashSet<>();
  private final Promise<Void> drained = Promise.promise();
  private volatile boolean isDraining;

  public TaskRunner(Loop loop) {
    this.loop = loop;
  }

  /**
   * Adds the worker of a tag.
   *
   * @throws IllegalStateException if it has one
   */
  public void add(TaskHandler<?> handler) {
    if (pools.putIfAbsent(handler.tag(), new Pool(handler)) != null) {
      throw handler.duplicate();
    }
    loop.execute(() -> led.forEach(Group::changed));
  }

  /**
   * Runs the tasks of a state machine whenever it leads.
   *
   * @param submit applies a command in its group; called on the loop
   */
  public void attach(String groupId, TaskFeed feed, Function<Buffer, Future<?>> submit) {
    feed.connect(new Group(groupId, feed, submit)::changed, pools::containsKey);
  }

  /** Starts no further attempt, and completes when the running ones are reported. Idempotent. */
  public Future<Void> drain() {
    isDraining = true;
    loop.execute(this::checkDrained);
    return drained.future();
  }

  private void checkDrained() {
    if (isDraining && pools.values().stream().allMatch(pool -> pool.running == 0)) {
      drained.tryComplete();
    }
  }

  private final class Group {
    final String id;
    final TaskFeed feed;
    final Function<Buffer, Future<?>> submit;
    final Set<UUID> running = new HashSet<>();

    /** By tag, the tasks that the previous leader may have been running. */
    private final Map<String, Set<UUID>> interrupted = new HashMap<>();

    private final AtomicBoolean isChanged = new AtomicBoolean();

    Group(String id, TaskFeed feed, Function<Buffer, Future<?>> submit) {
      this.id = id;
      this.feed = feed;
      this.submit = submit;
    }

    /** Many changes lead to one look, which follows the last of them. */
    void changed() {
      if (!isDraining && isChanged.compareAndSet(false, true)) {
        loop.execute(this::look);
      }
    }

    private void look() {
      isChanged.set(false);
      if (feed.leads()) {
        led.add(this);
      } else {
        led.remove(this);
        interrupted.clear();
      }
      for (Pool pool : pools.values()) {
        pool.turns.add(this);
        pool.fill();
      }
    }

    void start(Pool pool, TaskView.Entry task) {
      int concurrency = pool.handler.options().getConcurrency();
      boolean isInterrupted =
          interrupted
              .computeIfAbsent(task.tag(), tag -> feed.inherited(tag, concurrency, running))
              .remove(task.id());
      pool.running++;
      running.add(task.id());
      Attempt attempt = new Attempt(pool, this, task);
      if (isInterrupted) {
        attempt.send(pool.handler.interruption(task, loop::random));
      } else {
        attempt.start();
      }
    }
  }

  private final class Pool {
    final TaskHandler<?> handler;

    /** The groups that may have due tasks. */
    final Set<Group> turns = new LinkedHashSet<>();

    int running;

    /** The attempts that have timed out, but whose worker may still be busy. */
    int abandoned;

    private boolean isQuiet;

    Pool(TaskHandler<?> handler) {
      this.handler = handler;
    }

    void fill() {
      // A receiver that is slower than the timeout would otherwise get ever more calls at once.
      int allowed = handler.options().getConcurrency();
      int concurrency = Math.max(1, allowed - Math.max(0, abandoned - allowed));
      while (running < concurrency && !turns.isEmpty() && !isDraining) {
        int share = Math.max(1, (concurrency - running) / turns.size());
        Iterator<Group> first = turns.iterator();
        Group group = first.next();
        first.remove();
        List<TaskView.Entry> due =
            group.feed.leads()
                ? group.feed.view().due(handler.tag(), share, group.running)
                : List.of();
        if (due.size() == share) {
          turns.add(group);
        }
        due.forEach(task -> group.start(this, task));
      }
    }

    void log(TaskView.Entry task, AttemptEnd end, Throwable cause) {
      if (!isQuiet) {
        isQuiet = true;
        loop.schedule(QUIET_MS, () -> isQuiet = false);
        String text =
            format(
                "attempt %d of the task %s has failed with %s; %s",
                end.attempt(),
                task.key(),
                cause.getClass().getName(),
                end.backoffMs() < 0 ? "it was the last" : "it will be retried");
        LOG.log(Logger.Level.WARNING, text, cause);
      }
    }
  }

  private final class Attempt {
    private final Pool pool;
    private final Group group;
    private final TaskView.Entry task;

    /** Null once the worker has ended or timed out. */
    private Runnable cancelTimeout;

    /** Completes when a worker that has timed out is no longer busy with the task. */
    private Future<Void> idle = Future.succeededFuture();

    private WorkSpan span = WorkSpan.NONE;

    Attempt(Pool pool, Group group, TaskView.Entry task) {
      this.pool = pool;
      this.group = group;
      this.task = task;
    }

    void start() {
      Future<Frame> result = WorkSpan.isTraced() ? runInSpan() : pool.handler.run(task, group.id);
      cancelTimeout = loop.schedule(pool.handler.options().getTimeoutMs(), () -> timedOut(result));
      result.onComplete(done -> loop.execute(() -> ended(done.result(), done.cause())));
    }

    private Future<Frame> runInSpan() {
      span =
          WorkSpan.start(
              pool.handler.tag(),
              List.of(
                  Map.entry("raft.kind", "task"),
                  Map.entry("raft.task_id", task.id().toString()),
                  Map.entry("raft.attempts", Integer.toString(task.row().attempts() + 1))));
      return span.around(() -> pool.handler.run(task, group.id));
    }

    private void timedOut(Future<Frame> result) {
      long timeoutMs = pool.handler.options().getTimeoutMs();
      Promise<Void> over = Promise.promise();
      Runnable cancel = loop.schedule(ABANDONED_TIMEOUTS * timeoutMs, over::tryComplete);
      Runnable returned = () -> loop.execute(over::tryComplete);
      result.onComplete(
          late -> loop.execute(() -> reportLate(late).onComplete(sent -> returned.run())),
          failure -> returned.run());
      pool.abandoned++;
      idle =
          over.future()
              .andThen(
                  done -> {
                    cancel.run();
                    pool.abandoned--;
                    pool.fill();
                  });
      ended(null, new TimeoutException(format("no result within %d ms (timeoutMs)", timeoutMs)));
    }

    /** If this report is lost, the task runs again, as after any timeout. */
    private Future<?> reportLate(Frame result) {
      AttemptEnd end = pool.handler.report(task, result, null, loop::random);
      return group.submit.apply(end.toFrame().toBuffer());
    }

    private void ended(Frame result, Throwable failure) {
      if (cancelTimeout != null) {
        cancelTimeout.run();
        cancelTimeout = null;
        report(result, failure);
        span.end(failure);
      }
    }

    private void report(Frame result, Throwable failure) {
      AttemptEnd end = pool.handler.report(task, result, failure, loop::random);
      if (failure != null) {
        pool.log(task, end, failure);
      }
      if (failure == null || group.feed.leads()) {
        send(end);
      } else {
        // As the last attempt, it would fail the task while the next leader runs it.
        sent(end, failure);
      }
    }

    void send(AttemptEnd end) {
      group
          .submit
          .apply(end.toFrame().toBuffer())
          .onComplete(reply -> loop.execute(() -> sent(end, reply.cause())));
    }

    /** A leader repeats the report rather than the attempt. Otherwise the next one decides. */
    private void sent(AttemptEnd end, Throwable failure) {
      if (failure == null || !group.feed.leads()) {
        forget();
        release();
      } else if (failure instanceof CommandRefusedException refusal
          && !refusal.kind().equals(AttemptEnd.DEFERRED)
          && !(Replies.forCaller(refusal) instanceof Rejected)) {
        // The task is still due, and must neither hold up the others nor run again at once.
        String text = format("the failure of the task %s cannot be recorded", task.key());
        LOG.log(Logger.Level.WARNING, text, failure);
        loop.schedule(pool.handler.options().getBackoffMsMax(), this::forget);
        release();
      } else if (end.result() != null
          && failure instanceof Rejected rejected
          && OF_RESULT.contains(rejected.reason())) {
        report(null, failure);
      } else {
        loop.schedule(REPORT_PAUSE_MS, () -> send(end));
      }
    }

    private void forget() {
      idle.onComplete(
          now -> {
            group.running.remove(task.id());
            group.changed();
          });
    }

    private void release() {
      pool.running--;
      group.changed();
      checkDrained();
    }
  }
}
