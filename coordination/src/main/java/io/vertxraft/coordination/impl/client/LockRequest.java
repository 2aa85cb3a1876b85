package io.vertxraft.coordination.impl.client;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.RaftSession;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.spi.RaftScheduler;

/**
 * One attempt to get a lock. It continues in a new session if it has not been granted yet.
 *
 * <p>At the timeout it sends a cancellation, and the log decides whether the grant came first. If
 * that decision does not arrive in time, the request fails and is unlocked in the background.
 */
public final class LockRequest {
  /** The timeout of a request that waits until it is granted or abandoned. */
  public static final long FOREVER = Long.MAX_VALUE;

  /** How long after its timeout a request waits for the group's decision. */
  private static final long DECISION_MS = 1_000;

  private final Locks locks;
  private final CoordinationClient client;
  private final Op.Lock op;
  private final Promise<Grant> result = Promise.promise();
  private RaftScheduler.Timer timer;
  private boolean waits;

  /** Whether a request with the timeout 0 still waits for a session, as any call does. */
  private boolean awaitsSession;

  /** Whether the group has answered that the lock is taken. */
  private boolean wasQueued;

  /** The session that the request was submitted in, or null. */
  private RaftSession session;

  private CommandQueue.Call call;
  private CommandQueue.Call cancellation;

  /** Set when the group has granted the lock; the caller gets it once the session is trusted. */
  private Grant grant;

  LockRequest(Locks locks, CoordinationClient client, Op.Lock op) {
    this.locks = locks;
    this.client = client;
    this.op = op;
    this.waits = op.waits();
  }

  /** Returns the grant, which is valid when the future completes. */
  public Future<Grant> result() {
    return result.future();
  }

  void start(long timeoutMs) {
    if (timeoutMs == 0) {
      awaitsSession = client.session() == null;
      timer =
          client.after(
              awaitsSession ? client.settings().callTimeoutMs() : DECISION_MS, this::timeOut);
    } else if (timeoutMs <= Protocol.DURATION_MS_MAX) {
      timer = client.after(timeoutMs, this::cancel);
    }
    send();
  }

  /** Submits the request, unless it has been submitted or there is no session. */
  void send() {
    if (session != null || client.session() == null || result().isComplete()) {
      return;
    }
    if (awaitsSession) {
      awaitsSession = false;
      stopTimer();
      timer = client.after(DECISION_MS, this::timeOut);
    }
    session = client.session();
    call =
        client
            .commands()
            .submit(new Op.Lock(op.kind(), op.name(), op.request(), waits, op.lockDelayMs()));
    await(call, Reply.Status.BUSY);
  }

  private void cancel() {
    waits = false;
    timer = client.after(DECISION_MS, this::timeOut);
    if (session != null && grant == null) {
      cancellation = client.commands().submit(new Op.Cancel(op.request()));
      await(cancellation, Reply.Status.OK);
    }
  }

  /** Handles a reply; with the status {@code denied}, the group has forgotten the request. */
  private void await(CommandQueue.Call pending, Reply.Status denied) {
    RaftSession sentIn = session;
    pending
        .reply()
        .onComplete(
            (reply, cause) -> {
              if (session != sentIn || result().isComplete()) {
                return;
              }
              if (cause != null) {
                // After a lost session the request is sent again.
                if (!(cause instanceof CoordinationException failure
                    && failure.reason() == Reason.SESSION_LOST)) {
                  fail(cause);
                }
              } else if (reply.status() == Reply.Status.GRANTED) {
                granted(reply.value(), false);
              } else if (reply.status() == denied) {
                fail(timedOut(Reason.LOCK_TIMEOUT, ""));
              } else {
                wasQueued = true;
              }
            });
  }

  /** Takes a grant from a reply, the feed or a query, which may repeat it. */
  void granted(long token, boolean revoking) {
    if (session == null) {
      return;
    }
    if (grant == null) {
      grant = new Grant(session, token, this::unlock);
    }
    if (revoking && !result().isComplete()) {
      abandon(
          new CoordinationException(
              Reason.LOCK_TIMEOUT,
              format("an operator has released %s '%s'", op.kind().word(), op.name())));
    } else if (revoking) {
      grant.revoke();
    } else {
      deliver();
    }
  }

  void deliver() {
    if (grant == null || result().isComplete()) {
      return;
    }
    if (grant.isValid()) {
      stopTimer();
      result.complete(grant);
    } else {
      locks.deliverLater();
    }
  }

  private Future<?> unlock() {
    locks.forget(op.request());
    return client.submit(new Op.Unlock(op.request()));
  }

  private void timeOut() {
    // Callers take LOCK_TIMEOUT to mean that another node holds the lock.
    Reason reason = wasQueued ? Reason.LOCK_TIMEOUT : Reason.UNAVAILABLE;
    abandon(timedOut(reason, ": the group has not answered: " + client.problem()));
  }

  private CoordinationException timedOut(Reason reason, String detail) {
    return new CoordinationException(reason, "Timed out waiting to get lock " + op.name() + detail);
  }

  /** Fails the request unless it has been granted, and frees what it may own in the group. */
  public void abandon(Throwable why) {
    if (result().isComplete()) {
      return;
    }
    RaftSession sentIn = session;
    session = null;
    if (cancellation != null) {
      cancellation.withdraw();
    }
    if (sentIn != null && !call.withdraw()) {
      unlock();
    }
    fail(why);
  }

  private void fail(Throwable why) {
    session = null;
    stopTimer();
    locks.forget(op.request());
    result.fail(why);
  }

  private void stopTimer() {
    if (timer != null) {
      timer.cancel();
    }
  }

  void suspended() {
    if (grant != null) {
      grant.suspend();
    }
  }

  void sessionLost() {
    if (result().succeeded()) {
      locks.forget(op.request());
      grant.endWithSession();
    } else {
      session = null;
      grant = null;
      cancellation = null;
    }
  }
}
