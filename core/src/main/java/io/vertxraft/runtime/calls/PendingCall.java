package io.vertxraft.runtime.calls;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.impl.context.CallStages;
import io.vertxraft.impl.context.CallerFutures;
import java.util.concurrent.Executor;

/** A call in flight, which is completed exactly once on the caller's context. */
public abstract class PendingCall {
  final Executor caller;
  public final long deadline;

  /** Set before the call is queued. */
  public CallStages stages = CallStages.NONE;

  /** The previous call, while this one is in the {@link CallQueue}. */
  PendingCall before;

  private final Promise<Buffer> promise;
  private boolean done;
  private Buffer reply;
  private Throwable cause;

  /** Creates a call. Must run on the caller's thread, to whose context the future is bound. */
  public PendingCall(Executor caller, long deadline) {
    this.caller = caller;
    this.promise = CallerFutures.promise(caller);
    this.deadline = deadline;
  }

  public Future<Buffer> future() {
    return promise.future();
  }

  public boolean isDone() {
    return done;
  }

  /** Stores the outcome for {@link #tell()}; returns false and does nothing if there is one. */
  public boolean finish(Buffer newReply, Throwable newCause) {
    if (done) {
      return false;
    }
    done = true;
    reply = newReply;
    cause = newCause;
    return true;
  }

  /** Completes the future; called once, on the caller's context, after {@link #finish}. */
  void tell() {
    Buffer toldReply = reply;
    Throwable toldCause = cause;
    // Release the outcome, because queues may still reference this call.
    reply = null;
    cause = null;
    CommandRefusedException refusal = CommandRefusedException.in(toldReply);
    if (refusal == null) {
      promise.complete(toldReply, toldCause);
    } else {
      promise.fail(refusal);
    }
  }
}
