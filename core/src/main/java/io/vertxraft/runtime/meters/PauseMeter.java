package io.vertxraft.runtime.meters;

import io.vertxraft.PauseReason;
import io.vertxraft.spi.ProcessUse;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Detects pauses of this member from a periodic timer that fires late, and infers their cause from
 * the process's resource usage. Confined to the node's context.
 *
 * <p>Peers cannot distinguish a pause from a slow disk or network, and local latencies start
 * counting only after it.
 */
public final class PauseMeter {
  /**
   * A period in which the member did not run.
   *
   * @param endNanos the end of the pause by the monotonic clock
   * @param endWallMs the end of the pause by the wall clock
   * @param ms the duration
   */
  public record Pause(long endNanos, long endWallMs, long ms, PauseReason reason) {}

  /** Shorter pauses are common and harmless. */
  static final long PAUSE_MS_MIN = 100;

  private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(20);
  private static final int KEPT_MAX = 400;

  private final RaftScheduler scheduler;
  private final long periodNanos;
  private final Consumer<Pause> listener;
  private final ArrayDeque<Pause> recent = new ArrayDeque<>();
  private RaftScheduler.Timer timer;
  private Runnable checked = () -> {};
  private long dueNanos;
  private long dueWallMs;
  private long clockEpoch;

  /** The process's resource usage when the timer last fired on time. */
  private ProcessUse before;

  /** A pause to be explained at the next tick, once the other threads have resumed too. */
  private Pause unexplained;

  /**
   * Creates a meter that has not started.
   *
   * @param periodNanos the interval between two checks
   * @param listener receives each pause, up to one period after its end
   */
  public PauseMeter(RaftScheduler scheduler, long periodNanos, Consumer<Pause> listener) {
    this.scheduler = scheduler;
    this.periodNanos = periodNanos;
    this.listener = listener;
  }

  /** Sets a task that runs at each check. */
  public void onCheck(Runnable task) {
    checked = task;
  }

  public void start() {
    clockEpoch = scheduler.clockEpoch();
    before = scheduler.processUse();
    arm();
  }

  public void stop() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }

  private void arm() {
    dueNanos = scheduler.nanoTime() + periodNanos;
    dueWallMs = scheduler.wallMillis() + TimeUnit.NANOSECONDS.toMillis(periodNanos);
    timer = scheduler.schedule(periodNanos, this::fired);
  }

  private void fired() {
    checked.run();
    ProcessUse use = scheduler.processUse();
    if (unexplained != null) {
      add(unexplained, reason(unexplained, use));
      unexplained = null;
      // Do not attribute the same resource usage to another pause.
      before = use;
    }
    Pause overdue = overdue(scheduler.nanoTime());
    clockEpoch = scheduler.clockEpoch();
    if (overdue != null && overdue.reason() == PauseReason.SLEPT) {
      add(overdue, PauseReason.SLEPT);
    } else {
      unexplained = overdue;
    }
    if (unexplained == null) {
      before = use;
    }
    arm();
  }

  /** Returns the pause by which the timer is late, or null. */
  private Pause overdue(long now) {
    long wallMs = scheduler.wallMillis();
    // The monotonic clock does not advance during a sleep, so use the wall clock.
    boolean hasSlept = scheduler.clockEpoch() != clockEpoch;
    long ms = hasSlept ? wallMs - dueWallMs : TimeUnit.NANOSECONDS.toMillis(now - dueNanos);
    return ms < PAUSE_MS_MIN
        ? null
        : new Pause(now, wallMs, ms, hasSlept ? PauseReason.SLEPT : PauseReason.UNKNOWN);
  }

  private PauseReason reason(Pause pause, ProcessUse after) {
    long half = pause.ms() / 2;
    if (before.stoppedMs() < 0 || after.stoppedMs() < 0) {
      return PauseReason.UNKNOWN;
    }
    if (after.collectorMs() - before.collectorMs() >= half) {
      return PauseReason.COLLECTOR;
    }
    if (after.cpuWaitMs() - before.cpuWaitMs() >= half) {
      return PauseReason.CPU;
    }
    return after.stoppedMs() - before.stoppedMs() >= half
        ? PauseReason.STOPPED
        : PauseReason.EVENT_LOOP;
  }

  private void add(Pause pause, PauseReason reason) {
    Pause explained = new Pause(pause.endNanos(), pause.endWallMs(), pause.ms(), reason);
    recent.addLast(explained);
    if (recent.size() > KEPT_MAX) {
      recent.removeFirst();
    }
    listener.accept(explained);
  }

  /** Returns the recent pauses, and those that the listener has yet to receive. */
  public List<Pause> noticed(long now) {
    List<Pause> all = new ArrayList<>(recent);
    if (unexplained != null) {
      all.add(unexplained);
    }
    Pause overdue = timer == null ? null : overdue(now);
    if (overdue != null) {
      all.add(overdue);
    }
    return all;
  }

  /** Returns the pauses of the last 20 seconds, oldest first. */
  public Iterable<Pause> recent(long now) {
    while (!recent.isEmpty() && now - recent.getFirst().endNanos() > KEPT_NANOS) {
      recent.removeFirst();
    }
    return recent;
  }
}
