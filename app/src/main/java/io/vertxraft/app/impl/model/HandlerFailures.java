package io.vertxraft.app.impl.model;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.WriteHandler;
import io.vertxraft.impl.state.ObservedState.Failure;
import io.vertxraft.logging.Logs;
import java.lang.System.Logger;
import java.util.HashSet;
import java.util.Set;

/** Reports the exceptions of a row state's handlers, whose calls have been undone. */
final class HandlerFailures {
  private static final Logger LOG = Logs.of(HandlerFailures.class);

  /** The handlers whose stack trace has been logged, which callers could otherwise flood. */
  private final Set<String> logged = new HashSet<>();

  private volatile Failure latest;

  /** Records a failure, and returns what the caller receives. */
  CommandRefusedException add(String handler, long index, Exception cause) {
    // The message may quote a whole write.
    String message =
        format("the handler of %s threw %.500s; the call has no effect", handler, cause);
    report(
        handler,
        format(
            "at log index %d, %s: make the correction depend on ctx.version(), because a replay"
                + " must give the same results",
            index, message),
        cause);
    return new CommandRefusedException(WriteHandler.FAILED, message);
  }

  /** Records a failure with the text of its alarm; the cause may be null. */
  void report(String handler, String text, Throwable cause) {
    latest = new Failure(text, cause == null ? new IllegalStateException(text) : cause);
    if (logged.add(handler)) {
      LOG.log(Logger.Level.WARNING, text, cause);
    }
  }

  /** Returns the latest failure or null; may be called on any thread. */
  Failure latest() {
    return latest;
  }
}
