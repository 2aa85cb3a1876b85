package io.vertxraft.examples.kv;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.NodeState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftStatus;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Repeats the calls that a member rejects between two leaders. A rejected call had no effect, so
 * this needs no session. Confined to the HTTP context.
 *
 * @param clockMs a monotonic clock
 * @param delay returns a future that completes after the given milliseconds
 */
record LeaderWait(
    Supplier<RaftStatus> status, LongSupplier clockMs, LongFunction<Future<?>> delay) {
  private static final long DELAY_FIRST_MS = 10;
  private static final long DELAY_MAX_MS = 200;

  /**
   * Makes a call, and repeats it until a leader takes it or its time is up.
   *
   * @param repeat makes a further attempt with the milliseconds that are left
   */
  Future<Buffer> call(
      Supplier<Future<Buffer>> first, LongSupplier timeoutMs, LongFunction<Future<Buffer>> repeat) {
    long startMs = clockMs.getAsLong();
    return first
        .get()
        .recover(cause -> retry(cause, startMs + timeoutMs.getAsLong(), DELAY_FIRST_MS, repeat));
  }

  private Future<Buffer> retry(
      Throwable cause, long deadlineMs, long delayMs, LongFunction<Future<Buffer>> repeat) {
    // The last attempt needs time of its own, or it would end with an unknown outcome.
    long leftMs = deadlineMs - clockMs.getAsLong() - delayMs;
    if (!isLeaderMissing(cause) || leftMs < DELAY_MAX_MS || !expectsLeader(status.get())) {
      return Future.failedFuture(cause);
    }
    long nextDelayMs = Math.min(2 * delayMs, DELAY_MAX_MS);
    return delay
        .apply(delayMs)
        .transform(
            due ->
                due.succeeded()
                    ? repeat
                        .apply(leftMs)
                        .recover(next -> retry(next, deadlineMs, nextDelayMs, repeat))
                    : Future.failedFuture(cause));
  }

  /** A former leader that is closing answers a forwarded write with {@code SHUTTING_DOWN}. */
  private static boolean isLeaderMissing(Throwable cause) {
    return cause instanceof Rejected rejected
        && (rejected.reason() == Rejected.Reason.NOT_LEADER
            || rejected.reason() == Rejected.Reason.SHUTTING_DOWN);
  }

  /** In an outage, or outside the group, a prompt answer lets the client try another member. */
  private static boolean expectsLeader(RaftStatus status) {
    return status.getState() == NodeState.RUNNING
        && status.getAlarms().stream()
            .map(RaftAlarm::getCode)
            .noneMatch(
                code -> code.equals(RaftAlarm.NO_LEADER) || code.equals(RaftAlarm.SECOND_GROUP));
  }
}
