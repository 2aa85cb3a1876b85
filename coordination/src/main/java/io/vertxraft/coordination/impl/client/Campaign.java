package io.vertxraft.coordination.impl.client;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.codec.LockKind;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.spi.RaftScheduler;

/**
 * Runs a candidate while this client holds a lock, and competes for the lock again after losing it.
 *
 * <p>The candidate is told to stop {@code stopTimeoutMs} before the session's deadline, so it has
 * stopped before the group can grant the lock to another node. The lock is kept meanwhile, and the
 * candidate starts again, with the same token, if the group confirms the session. A lock is never
 * released before the candidate has stopped or has had {@code stopTimeoutMs} to do so. A connected
 * node that stops in order gives it the time of that stop instead.
 */
public final class Campaign implements ClientListener, Activity {
  private static final System.Logger LOG = Logs.of(Coordination.class);
  private static final long RETRY_MS = 1_000;
  private static final int RETRY_DOUBLINGS_MAX = 5;

  /** What runs while the lock is held. Its futures must complete on the client's context. */
  public interface Candidate {
    /** Starts. After a failure the lock is released, and {@link #stop()} is not called. */
    Future<Void> start(Grant grant);

    /** Stops; called once after each {@link #start}, possibly before that has completed. */
    Future<Void> stop();

    /** Finishes the requests that it has accepted, before a stop that need not hurry. */
    default Future<Void> drain() {
      return Future.succeededFuture();
    }
  }

  private final CoordinationClient client;
  private final LockKind kind;
  private final String name;
  private final Candidate candidate;
  private final Promise<Void> closed = Promise.promise();
  private LockRequest request;
  private Grant grant;

  /** Identifies the candidate's current run; null if it is not running, or is stopping. */
  private Object run;

  /** Null unless the candidate is stopping, even if it is overdue. */
  private Work stopping;

  private RaftScheduler.Timer backoff;
  private int failures;
  private boolean closing;

  /** The time that the candidate has to stop in order, from before it drains; otherwise 0. */
  private long finishMs;

  Campaign(CoordinationClient client, LockKind kind, String name, Candidate candidate) {
    this.client = client;
    this.kind = kind;
    this.name = name;
    this.candidate = candidate;
  }

  /** Takes the next step towards the state that the campaign should be in. */
  void step() {
    closing |= run == null && (finishMs > 0 || client.isWithdrawn());
    if (stopping != null && !isConnected()) {
      stopping.stop();
    }
    boolean keeps = grant != null && !grant.hasEnded() && !closing;
    if (run != null) {
      if (!keeps || !client.hasTimeToStop()) {
        stop();
      }
    } else if (stopping != null && !(closing && stopping.over().isComplete())) {
      return;
    } else if (closing) {
      remove();
    } else if (keeps) {
      if (client.hasTimeToStop()) {
        start();
      }
    } else {
      release();
      compete();
    }
  }

  private void compete() {
    if (request != null || backoff != null) {
      return;
    }
    request = client.lock(kind, name, LockRequest.FOREVER, 0);
    request
        .result()
        .onComplete(
            (granted, cause) -> {
              request = null;
              if (cause == null) {
                grant = granted;
                grant.onRevoked(this::step);
                client.checkDeadline();
                step();
              } else if (!closing) {
                failed("cannot be requested", cause);
              }
            });
  }

  private void start() {
    Object mine = new Object();
    run = mine;
    candidate
        .start(grant)
        .onComplete(
            (ignored, cause) -> {
              if (cause == null) {
                failures = 0;
              } else if (run == mine) {
                run = null;
                release();
                failed("has failed to start", cause);
              }
            });
  }

  private void failed(String what, Throwable cause) {
    long pauseMs = RETRY_MS << Math.min(failures++, RETRY_DOUBLINGS_MAX);
    LOG.log(
        System.Logger.Level.WARNING,
        format("%s '%s' %s; trying again in %d ms", kind.word(), name, what, pauseMs),
        cause);
    backoff =
        client.after(
            pauseMs,
            () -> {
              backoff = null;
              step();
            });
  }

  private void stop() {
    run = null;
    Work mine = new Work(client, kind.word(), name);
    stopping = mine;
    client.waits().skipUntil(mine.over());
    if (finishMs > 0 && isConnected()) {
      mine.finishWithin(finishMs);
    } else {
      mine.stop();
    }
    mine.over().onComplete(done -> overdue(mine));
    candidate
        .stop()
        .onComplete(
            done -> {
              if (done.failed()) {
                LOG.log(
                    System.Logger.Level.WARNING,
                    format("%s '%s' has failed to stop cleanly", kind.word(), name),
                    done.cause());
              }
              // After a pause, this may run before the timer that watches the deadline.
              client.checkDeadline();
              stopping = null;
              mine.finished();
              step();
            });
  }

  private boolean isConnected() {
    return grant != null && !grant.hasEnded() && client.hasTimeToStop();
  }

  /** Lets a successor start. This node competes again only when the candidate has stopped. */
  private void overdue(Work work) {
    if (stopping == work) {
      release();
      step();
    }
  }

  private void release() {
    if (grant != null) {
      Grant old = grant;
      grant = null;
      old.release();
    }
  }

  private void remove() {
    if (backoff != null) {
      backoff.cancel();
    }
    if (request != null) {
      request.abandon(new CoordinationException(Reason.CLOSED, "the campaign has ended"));
    }
    release();
    client.remove(this);
    closed.tryComplete();
  }

  /** A running term continues, because the node's requests and jobs may need it. */
  @Override
  public void withdraw() {
    step();
  }

  /** The candidate has the limit to drain, and then the same again to stop. */
  @Override
  public Future<Void> finish(long limitMs) {
    if (run == null) {
      closing = true;
    } else if (finishMs == 0) {
      finishMs = Math.max(limitMs, client.settings().stopTimeoutMs());
      Promise<Void> drained = Promise.promise();
      RaftScheduler.Timer timer = client.after(limitMs, drained::tryComplete);
      candidate.drain().onComplete(done -> drained.tryComplete());
      Future.any(drained.future(), closed.future())
          .onComplete(
              now -> {
                timer.cancel();
                closing = true;
                step();
              });
    }
    step();
    return closed.future();
  }

  @Override
  public Future<Void> close() {
    closing = true;
    step();
    stopped();
    return closed.future();
  }

  @Override
  public Future<Void> stopped() {
    return stopping == null ? Future.succeededFuture() : stopping.stop();
  }

  @Override
  public void marginChanged() {
    step();
  }

  @Override
  public void sessionLost() {
    step();
  }
}
