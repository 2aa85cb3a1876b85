package io.vertxraft.testkit.impl.run;

import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;

/** A state machine's context on another thread: its tasks run in order, and sometimes late. */
final class LaggingContext implements Executor {
  private static final double LAG_PROBABILITY = 0.2;
  private static final long LAG_NANOS_MEAN = 5_000_000;

  private final RaftScheduler scheduler;
  private final SimRandom random;
  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();

  LaggingContext(RaftScheduler scheduler, SimRandom random) {
    this.scheduler = scheduler;
    this.random = random;
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    Runnable oldest = () -> tasks.remove().run();
    if (random.chance(LAG_PROBABILITY)) {
      scheduler.schedule(1 + random.exponential(LAG_NANOS_MEAN), oldest);
    } else {
      scheduler.execute(oldest);
    }
  }
}
