package io.vertxraft.impl.context;

import java.util.concurrent.Executor;

/**
 * Marks an executor that runs on Vert.x. Objects on any other executor, such as the simulator's,
 * ignore the Vert.x context of the calling thread and so stay deterministic.
 */
public interface VertxExecutor extends Executor {
  /**
   * Submits a task at the end of the calling event loop's turn, or ahead of the next task that any
   * thread passes to {@link #execute}, whichever comes first. A turn that blocks delays it by at
   * most 20 ms.
   *
   * @return false if the task is not accepted, and the caller must use {@link #execute}
   */
  default boolean executeAfterTurn(Runnable task) {
    return false;
  }

  /**
   * Submits a task behind the event loop's pending I/O and timers. Tasks that only {@link #execute}
   * each other keep Netty from both for up to a second.
   */
  default void executeAfterIo(Runnable task) {
    execute(task);
  }

  /** Returns whether this is the scheduler of a member or client whose Vert.x has a tracer. */
  default boolean hasTracer() {
    return false;
  }
}
