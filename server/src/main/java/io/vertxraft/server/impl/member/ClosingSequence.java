package io.vertxraft.server.impl.member;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertxraft.impl.logging.Logs;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Closes components in order, continuing after failures. A component that does not close in time is
 * abandoned, because later ones still have to release files and ports.
 */
final class ClosingSequence {
  private static final Logger LOG = Logs.of(ClosingSequence.class);

  private final String owner;
  private final Duration patience;
  private Future<Void> closed = Future.succeededFuture();

  /**
   * Creates an empty sequence.
   *
   * @param owner the owner of the components, for the log
   * @param patience the timeout for each component
   */
  ClosingSequence(String owner, Duration patience) {
    this.owner = owner;
    this.patience = patience;
  }

  /** Closes a component after the earlier ones. */
  ClosingSequence then(String part, Supplier<Future<Void>> close) {
    closed =
        closed.transform(
            before ->
                Future.succeededFuture()
                    .compose(v -> close.get())
                    .timeout(patience.toMillis(), TimeUnit.MILLISECONDS)
                    .transform(after -> worseOf(before, leftBehind(part, after))));
    return this;
  }

  private AsyncResult<Void> leftBehind(String part, AsyncResult<Void> after) {
    if (!(after.cause() instanceof TimeoutException)) {
      return after;
    }
    LOG.log(
        Level.WARNING,
        "{0}: {1} did not close within {2} s; continuing the shutdown",
        owner,
        part,
        patience.toSeconds());
    return Future.succeededFuture();
  }

  private static Future<Void> worseOf(AsyncResult<Void> before, AsyncResult<Void> after) {
    Throwable cause = before.failed() ? before.cause() : after.cause();
    return cause == null ? Future.succeededFuture() : Future.failedFuture(cause);
  }

  /** Completes when all components are closed or abandoned; fails with the first failure. */
  Future<Void> closed() {
    return closed;
  }
}
