package io.vertxraft.impl.client;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.AsyncResult;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.SessionOptions;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.RaftScheduler;
import java.util.concurrent.TimeUnit;

/**
 * Retries calls with backoff. A rejected attempt had no effect. An attempt with an unknown outcome
 * is also safe to retry, because the group deduplicates session commands and queries change
 * nothing. Confined to the client's context.
 */
final class Retries {
  private static final int DOUBLINGS_MAX = 20;

  private final RaftScheduler scheduler;
  private final RequestSender link;
  private final SessionOptions options;
  private final OpenQuestions questions;

  Retries(
      RaftScheduler scheduler,
      RequestSender link,
      SessionOptions options,
      OpenQuestions questions) {
    this.scheduler = scheduler;
    this.link = link;
    this.options = options;
    this.questions = questions;
  }

  /** Starts a plain call, and registers it so that closing aborts it. */
  void ask(PlainCall call) {
    questions.add(call, this);
    attempt(call);
  }

  /** Makes the first attempt, or the next. */
  void attempt(RetriedCall call) {
    long leftNanos = call.deadline - scheduler.nanoTime();
    if (call.done) {
      return;
    }
    if (questions.end() != null) {
      abandon(call, questions.end());
      return;
    }
    if (leftNanos <= 0) {
      giveUp(call);
      return;
    }
    long leftMs = Math.max(1, TimeUnit.NANOSECONDS.toMillis(leftNanos));
    call.attempts++;
    ClientRequest request = call.request(Math.min(leftMs, options.getAttemptTimeoutMs()));
    call.trace
        .run(() -> link.execute(request, call.memberId, call.trace.span().attempt()))
        .onComplete(answer -> answered(call, answer));
  }

  private void answered(RetriedCall call, AsyncResult<Buffer> answer) {
    if (call.done) {
      return;
    }
    if (!(answer.cause() instanceof Rejected busy && busy.reason() == Rejected.Reason.OVERLOADED)) {
      call.memberId = null;
    }
    if (answer.succeeded()) {
      end(call, answer.result(), null);
    } else if (answer.cause() instanceof CommandRefusedException refusal) {
      // A refusal is a reply, so later ordered commands continue.
      end(call, refusal.toReply(), null);
    } else if (answer.cause() instanceof Rejected rejected) {
      rejected(call, rejected);
    } else if (answer.cause() instanceof Unknown unknown) {
      if (unknown.reason() == Unknown.Reason.REPLY_FORGOTTEN) {
        end(call, null, unknown);
        return;
      }
      call.maybe = call.changesState() ? withoutPlace(unknown) : null;
      retry(call);
    } else {
      end(call, null, answer.cause());
    }
  }

  /**
   * Removes the log position, because one attempt does not determine the command's outcome: another
   * attempt may be at another index, and a committed entry may have no effect.
   */
  private static Unknown withoutPlace(Unknown unknown) {
    return new Unknown(unknown.reason(), unknown.getMessage(), unknown.leaderId());
  }

  private void rejected(RetriedCall call, Rejected rejected) {
    call.lastRefusal = rejected;
    switch (rejected.reason()) {
      case TOO_LARGE,
          SKIPPED,
          TERM_ENDED,
          INVALID_COMMAND,
          VERSION_UNSUPPORTED,
          SESSIONS_FULL,
          READ_ONLY,
          GROUP_NOT_FOUND,
          GROUP_DESTROYED,
          GROUP_EXISTS,
          NODE_UNAVAILABLE,
          HOST_FULL ->
          end(call, null, undecided(call, rejected));
      case SESSION_EXPIRED -> {
        if (call.maybe == null) {
          end(call, null, rejected);
        } else {
          // The rejection describes only the last attempt.
          String message =
              "the session has expired or was closed, and an earlier attempt of this command may"
                  + " have been applied: open a new session, and check the command's effect";
          end(call, null, unknown(call, Unknown.Reason.SESSION_EXPIRED, message));
        }
      }
      default -> {
        // Retries would prolong the overload, and hide it from the caller.
        boolean isShed = rejected.backlogMs() > 0 && call.maybe == null && !call.waitsOutBacklog();
        if (isShed || link.hasLeftGroup()) {
          giveUp(call);
        } else {
          retry(call);
        }
      }
    }
  }

  /** Returns the backoff after a number of failed attempts, at most {@code limitMs}. */
  static long pauseNanos(
      RaftScheduler scheduler, SessionOptions options, int failures, long limitMs) {
    long pauseMs =
        Math.min(
            Math.min(options.getRetryDelayMaxMs(), limitMs),
            options.getRetryDelayMs() << Math.min(failures - 1, DOUBLINGS_MAX));
    // Jitter keeps clients that failed together from retrying together.
    long jitteredMs = pauseMs / 2 + scheduler.random(pauseMs / 2 + 1);
    return TimeUnit.MILLISECONDS.toNanos(Math.max(1, jitteredMs));
  }

  private void retry(RetriedCall call) {
    long pauseNanos = pauseNanos(scheduler, options, call.attempts, Long.MAX_VALUE);
    long leftNanos = call.deadline - scheduler.nanoTime();
    call.retry(scheduler, Math.max(1, Math.min(pauseNanos, leftNanos)), () -> attempt(call));
  }

  /** Fails a call that will not be retried, with the outcome of its attempts so far. */
  void giveUp(RetriedCall call) {
    if (call.maybe != null) {
      end(
          call,
          null,
          unknown(
              call,
              Unknown.Reason.DEADLINE,
              format(
                  "no answer after %d attempts; last error: %s",
                  call.attempts, call.maybe.getMessage())));
    } else {
      end(call, null, call.timeoutFailure());
    }
  }

  /** Ends a call whose session or client has ended. */
  void abandon(RetriedCall call, String why) {
    if (call.attempts > 0 && call.changesState()) {
      end(call, null, unknown(call, Unknown.Reason.NODE_STOPPED, why));
    } else {
      end(call, null, new Rejected(Rejected.Reason.SHUTTING_DOWN, why, null));
    }
  }

  private static RaftException undecided(RetriedCall call, Rejected rejected) {
    return call.maybe == null ? rejected : call.maybe;
  }

  private static Unknown unknown(RetriedCall call, Unknown.Reason reason, String message) {
    return new Unknown(reason, message, call.maybe == null ? null : call.maybe.leaderId());
  }

  private void end(RetriedCall call, Buffer answer, Throwable cause) {
    if (call.done) {
      return;
    }
    call.done = true;
    if (call instanceof PlainCall question) {
      questions.remove(question);
    }
    call.ended(cause);
    if (call.caller == scheduler && scheduler.inContext()) {
      complete(call, answer, cause);
    } else {
      call.caller.execute(() -> complete(call, answer, cause));
    }
  }

  private static void complete(RetriedCall call, Buffer answer, Throwable cause) {
    CommandRefusedException refusal = cause == null ? CommandRefusedException.in(answer) : null;
    if (refusal != null) {
      call.promise.fail(refusal);
    } else if (cause == null) {
      call.promise.complete(answer);
    } else {
      call.promise.fail(cause);
    }
  }
}
