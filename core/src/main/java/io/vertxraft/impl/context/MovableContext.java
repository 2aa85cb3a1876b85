package io.vertxraft.impl.context;

import io.vertx.core.Context;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs the tasks of one state machine in order and one at a time: on a context that it may share,
 * and after {@link #move} on one of the {@link BlockingLanes}. Thread-safe.
 */
public final class MovableContext implements Executor {
  private final Context home;
  private final BlockingLanes lanes;

  /** The tasks in the queue of {@link #home}, which no later task may overtake. */
  private final AtomicInteger queued = new AtomicInteger();

  /** The tasks that have begun at home; several if they await futures. Confined to it. */
  private int running;

  private volatile boolean isLeaving;
  private volatile Context lane;

  /** Creates an executor that stays on {@code home} until it is moved. */
  public MovableContext(Context home, BlockingLanes lanes) {
    this.home = home;
    this.lanes = lanes;
  }

  /** Moves the tasks that have not begun, once the current one has returned. Idempotent. */
  public void move() {
    isLeaving = true;
  }

  /** Returns the context to which the tasks have moved, or else {@code unmoved}. */
  Context laneOr(Context unmoved) {
    Context moved = lane;
    return moved == null ? unmoved : moved;
  }

  @Override
  public void execute(Runnable task) {
    if (lane != null && queued.get() == 0) {
      runOnLane(task);
    } else {
      queued.incrementAndGet();
      home.runOnContext(ignored -> arrive(task));
    }
  }

  private void arrive(Runnable task) {
    boolean leaves = isLeaving && running == 0;
    running++;
    try {
      if (leaves) {
        lane = lane == null ? lanes.take(home.owner()) : lane;
        runOnLane(task);
      } else {
        task.run();
      }
    } finally {
      running--;
      queued.decrementAndGet();
    }
  }

  private void runOnLane(Runnable task) {
    lane.runOnContext(ignored -> task.run());
  }
}
