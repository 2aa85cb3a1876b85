package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.WriteHandler;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.state.ObservedState.Failure;
import io.vertxraft.impl.state.Thrown;
import java.lang.System.Logger;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Reports the exceptions of handlers whose calls have no effect. */
final class HandlerFailures {
  private static final Logger LOG = Logs.of(HandlerFailures.class);

  /** How long a repeated failure is not logged, because callers could otherwise flood the log. */
  private static final long QUIET_MS = 10_000;

  /** When each class of exception was last logged for each handler. */
  private final Map<String, Long> loggedMs = new ConcurrentHashMap<>();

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
    log(handler, text, cause, timeMs);
  }

  /** Logs a failure without an alarm; the cause may be null. */
  void log(String handler, String text, Throwable cause, long timeMs) {
    String kind = handler + (cause == null ? "" : cause.getClass().getName());
    Long lastMs = loggedMs.get(kind);
    if (lastMs == null || timeMs - lastMs >= QUIET_MS) {
      loggedMs.put(kind, timeMs);
      LOG.log(Logger.Level.WARNING, text, cause);
    }
  }

  /** Logs the exception of a query's handler, which has no log time; callable on any thread. */
  void reportQuery(String handler, String text, Exception cause) {
    latestOfQuery = new Failure(text, cause);
    log(handler, text, cause, TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
  }

  Failure latestOfQuery() {
    return latestOfQuery;
  }

  /** Returns the latest failure or null; may be called on any thread. */
  Failure latest() {
    return latest;
  }
}
