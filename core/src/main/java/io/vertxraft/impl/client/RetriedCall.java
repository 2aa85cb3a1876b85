package io.vertxraft.impl.client;

import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.impl.context.CallerFutures;
import io.vertxraft.impl.context.RequestTrace;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.RaftScheduler;
import java.util.concurrent.Executor;

/** A call that is retried until it gets a reply or reaches its deadline. */
abstract class RetriedCall {
  final Promise<Buffer> promise;
  final RequestTrace trace;
  final Executor caller;
  long deadline;
  int attempts;

  /** The failure of an attempt that may have taken effect; null if there is none. */
  Unknown maybe;

  /** The latest rejection. */
  Rejected lastRefusal;

  /** The target of the next attempt; null for the default choice. */
  String memberId;

  boolean done;

  /** Creates a call on the caller's thread, and captures the caller's context and trace. */
  RetriedCall(Executor caller, long deadline) {
    this.promise = CallerFutures.promise(caller);
    this.trace = RequestTrace.capture(caller);
    this.caller = caller;
    this.deadline = deadline;
    trace.span().queued();
  }

  /** Returns the request for the next attempt. */
  abstract ClientRequest request(long timeoutMs);

  /** Returns whether an unanswered attempt may have changed the state. */
  abstract boolean changesState();

  /** Returns whether the call is retried although the leader has rejected it for its backlog. */
  boolean waitsOutBacklog() {
    return false;
  }

  /** Returns the failure of a call that has run out of time without any effect. */
  Rejected timeoutFailure() {
    return lastRefusal != null
        ? lastRefusal
        : new Rejected(Rejected.Reason.TIMEOUT, "no answer after " + attempts + " attempts", null);
  }

  /** Schedules another attempt after a delay. */
  void retry(RaftScheduler scheduler, long pauseNanos, Runnable attempt) {
    scheduler.schedule(pauseNanos, attempt);
  }

  /**
   * Called when the call has ended.
   *
   * @param cause the failure, or null on success
   */
  void ended(Throwable cause) {}
}
