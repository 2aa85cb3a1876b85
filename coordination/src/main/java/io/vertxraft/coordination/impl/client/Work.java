package io.vertxraft.coordination.impl.client;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.logging.Logs;
import io.vertxraft.spi.RaftScheduler;

/**
 * What the application does under a lock or a job's claim. It has {@code stopTimeoutMs} to stop,
 * once.
 */
final class Work {
  private static final System.Logger LOG = Logs.of(Coordination.class);

  private final CoordinationClient client;
  private final String kind;
  private final String name;
  private final Promise<Void> over = Promise.promise();
  private RaftScheduler.Timer timer;

  Work(CoordinationClient client, String kind, String name) {
    this.client = client;
    this.kind = kind;
    this.name = name;
  }

  /** Completes when the work has finished, or its time to stop is over. */
  Future<Void> over() {
    return over.future();
  }

  /** Starts the time to stop, unless it has been started, and returns {@link #over()}. */
  Future<Void> stop() {
    if (timer == null && !over().isComplete()) {
      timer = client.after(client.settings().stopTimeoutMs(), this::overdue);
    }
    return over();
  }

  void finished() {
    if (timer != null) {
      timer.cancel();
    }
    over.tryComplete();
  }

  private void overdue() {
    LOG.log(
        System.Logger.Level.WARNING,
        format(
            "%s '%s' has not finished within stopTimeoutMs = %d, and may overlap with its successor",
            kind, name, client.settings().stopTimeoutMs()));
    over.tryComplete();
  }
}
