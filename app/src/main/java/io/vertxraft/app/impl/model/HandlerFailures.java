package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.WriteHandler;
import io.vertxraft.impl.state.ObservedState.Failure;
import io.vertxraft.impl.state.Thrown;
import io.vertxraft.logging.Logs;
import java.lang.System.Logger;
import java.util.HashMap;
import java.util.Map;

/** Reports the exceptions of handlers whose calls have no effect. */
final class HandlerFailures {
  private static final Logger LOG = Logs.of(HandlerFailures.class);

  /** How long a repeated failure is not logged, because callers could otherwise flood the log. */
  private static final long QUIET_MS = 10_000;

  /** The log time at which each class of exception was last logged for each handler. */
  private final Map<String, Long> loggedMs = new HashMap<>();

  private volatile Failure latest;
  private volatile Failure latestOfQuery;

  /** Records a failure, and returns what the caller receives. */
  CommandRefusedException add(String handler, long index, long timeMs, Exception cause) {
    String message =
        format(
            "the handler of %s threw %s at log index %d; the call has no effect",
            handler, Thrown.name(cause), index);
    report(
        handler,
        message
            + ": make the correction depend on ctx.version(), because a replay must give the same results",
        cause,
        timeMs);
    return new CommandRefusedException(WriteHandler.FAILED, message);
  }

  /** Records a failure with the text of its alarm; the cause may be null. */
  void report(String handler, String text, Throwable cause, long timeMs) {
    latest = new Failure(text, cause == null ? new IllegalStateException(text) : cause);
    String kind = handler + latest.cause().getClass().getName();
    Long lastMs = loggedMs.get(kind);
    if (lastMs == null || timeMs - lastMs >= QUIET_MS) {
      loggedMs.put(kind, timeMs);
      LOG.log(Logger.Level.WARNING, text, cause);
    }
  }

  /** Logs the exception of a query's handler; may be called on any thread. */
  void reportQuery(String text, Exception cause) {
    latestOfQuery = new Failure(text, cause);
    LOG.log(Logger.Level.WARNING, text, cause);
  }

  Failure latestOfQuery() {
    return latestOfQuery;
  }

  /** Returns the latest failure or null; may be called on any thread. */
  Failure latest() {
    return latest;
  }
}
