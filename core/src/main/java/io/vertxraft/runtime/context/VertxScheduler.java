package io.vertxraft.runtime.context;

import io.vertx.core.Context;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.VertxException;
import io.vertxraft.impl.context.ContextExecutor;
import io.vertxraft.impl.context.Contexts;
import io.vertxraft.impl.context.HeldTasks;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.impl.context.VertxExecutor;
import io.vertxraft.impl.process.FullCollections;
import io.vertxraft.impl.process.ProcessWatch;
import io.vertxraft.impl.process.Vitals;
import io.vertxraft.spi.ProcessUse;
import io.vertxraft.spi.RaftScheduler;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** A real-time scheduler on a Vert.x context; the only class in the runtime that reads a clock. */
public final class VertxScheduler implements RaftScheduler, VertxExecutor {
  private final Vertx vertx;
  private final String nodeId;
  private final ContextExecutor context;
  private final HeldTasks held;
  private final Vitals vitals = new Vitals();
  private final SleepDetector clockGap =
      new SleepDetector(System::nanoTime, System::currentTimeMillis);

  /** Null except in tests. */
  private final PausingClock pausingClock;

  /** Reused for consecutive callers on the same context, so that their replies share a task. */
  private volatile ContextExecutor lastCaller;

  public VertxScheduler(Vertx vertx, Context context) {
    this(vertx, context, "");
  }

  /** Creates the scheduler of a member, whose wall clock a test can skew by its id. */
  public VertxScheduler(Vertx vertx, Context context, String nodeId) {
    this.nodeId = nodeId;
    this.vertx = vertx;
    this.context = new ContextExecutor(context, this::eventLoopEnded);
    this.held = new HeldTasks(this.context);
    this.pausingClock = PausingClock.join(vertx, context);
  }

  /**
   * Returns the record of a task on a scheduler that has run out of memory, which Vert.x would only
   * log, or of the end of its event loop. Its watchers run on the scheduler. Other schedulers
   * record nothing.
   */
  public static Vitals vitalsOf(RaftScheduler scheduler) {
    return scheduler instanceof VertxScheduler real ? real.vitals : new Vitals();
  }

  /** Netty ends an event loop after an error outside a task. No timer fires from then on. */
  private void eventLoopEnded() {
    if (!Contexts.isClosing(vertx)) {
      vitals.fail(
          VertxException.noStackTrace(
              "an event loop has ended: see the log for the cause, and restart the process"));
    }
  }

  /** Returns the member's context. */
  public Context context() {
    return context.context();
  }

  @Override
  public long nanoTime() {
    return pausingClock == null ? System.nanoTime() : pausingClock.nanoTime();
  }

  @Override
  public boolean hasTracer() {
    return Contexts.hasTracer(vertx);
  }

  @Override
  public long clockEpoch() {
    return clockGap.epoch();
  }

  @Override
  public ProcessUse processUse() {
    return ProcessWatch.use();
  }

  @Override
  public void collectGarbage() {
    FullCollections.request();
  }

  @Override
  public long wallMillis() {
    return System.currentTimeMillis() + (pausingClock == null ? 0 : pausingClock.skewMs(nodeId));
  }

  @Override
  public long random(long bound) {
    return ThreadLocalRandom.current().nextLong(bound);
  }

  @Override
  public void execute(Runnable task) {
    try {
      held.execute(() -> run(task));
    } catch (OutOfMemoryError e) {
      vitals.fail(e);
      throw e;
    }
  }

  private void run(Runnable task) {
    vitals.inform();
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      vitals.failIfOutOfMemory(e);
      vitals.inform();
      throw e;
    }
  }

  @Override
  public boolean executeAfterTurn(Runnable task) {
    try {
      return held.executeAfterTurn(() -> run(task));
    } catch (OutOfMemoryError e) {
      vitals.fail(e);
      throw e;
    }
  }

  @Override
  public void executeAfterIo(Runnable task) {
    Contexts.afterIo(context(), () -> execute(task));
  }

  @Override
  public boolean inContext() {
    return Vertx.currentContext() == context.context();
  }

  @Override
  public Timer schedule(long delayNanos, Runnable task) {
    return pausingClock == null ? realTimer(delayNanos, task) : new PausingTimer(delayNanos, task);
  }

  private Timer realTimer(long delayNanos, Runnable task) {
    long millis = Math.max(1, TimeUnit.NANOSECONDS.toMillis(delayNanos + 999_999));
    long id = Contexts.outsideRequest(() -> vertx.setTimer(millis, ignored -> run(task)));
    return () -> vertx.cancelTimer(id);
  }

  @Override
  public Executor callerContext() {
    Context current = Vertx.currentContext();
    if (current == null) {
      return this;
    }
    if (current.threadingModel() == ThreadingModel.VIRTUAL_THREAD) {
      // One task per result: a handler may await a later result, which must not be in its task.
      return new ContextExecutor(current);
    }
    // The promise restores the request's duplicate, so the results of many requests share a task.
    Context caller = Contexts.withoutRequest(current);
    if (caller == context.context()) {
      return this;
    }
    ContextExecutor last = lastCaller;
    if (last == null || last.context() != caller) {
      last = new ContextExecutor(caller);
      lastCaller = last;
    }
    return last;
  }

  /** Waits again for as long as the clock has stopped. */
  private final class PausingTimer implements Timer {
    private final long dueNanos;
    private final Runnable task;
    private volatile Timer current;

    PausingTimer(long delayNanos, Runnable task) {
      this.dueNanos = nanoTime() + delayNanos;
      this.task = task;
      this.current = realTimer(delayNanos, this::fired);
    }

    private void fired() {
      long leftNanos = dueNanos - nanoTime();
      if (leftNanos > 0) {
        current = realTimer(leftNanos, this::fired);
      } else {
        task.run();
      }
    }

    @Override
    public void cancel() {
      current.cancel();
    }
  }
}
