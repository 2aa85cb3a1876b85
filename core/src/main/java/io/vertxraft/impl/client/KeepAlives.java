package io.vertxraft.impl.client;

import io.vertxraft.RaftException.Rejected;
import io.vertxraft.SessionOptions;
import io.vertxraft.SessionState;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.RaftScheduler;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * Renews a session when no attempt of the last interval has been answered. Keep-alives bypass the
 * session's queue and limits, and are retried until the group answers: without a quorum, log time
 * stops and the session survives. Confined to the client's context.
 */
final class KeepAlives {
  private final RaftScheduler scheduler;
  private final RequestSender link;
  private final SessionOptions options;
  private final SessionDeadline deadline;
  private final LongFunction<ClientRequest> request;
  private final Consumer<Rejected> expired;
  private final long intervalMs;
  private RaftScheduler.Timer timer;
  private int failures;
  private boolean inFlight;
  private boolean stopped;

  /**
   * Creates an instance that is idle until {@link #sendIfDue} is called.
   *
   * @param request creates a keep-alive with a timeout in milliseconds
   * @param expired is notified when the group no longer knows the session
   */
  KeepAlives(
      RaftScheduler scheduler,
      RequestSender link,
      SessionOptions options,
      SessionDeadline deadline,
      LongFunction<ClientRequest> request,
      Consumer<Rejected> expired) {
    this.scheduler = scheduler;
    this.link = link;
    this.options = options;
    this.deadline = deadline;
    this.request = request;
    this.expired = expired;
    this.intervalMs = intervalMs(options);
  }

  /** Returns the time between two keep-alives of an idle session. */
  static long intervalMs(SessionOptions options) {
    long configuredMs = options.getKeepAliveIntervalMs();
    return configuredMs == 0 ? options.getKeptMs() / 3 : configuredMs;
  }

  /** Sends a keep-alive if one is due, and otherwise waits until it is. */
  void sendIfDue() {
    deadline.check();
    if (stopped || inFlight) {
      return;
    }
    long leftNanos = TimeUnit.MILLISECONDS.toNanos(intervalMs) - deadline.ageNanos();
    if (leftNanos > 0) {
      failures = 0;
      checkAfter(leftNanos);
      return;
    }
    inFlight = true;
    SessionDeadline.Sending sending = deadline.sending();
    link.execute(request.apply(attemptTimeoutMs()))
        .onComplete(done -> answered(sending, done.cause()));
  }

  /**
   * Leaves time to try other members before the deadline. After it, the timeout is longer, in case
   * the group is merely slow.
   */
  private long attemptTimeoutMs() {
    long usualMs = Math.max(intervalMs / 2, options.getKeptMs() / 10);
    boolean isLate = deadline.state() != SessionState.CONNECTED;
    return Math.min(options.getAttemptTimeoutMs(), isLate ? 2 * usualMs : usualMs);
  }

  private void answered(SessionDeadline.Sending sending, Throwable cause) {
    inFlight = false;
    if (cause instanceof Rejected rejected
        && (rejected.reason() == Rejected.Reason.SESSION_EXPIRED
            || rejected.reason() == Rejected.Reason.GROUP_DESTROYED)) {
      expired.accept(rejected);
    } else if (cause == null) {
      failures = 0;
      deadline.answered(sending);
      checkAfter(TimeUnit.MILLISECONDS.toNanos(intervalMs) - deadline.ageNanos());
    } else {
      checkAfter(Retries.pauseNanos(scheduler, options, ++failures, intervalMs / 4));
    }
  }

  private void checkAfter(long delayNanos) {
    cancelTimer();
    if (!stopped) {
      timer = scheduler.schedule(Math.max(1, delayNanos), this::sendIfDue);
    }
  }

  void stop() {
    stopped = true;
    cancelTimer();
  }

  private void cancelTimer() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }
}
