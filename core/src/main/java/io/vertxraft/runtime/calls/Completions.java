package io.vertxraft.runtime.calls;

import io.vertxraft.impl.logging.Logs;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Completes calls in order on their callers' contexts, with one task for each run of calls that
 * share a context. An exception from one caller's handler does not affect the others.
 */
public final class Completions {
  private static final Logger LOG = Logs.of(Completions.class);

  private List<PendingCall> run = new ArrayList<>();
  private Executor target;

  /** Queues a finished call for completion. */
  public void add(PendingCall finished) {
    if (!finished.caller.equals(target)) {
      flush();
      target = finished.caller;
    }
    run.add(finished);
  }

  /** Submits the queued completions to their context. */
  public void flush() {
    if (run.isEmpty()) {
      return;
    }
    List<PendingCall> batch = run;
    // The next run usually has a similar length.
    run = new ArrayList<>(batch.size());
    Executor context = target;
    target = null;
    try {
      context.execute(() -> batch.forEach(Completions::guarded));
    } catch (RuntimeException e) {
      // The caller's worker pool is closed, so the results have no receiver.
      LOG.log(Logger.Level.DEBUG, "the context of a caller of apply() is gone", e);
    }
  }

  private static void guarded(PendingCall finished) {
    try {
      finished.tell();
    } catch (RejectedExecutionException e) {
      LOG.log(Logger.Level.DEBUG, "the context of a caller of apply() is gone", e);
    } catch (Throwable t) {
      LOG.log(Logger.Level.ERROR, "a handler of an apply() result has thrown", t);
    }
  }
}
