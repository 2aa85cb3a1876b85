package io.vertxraft.runtime.context;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftException;
import io.vertxraft.SnapshotPostponedException;
import io.vertxraft.SnapshotsUnsupportedException;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.logging.RateLimitedLog;
import io.vertxraft.impl.state.ObservedState;
import io.vertxraft.impl.state.Thrown;
import io.vertxraft.spi.StorageException;
import java.lang.System.Logger;
import java.util.function.Consumer;

/** Keeps the messages of a state machine's exceptions from clients, the status and alarms. */
public final class StateMachineFailures {
  private static final Logger LOG = Logs.of(StateMachineFailures.class);

  private StateMachineFailures() {}

  /** Returns whether the message was written for callers and operators. */
  public static boolean isPublic(Throwable thrown) {
    return thrown instanceof Thrown.Public
        || thrown instanceof CommandRefusedException
        || thrown instanceof RaftException
        || thrown instanceof StorageException
        || thrown instanceof SnapshotPostponedException
        || thrown instanceof SnapshotsUnsupportedException;
  }

  /** Logs the failure of a state machine's method and wraps it, unless it is public or null. */
  public static Throwable redact(String method, long index, Throwable thrown) {
    return redact(method, index, thrown, message -> LOG.log(Logger.Level.WARNING, message, thrown));
  }

  /** Returns a log for the failures that the clients of one member cause. */
  public static RateLimitedLog newClientLog() {
    return new RateLimitedLog(LOG);
  }

  /** Redacts a failure that clients can repeat, and logs few of each class and origin. */
  public static Throwable redact(RateLimitedLog log, String method, long index, Throwable thrown) {
    return redact(
        method, index, thrown, message -> log.warn(kind(method, thrown), () -> message, thrown));
  }

  private static String kind(String method, Throwable thrown) {
    StackTraceElement[] trace = thrown.getStackTrace();
    return method + " " + thrown.getClass().getName() + (trace.length == 0 ? "" : " " + trace[0]);
  }

  private static Throwable redact(
      String method, long index, Throwable thrown, Consumer<String> log) {
    if (thrown == null || isPublic(thrown)) {
      return thrown;
    }
    String message =
        format(
            "StateMachine.%s has failed at log index %d with %s",
            method, index, Thrown.name(thrown));
    log.accept(message);
    return new Thrown.Redacted(message, thrown);
  }

  /** Redacts the failure of a start, save or load, unless a model has written its message. */
  public static Throwable redact(
      ObservedState observed, String method, long index, Throwable thrown) {
    return thrown != null && observed.explains(thrown) ? thrown : redact(method, index, thrown);
  }
}
