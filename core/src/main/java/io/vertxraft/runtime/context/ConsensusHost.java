package io.vertxraft.runtime.context;

import io.vertxraft.consensus.Effects;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.consensus.SleepWatch;
import io.vertxraft.spi.RaftScheduler;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs the consensus core in turns. Each event steps the core as it arrives. The turn ends after
 * all tasks already queued on the node's context have run, so that their effects are executed as
 * one batch.
 *
 * <p>An exception from the core is a violated invariant. It goes to the failure sink, never to a
 * future that might swallow it.
 */
public final class ConsensusHost {
  /** Decides when a due timeout is passed to the core. */
  @FunctionalInterface
  public interface Gate {
    /** The delay of a timeout that waits for {@link #lookAtDeadline}. */
    long UNTIL_NOTIFIED = -1;

    /** Returns 0 to pass the timeout now, or else how long to wait. */
    long delayNanos(long now);
  }

  private final RaftScheduler scheduler;
  private final RaftCore core;

  private final Consumer<Throwable> failureSink;
  private final Runnable endTurn = this::endTurn;
  private final SleepWatch sleep;
  private Consumer<Effects> executor;
  private List<Runnable> watches = List.of();
  private Gate gate = now -> 0;
  private boolean turnOpen;
  private boolean started;
  private boolean stopped;
  private RaftScheduler.Timer timer;
  private long timerDeadline;

  public ConsensusHost(RaftScheduler scheduler, RaftCore core, Consumer<Throwable> failureSink) {
    this.scheduler = scheduler;
    this.core = core;
    this.failureSink = failureSink;
    this.sleep = new SleepWatch(core, scheduler.clockEpoch());
  }

  /** Sets the executor of each turn's effects; call before the first turn ends. */
  public void connect(Consumer<Effects> newExecutor) {
    executor = newExecutor;
  }

  /**
   * Sets periodic callbacks, which run at least once every two election timeouts while the core is
   * awake and its timeouts are not delayed.
   */
  public void watch(List<Runnable> newWatches) {
    watches = newWatches;
  }

  /** Sets the gate for timeouts; by default, none is delayed. */
  public void gate(Gate newGate) {
    gate = newGate;
  }

  /** Passes a due timeout to the gate again. */
  public void lookAtDeadline() {
    if (!stopped && core.deadline() - scheduler.nanoTime() <= 0) {
      cancelTimer();
      timerFired();
    }
  }

  /**
   * Expires leases if the monotonic clock has paused, as during system sleep. Must be called before
   * relying on a lease or on the age of any information.
   *
   * @return the clock epoch, which changes with each such pause
   */
  public long lookAtClock() {
    long epoch = scheduler.clockEpoch();
    if (epoch != sleep.epoch()) {
      step(raft -> sleep.begin(epoch));
    }
    return epoch;
  }

  /** Returns whether a lease that is read after this call can be trusted. Thread-safe. */
  public boolean isClockSteady() {
    return sleep.isSteady(scheduler.clockEpoch());
  }

  /** Arms the first election timer. The effects of earlier steps wait for the first turn. */
  public void start() {
    started = true;
    armTimer();
  }

  /** Passes one event to the core, and starts a turn if none is open. */
  public void step(Consumer<RaftCore> event) {
    if (stopped) {
      return;
    }
    try {
      assert scheduler.inContext() : "the core is stepped outside its node's context";
      event.accept(core);
    } catch (Throwable t) {
      failureSink.accept(t);
      return;
    }
    if (!turnOpen) {
      turnOpen = true;
      scheduler.execute(endTurn);
    }
  }

  /** Stops the timer, and ignores all further events. */
  public void stop() {
    stopped = true;
    cancelTimer();
  }

  private void cancelTimer() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }

  private void endTurn() {
    turnOpen = false;
    if (stopped || !started) {
      return;
    }
    try {
      executor.accept(core.endTurn(scheduler.nanoTime()));
      sleep.show();
    } catch (Throwable t) {
      failureSink.accept(t);
      return;
    }
    armTimer();
  }

  /**
   * Arms the only timer. It is never postponed: deadlines mostly extend, so it rechecks on firing.
   */
  private void armTimer() {
    if (core.quiescence().isQuiescent()) {
      cancelTimer();
    } else {
      armTimer(core.deadline());
    }
  }

  private void armTimer(long deadline) {
    if (stopped || (timer != null && timerDeadline - deadline <= 0)) {
      return;
    }
    cancelTimer();
    timerDeadline = deadline;
    timer = scheduler.schedule(Math.max(1, deadline - scheduler.nanoTime()), this::timerFired);
  }

  private void timerFired() {
    timer = null;
    lookAtClock();
    long now = scheduler.nanoTime();
    if (core.deadline() - now > 0 || core.quiescence().isQuiescent()) {
      armTimer();
    } else {
      long delay = gate.delayNanos(now);
      if (delay == 0) {
        step(raft -> raft.tick(scheduler.nanoTime()));
      } else if (delay != Gate.UNTIL_NOTIFIED) {
        armTimer(now + delay);
      }
    }
    if (!stopped) {
      for (Runnable watch : watches) {
        watch.run();
      }
    }
  }
}
