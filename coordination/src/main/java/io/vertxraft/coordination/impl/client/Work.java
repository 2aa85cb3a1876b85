package io.vertxraft.coordination.impl.client;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayList;
import java.util.List;

/**
 * What the application does under a lock, a term or a job's claim. Each reason to stop sets a time
 * limit, and the first that passes counts.
 */
final class Work {
  /** The limit of work that may go on until a later call sets another one. */
  static final long UNLIMITED = Long.MAX_VALUE;

  private static final System.Logger LOG = Logs.of(Coordination.class);

  private final CoordinationClient client;
  private final String kind;
  private final String name;
  private final Promise<Void> over = Promise.promise();
  private final List<RaftScheduler.Timer> timers = new ArrayList<>(0);
  private boolean hasStopTimeout;

  Work(CoordinationClient client, String kind, String name) {
    this.client = client;
    this.kind = kind;
    this.name = name;
  }

  /** Completes when the work has finished, or its time is over. */
  Future<Void> over() {
    return over.future();
  }

  /** Limits the work to {@code stopTimeoutMs}, once, and returns {@link #over()}. */
  Future<Void> stop() {
    if (!hasStopTimeout) {
      hasStopTimeout = true;
      long limitMs = client.settings().stopTimeoutMs();
      limit(limitMs, "stopTimeoutMs = " + limitMs);
    }
    return over();
  }

  /** Limits the work to what a stop in order has left, and returns {@link #over()}. */
  Future<Void> finishWithin(long limitMs) {
    limit(limitMs, limitMs + " ms (raise GracefulStop.setTimeoutMs)");
    return over();
  }

  private void limit(long limitMs, String text) {
    if (limitMs != UNLIMITED && !over().isComplete()) {
      timers.add(client.after(limitMs, () -> overdue(text)));
    }
  }

  void finished() {
    timers.forEach(RaftScheduler.Timer::cancel);
    over.tryComplete();
  }

  private void overdue(String limit) {
    LOG.log(
        System.Logger.Level.WARNING,
        format(
            "%s '%s' has not finished within %s, and may overlap with its successor",
            kind, name, limit));
    finished();
  }
}
