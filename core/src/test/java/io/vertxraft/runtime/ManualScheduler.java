package io.vertxraft.runtime;

import io.vertxraft.spi.ProcessUse;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** Time and tasks moved by the test. */
public final class ManualScheduler implements RaftScheduler {
  private record Due(long at, Runnable task) {}

  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  private final List<Due> timers = new ArrayList<>();
  private Executor caller = this;
  private long now = 1;
  private long clockEpoch;
  private LongSupplier wallClock = () -> 0;
  private Random chance;
  private ProcessUse use = ProcessUse.UNKNOWN;

  /** From now on what is drawn differs; else it is always 0. */
  public void drawFrom(long seed) {
    chance = new Random(seed);
  }

  /** From now on calls seem to come from this context. */
  public void callFrom(Executor context) {
    caller = context;
  }

  /** Runs everything that waits, and what comes of it. */
  public void run() {
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      task.run();
    }
  }

  /** Lets time pass, and runs what is due then. */
  public void advance(long nanos) {
    now += nanos;
    for (Due due : List.copyOf(timers)) {
      if (due.at() <= now && timers.remove(due)) {
        tasks.add(due.task());
      }
    }
    run();
  }

  /** How many timers wait. */
  public int pending() {
    return timers.size();
  }

  /** The machine has slept: this clock has stood still while others went on. */
  public void sleep() {
    clockEpoch++;
  }

  @Override
  public long nanoTime() {
    return now;
  }

  @Override
  public long clockEpoch() {
    return clockEpoch;
  }

  /** What the process tells of itself from now on. */
  public void uses(ProcessUse newUse) {
    use = newUse;
  }

  @Override
  public ProcessUse processUse() {
    return use;
  }

  @Override
  public long wallMillis() {
    return wallClock.getAsLong();
  }

  /** Replaces the wall clock, which otherwise stays at 0. */
  public void readWallClockFrom(LongSupplier clock) {
    wallClock = clock;
  }

  @Override
  public long random(long bound) {
    return chance == null ? 0 : (long) (chance.nextDouble() * bound);
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
  }

  @Override
  public boolean inContext() {
    return true;
  }

  @Override
  public Timer schedule(long delayNanos, Runnable task) {
    Due due = new Due(now + delayNanos, task);
    timers.add(due);
    return () -> timers.remove(due);
  }

  @Override
  public Executor callerContext() {
    return caller;
  }
}
