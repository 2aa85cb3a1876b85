package io.vertxraft.app.impl.worker;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.impl.model.TaskFeed;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * The workers of a process, which all its groups share. Thread-safe: its monitor guards the state
 * of this package, and workers are called on its {@link Loop}.
 */
public final class TaskRunner {
  /** The thread, timers and randomness of a runner, which a simulation replaces. */
  public interface Loop extends Executor {
    /** Runs a task on this loop after a delay, and returns what cancels it. Called on the loop. */
    Runnable schedule(long delayMs, Runnable task);

    /** Returns a number from 0 up to, but excluding, a bound; on any thread. */
    long random(long bound);

    /** Returns how long a stop, a transfer or read-only mode waits for attempts; on any thread. */
    long finishMsMax();
  }

  final Loop loop;
  final Map<String, Pool> pools = new ConcurrentSkipListMap<>();

  /** The groups that this process leads, or for which it has attempts. */
  final Set<GroupAttempts> active = new LinkedHashSet<>();

  private Future<Void> drained;

  public TaskRunner(Loop loop) {
    this.loop = loop;
  }

  /**
   * Adds the worker of a tag.
   *
   * @throws IllegalStateException if it has one
   */
  public synchronized void add(TaskHandler<?> handler) {
    if (pools.putIfAbsent(handler.tag(), new Pool(handler, loop)) != null) {
      throw handler.duplicate();
    }
    active.forEach(GroupAttempts::wake);
  }

  /**
   * Runs the tasks of a state machine whenever it leads.
   *
   * @param submit applies a command in its group, through any leader; called on the loop
   */
  public void attach(String groupId, TaskFeed feed, Function<Buffer, Future<?>> submit) {
    feed.connect(new GroupAttempts(this, groupId, feed::recordsAreDue, submit));
  }

  /**
   * Starts no further attempt, and completes when the running ones are recorded, or after {@link
   * Loop#finishMsMax}. Idempotent.
   */
  public synchronized Future<Void> drain() {
    if (drained == null) {
      List<Future<Void>> all = active.stream().map(each -> each.finished(Long.MAX_VALUE)).toList();
      drained = Future.all(all).mapEmpty();
    }
    return drained;
  }

  boolean isDraining() {
    return drained != null;
  }
}
