package io.vertxraft.tools.benchmark.load;

import io.vertxraft.tools.benchmark.peer.Completion;
import io.vertxraft.tools.benchmark.peer.RaftMember;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Keeps a fixed number of operations in flight: each completion starts the next. */
final class ClosedLoop extends Load {
  private static final long PAUSE_AFTER_FAILURE_MILLIS = 1;

  private final Executor again =
      CompletableFuture.delayedExecutor(PAUSE_AFTER_FAILURE_MILLIS, TimeUnit.MILLISECONDS);

  ClosedLoop(RaftMember member, LoadPlan plan) {
    super(member, plan);
  }

  @Override
  void begin() {
    // Not on the measuring thread: with synchronous completions, the call would never return.
    Thread starter = new Thread(this::startAll, "load starter");
    starter.setDaemon(true);
    starter.start();
  }

  private void startAll() {
    for (int i = 0; i < plan().inFlight(); i++) {
      Slot slot = new Slot();
      member().loadExecutor().execute(slot::next);
    }
  }

  @Override
  void end() {
    // Each slot checks for itself whether to continue.
  }

  /** Runs operations sequentially. Reused, so that the load generator allocates almost nothing. */
  private final class Slot implements Completion {
    private long startNanos;
    private Thread starting;
    private Thread endedAtOnce;

    /** Starts operations in a loop while they complete synchronously, to avoid recursion. */
    void next() {
      Thread here = Thread.currentThread();
      do {
        endedAtOnce = null;
        starting = here;
        startNanos = System.nanoTime();
        start(this);
        starting = null;
      } while (endedAtOnce == here && running());
    }

    @Override
    public void done(Throwable failure) {
      ended(startNanos, failure);
      if (!running()) {
        return;
      }
      if (failure != null) {
        again.execute(() -> member().loadExecutor().execute(this::next));
      } else if (starting == Thread.currentThread()) {
        endedAtOnce = starting;
      } else {
        next();
      }
    }
  }
}
