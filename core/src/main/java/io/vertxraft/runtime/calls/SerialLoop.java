package io.vertxraft.runtime.calls;

import io.vertxraft.impl.logging.Logs;
import java.lang.System.Logger;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs a step on a context on request. Runs never overlap, and one run covers all requests made
 * before it began. Requests may come from any thread, including from the step itself.
 */
public final class SerialLoop implements Runnable {
  private static final Logger LOG = Logs.of(SerialLoop.class);

  private final Executor context;
  private final Runnable step;
  private final AtomicInteger requests = new AtomicInteger();

  public SerialLoop(Executor context, Runnable step) {
    this.context = context;
    this.step = step;
  }

  public void request() {
    if (requests.getAndIncrement() == 0) {
      post();
    }
  }

  @Override
  public void run() {
    int seen = requests.get();
    boolean completed = false;
    try {
      step.run();
      completed = true;
    } finally {
      // If a user's handler has thrown, run the step again to finish its work.
      int left = requests.addAndGet(completed ? -seen : 1 - seen);
      if (left != 0) {
        post();
      }
    }
  }

  private void post() {
    try {
      context.execute(this);
    } catch (RuntimeException e) {
      // The stream's worker pool is closed, so there is no receiver left.
      LOG.log(Logger.Level.DEBUG, "the context of a stream is gone", e);
    }
  }
}
