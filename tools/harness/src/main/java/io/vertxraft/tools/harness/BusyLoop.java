package io.vertxraft.tools.harness;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Imitates load on an event loop, which then runs its tasks but does not poll its sockets. */
public final class BusyLoop {
  /** Shorter than the time after which Netty polls although tasks are waiting. */
  private static final long BUSY_MS = 300;

  private BusyLoop() {}

  /** Keeps a task in the loop's queue for a moment. Returns immediately. */
  public static void occupy(Executor loop) {
    occupyUntil(loop, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(BUSY_MS));
  }

  private static void occupyUntil(Executor loop, long endNanos) {
    if (System.nanoTime() - endNanos < 0) {
      loop.execute(() -> occupyUntil(loop, endNanos));
    }
  }
}
