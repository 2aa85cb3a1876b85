package io.vertxraft.coordination.impl.client;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.RaftSession;
import java.util.function.Supplier;

/**
 * A lock or a job's run that a session holds. {@link #token()} and {@link #isValid()} may be called
 * on any thread, everything else on the client's context.
 */
public final class Grant {
  private final RaftSession session;
  private final long token;
  private final Supplier<Future<?>> free;
  private volatile boolean ended;
  private Promise<Void> lost;
  private Future<Void> released;

  /** Takes over the release of a revoked grant; null to release it at once. */
  private Runnable revoked;

  private Runnable releasing = () -> {};

  /** Creates a grant; {@code free} sends the command that releases it. */
  Grant(RaftSession session, long token, Supplier<Future<?>> free) {
    this.session = session;
    this.token = token;
    this.free = free;
  }

  /** Returns the fencing token. */
  public long token() {
    return token;
  }

  /** Returns whether the group certainly considers this the holder at this instant. */
  public boolean isValid() {
    // In this order, a thread that pauses between the two checks cannot miss a release.
    return session.remainingMs() > 0 && !ended;
  }

  /** Returns whether the grant is over for good: released, revoked, or lost with its session. */
  public boolean hasEnded() {
    return ended;
  }

  /** Completes when the grant is not valid: at once, or when it next is suspended or ends. */
  public Future<Void> lost() {
    if (!isValid()) {
      return Future.succeededFuture();
    }
    if (lost == null) {
      lost = Promise.promise();
    }
    return lost.future();
  }

  /** Releases the grant, once. Succeeds when the group has answered or the session has ended. */
  public Future<Void> release() {
    if (released == null) {
      ended = true;
      released = free.get().otherwiseEmpty().mapEmpty();
      suspend();
    }
    releasing.run();
    return released;
  }

  /** Sets what each {@link #release()} calls, even after the session has ended. */
  void onRelease(Runnable handler) {
    releasing = handler;
  }

  void onRevoked(Runnable handler) {
    revoked = handler;
  }

  /** Acknowledges an operator's release. */
  void revoke() {
    if (revoked == null) {
      release();
    } else if (!ended) {
      ended = true;
      suspend();
      revoked.run();
    }
  }

  void suspend() {
    Promise<Void> waiting = lost;
    lost = null;
    if (waiting != null) {
      waiting.complete();
    }
  }

  void endWithSession() {
    ended = true;
    if (released == null) {
      released = Future.succeededFuture();
    }
    suspend();
  }
}
