package io.vertxraft.impl.client;

import io.vertx.core.Handler;
import io.vertxraft.SessionOptions;
import io.vertxraft.SessionState;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.spi.RaftScheduler;
import java.lang.System.Logger;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Tracks how long a session certainly lives, and reports its state.
 *
 * <p>A successful call has a log entry that renews the session, but it may be that of any of its
 * attempts. The leader stamps that entry after the attempt was sent, and log time never runs faster
 * than a leader's clock. A reply therefore proves the sending time of the first attempt.
 *
 * <p>Confined to the client's context, except for {@link #remainingMs} and {@link #state}.
 */
final class SessionDeadline {
  private static final Logger LOG = Logs.of(SessionDeadline.class);

  /** Log time has this resolution. Attempts within it share one, earlier, sending time. */
  private static final long RESOLUTION_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** A time that is not after the sending of an attempt. */
  record Sending(long clockEpoch, long nanos) {
    static Sending now(RaftScheduler scheduler) {
      return new Sending(scheduler.clockEpoch(), scheduler.nanoTime());
    }
  }

  private final RaftScheduler scheduler;
  private final long lifeNanos;

  /** The sending of the latest attempt that was answered; null once the session has ended. */
  private volatile Sending proven;

  private Sending latest;
  private volatile SessionState reported;
  private Handler<SessionState> handler;
  private Executor handlerContext;
  private RaftScheduler.Timer timer;

  SessionDeadline(RaftScheduler scheduler, SessionOptions options, Sending opening) {
    this.scheduler = scheduler;
    this.lifeNanos =
        TimeUnit.MILLISECONDS.toNanos(
            options.getKeptMs() * 100 / (100 + options.getClockDriftMaxPercent()) - 1);
    this.proven = opening;
    this.latest = opening;
    this.reported = state();
  }

  long remainingMs() {
    return remainingMs(proven);
  }

  private long remainingMs(Sending sending) {
    // The epoch is read last, so that it reveals a sleep before the clock was read.
    long left = sending == null ? 0 : sending.nanos() + lifeNanos - scheduler.nanoTime();
    return left > 0 && sending.clockEpoch() == scheduler.clockEpoch()
        ? TimeUnit.NANOSECONDS.toMillis(left)
        : 0;
  }

  SessionState state() {
    Sending sending = proven;
    if (sending == null) {
      return SessionState.EXPIRED;
    }
    return remainingMs(sending) > 0 ? SessionState.CONNECTED : SessionState.SUSPENDED;
  }

  /** Returns whether the handler still takes the session to be connected; on any thread. */
  boolean seemsConnected() {
    return reported == SessionState.CONNECTED;
  }

  /** Returns the time since the sending that the deadline rests on; unbounded after a sleep. */
  long ageNanos() {
    Sending sending = proven;
    return sending == null || sending.clockEpoch() != scheduler.clockEpoch()
        ? Long.MAX_VALUE
        : scheduler.nanoTime() - sending.nanos();
  }

  /** Returns the value to pass to {@link #answered} for an attempt that is about to be sent. */
  Sending sending() {
    if (scheduler.nanoTime() - latest.nanos() >= RESOLUTION_NANOS) {
      latest = Sending.now(scheduler);
    }
    return latest;
  }

  /** Extends the deadline, because the group has renewed the session for an attempt. */
  void answered(Sending sending) {
    if (proven != null && sending.nanos() - proven.nanos() > 0) {
      // Report a suspension first if its timer has not run yet, as after a process pause.
      check();
      proven = sending;
      check();
    }
  }

  void suspend() {
    if (proven != null && remainingMs() > 0) {
      proven = new Sending(proven.clockEpoch(), scheduler.nanoTime() - lifeNanos);
      check();
    }
  }

  void end() {
    proven = null;
    check();
    if (timer != null) {
      timer.cancel();
    }
  }

  /** Reports a change of state, and ensures another check at the deadline. */
  void check() {
    SessionState state = state();
    if (state != reported) {
      reported = state;
      report();
    }
    if (state == SessionState.CONNECTED && timer == null) {
      timer =
          scheduler.schedule(
              TimeUnit.MILLISECONDS.toNanos(Math.max(1, remainingMs())),
              () -> {
                timer = null;
                check();
              });
    }
  }

  /** Replaces the handler, and reports the current state to it. */
  void handler(Handler<SessionState> newHandler, Executor context) {
    handler = null;
    check();
    handler = newHandler;
    handlerContext = context;
    report();
  }

  private void report() {
    Handler<SessionState> target = handler;
    SessionState state = reported;
    if (target != null) {
      try {
        handlerContext.execute(() -> target.handle(state));
      } catch (RejectedExecutionException e) {
        LOG.log(Logger.Level.DEBUG, "the context of a session's state handler is closed", e);
      }
    }
  }
}
