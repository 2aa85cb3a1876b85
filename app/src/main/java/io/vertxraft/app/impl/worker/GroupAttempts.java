package io.vertxraft.app.impl.worker;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.app.impl.model.AttemptEnd;
import io.vertxraft.app.impl.model.Attempts;
import io.vertxraft.app.impl.service.StoredTask;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The attempts of a process for one group. An attempt is claimed, runs once that record is applied,
 * and is forgotten once its outcome is recorded. While the member leads, its state machine fetches
 * the outcomes. Otherwise a success is sent to the leader, which counts any other attempt as lost.
 * Guarded by the runner's monitor.
 */
final class GroupAttempts implements Attempts {
  /** The wait before a success is sent again, or a result that waits for room is tried again. */
  private static final long RETRY_MS = 200;

  /** The rejections that a success would get again. */
  private static final Set<Rejected.Reason> FINAL =
      Set.of(
          Rejected.Reason.TOO_LARGE,
          Rejected.Reason.INVALID_COMMAND,
          Rejected.Reason.GROUP_NOT_FOUND,
          Rejected.Reason.GROUP_DESTROYED,
          Rejected.Reason.SHUTTING_DOWN);

  /** An outcome that is not recorded yet. */
  private static final class Outcome {
    final AttemptEnd end;
    final Attempt attempt;
    boolean isSettled;

    Outcome(AttemptEnd end, Attempt attempt) {
      this.end = end;
      this.attempt = attempt;
    }
  }

  private final TaskRunner runner;
  private final TaskRunner.Loop loop;
  private final String id;
  private final Runnable wake;
  private final Function<Buffer, Future<?>> submit;

  /** All attempts, by their place. */
  private final Map<ByteBuffer, Attempt> own = new HashMap<>();

  /** The attempts whose record is not applied yet. */
  private final Set<Attempt> claimed = new LinkedHashSet<>();

  /** The outcomes that the fork lacks, and those that only the fork has. */
  private final ArrayDeque<Outcome> ready = new ArrayDeque<>();

  private final Set<Outcome> evaluated = new LinkedHashSet<>();
  private final Set<String> heldBack = new HashSet<>();
  private final List<Promise<Void>> onFinished = new ArrayList<>();
  private boolean serves;
  private int pauses;

  GroupAttempts(TaskRunner runner, String id, Runnable wake, Function<Buffer, Future<?>> submit) {
    this.runner = runner;
    this.loop = runner.loop;
    this.id = id;
    this.wake = wake;
    this.submit = submit;
  }

  String id() {
    return id;
  }

  /** Asks the state machine for its next records. */
  void wake() {
    wake.run();
  }

  @Override
  public Collection<String> tags() {
    return runner.pools.keySet();
  }

  @Override
  public int concurrency(String tag) {
    return runner.pools.get(tag).handler.options().getConcurrency();
  }

  @Override
  public int concurrencyPerKey(String tag) {
    return runner.pools.get(tag).handler.options().getConcurrencyPerKey();
  }

  @Override
  public void serves(boolean isLeader) {
    synchronized (runner) {
      serves = isLeader;
      if (serves) {
        runner.active.add(this);
        wake();
      } else {
        leaveAll();
        forkDiscarded();
        checkFinished();
      }
    }
  }

  private void leaveAll() {
    runner.pools.values().forEach(pool -> pool.leave(this));
  }

  @Override
  public void forkDiscarded() {
    synchronized (runner) {
      for (Attempt never : claimed) {
        never.pool.release();
        forget(never);
      }
      claimed.clear();
      List<Outcome> open = new ArrayList<>(evaluated);
      open.addAll(ready);
      evaluated.clear();
      ready.clear();
      open.forEach(this::deliver);
    }
  }

  // --- starts -----------------------------------------------------------------------------------

  @Override
  public boolean isOwn(byte[] place) {
    synchronized (runner) {
      return own.containsKey(ByteBuffer.wrap(place));
    }
  }

  @Override
  public Optional<Runnable> claim(String tag, byte[] place, Supplier<StoredTask> task) {
    synchronized (runner) {
      Pool pool = runner.pools.get(tag);
      if (!serves || pauses > 0 || runner.isDraining() || !pool.take(this)) {
        return Optional.empty();
      }
      Attempt attempt = new Attempt(pool, this, loop, place);
      own.put(attempt.place, attempt);
      claimed.add(attempt);
      return Optional.of(() -> start(attempt, task));
    }
  }

  private void start(Attempt attempt, Supplier<StoredTask> task) {
    synchronized (runner) {
      if (claimed.remove(attempt)) {
        loop.execute(() -> attempt.start(task.get()));
      }
    }
  }

  @Override
  public void needsNoSlot(String tag) {
    synchronized (runner) {
      runner.pools.get(tag).leave(this);
    }
  }

  @Override
  public AttemptEnd lost(StoredTask task) {
    Pool pool = runner.pools.get(task.tag());
    AttemptEnd end = pool.handler.failure(task, "the attempt has lost its leader", loop::random);
    loop.execute(() -> pool.log(end, null));
    return end;
  }

  @Override
  public void holdBack(String tag) {
    synchronized (runner) {
      heldBack.add(tag);
    }
    later(
        () -> {
          heldBack.remove(tag);
          wake();
        });
  }

  @Override
  public boolean isHeldBack(String tag) {
    synchronized (runner) {
      return heldBack.contains(tag);
    }
  }

  private void later(Runnable step) {
    loop.execute(() -> loop.schedule(RETRY_MS, () -> guarded(step)));
  }

  private void guarded(Runnable step) {
    synchronized (runner) {
      step.run();
    }
  }

  // --- outcomes ---------------------------------------------------------------------------------

  /** Takes the first outcome of an attempt, and frees its slot. */
  void ended(AttemptEnd end, Attempt attempt) {
    synchronized (runner) {
      deliver(new Outcome(end, attempt));
      attempt.pool.release();
    }
  }

  /** Takes the success of an attempt that has timed out. */
  void report(AttemptEnd end, Attempt attempt) {
    guarded(() -> deliver(new Outcome(end, attempt)));
  }

  private void deliver(Outcome outcome) {
    if (outcome.isSettled) {
      return;
    }
    if (serves) {
      ready.add(outcome);
      wake();
    } else if (outcome.end.error() == null) {
      loop.execute(() -> send(outcome));
    } else {
      settle(outcome);
    }
  }

  private void send(Outcome success) {
    submit
        .apply(success.end.toFrame().toBuffer())
        .onComplete(
            sent -> {
              if (sent.succeeded() || isFinal(sent.cause())) {
                guarded(() -> settle(success));
              } else {
                later(() -> deliver(success));
              }
            });
  }

  private static boolean isFinal(Throwable failure) {
    return failure instanceof CommandRefusedException
        || (failure instanceof Rejected rejected && FINAL.contains(rejected.reason()));
  }

  @Override
  public Optional<Report> nextReport() {
    synchronized (runner) {
      Outcome next = ready.poll();
      if (next == null) {
        return Optional.empty();
      }
      evaluated.add(next);
      return Optional.of(new Report(next.end, () -> guarded(() -> settle(next))));
    }
  }

  private void settle(Outcome outcome) {
    outcome.isSettled = true;
    evaluated.remove(outcome);
    forget(outcome.attempt);
  }

  private void forget(Attempt attempt) {
    own.remove(attempt.place, attempt);
    checkFinished();
  }

  // --- pauses -----------------------------------------------------------------------------------

  @Override
  public Future<Void> pause(Future<?> step, long waitMsMax) {
    synchronized (runner) {
      // A stop has waited already.
      if (runner.isDraining()) {
        return Future.succeededFuture();
      }
      pauses++;
      leaveAll();
      step.onComplete(ended -> guarded(this::resume));
      return finished(waitMsMax);
    }
  }

  private void resume() {
    pauses--;
    wake();
  }

  /** Completes when no attempt is left, or after a time. */
  Future<Void> finished(long waitMsMax) {
    if (own.isEmpty()) {
      return Future.succeededFuture();
    }
    Promise<Void> finished = Promise.promise();
    onFinished.add(finished);
    long waitMs = Math.max(1, Math.min(waitMsMax, loop.finishMsMax()));
    loop.execute(
        () -> {
          Runnable stopTimer = loop.schedule(waitMs, finished::tryComplete);
          finished.future().onComplete(done -> stopTimer.run());
        });
    return finished.future();
  }

  private void checkFinished() {
    if (own.isEmpty()) {
      onFinished.forEach(each -> loop.execute(each::tryComplete));
      onFinished.clear();
      if (!serves) {
        runner.active.remove(this);
      }
    }
  }
}
