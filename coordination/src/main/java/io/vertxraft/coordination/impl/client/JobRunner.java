package io.vertxraft.coordination.impl.client;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.RaftSession;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.impl.codec.Event;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.logging.Logs;
import io.vertxraft.spi.RaftScheduler;
import java.time.Instant;

/**
 * Runs a job on this node whenever it wins the claim for the last due time. A run is identified by
 * that time, so a node with a late clock cannot repeat it.
 */
public final class JobRunner implements ClientListener, Activity {
  private static final System.Logger LOG = Logs.of(Coordination.class);

  /** The longest sleep, so that a change of the wall clock is noticed. */
  private static final long SLEEP_MS_MAX = 10_000;

  private static final long RETRY_MS = 1_000;
  private static final long VALIDITY_POLL_MS = 50;

  /** The work of a job. */
  @FunctionalInterface
  public interface Task {
    /** Performs a run; the future must complete on the client's context. */
    Future<Void> run(long dueMs, Grant grant);
  }

  private final CoordinationClient client;
  private final String name;
  private final Schedule schedule;
  private final boolean atMostOnce;
  private final Task task;
  private final long scheduledMs;
  private final Promise<Void> closed = Promise.promise();
  private RaftScheduler.Timer timer;

  /** The due time up to which this node has nothing to do, or -1. */
  private long settledMs = -1;

  /** Whether a claim is in flight, or a run is waiting to start or in progress. */
  private boolean busy;

  /** Whether another node's run was in progress, and the feed has not reported its end. */
  private boolean blocked;

  private Grant grant;
  private boolean closing;

  JobRunner(
      CoordinationClient client, String name, Schedule schedule, boolean atMostOnce, Task task) {
    this.client = client;
    this.name = name;
    this.schedule = schedule;
    this.atMostOnce = atMostOnce;
    this.task = task;
    this.scheduledMs = client.wallMillis();
  }

  void step() {
    if (busy) {
      return;
    }
    stopTimer();
    if (closing) {
      finish();
    } else if (client.session() != null && !blocked) {
      long nowMs = client.wallMillis();
      long dueMs = schedule.lastMs(nowMs);
      if (dueMs > settledMs) {
        claim(dueMs);
      } else {
        timer = client.after(Math.min(SLEEP_MS_MAX, schedule.nextMs(nowMs) - nowMs), this::step);
      }
    }
  }

  private void claim(long dueMs) {
    busy = true;
    // Set before the claim, because the feed can report the end of a run before the reply does.
    blocked = true;
    RaftSession session = client.session();
    client
        .submit(new Op.Claim(name, dueMs, atMostOnce, dueMs <= scheduledMs))
        .onComplete(
            (reply, cause) -> {
              blocked &= cause == null && reply.status() == Reply.Status.BUSY;
              if (cause == null && reply.status() == Reply.Status.GRANTED) {
                Op.Done done = new Op.Done(name, reply.value());
                grant = new Grant(session, reply.value(), () -> client.submit(done));
                run(dueMs);
                return;
              }
              busy = false;
              if (cause != null && session == client.session() && !closing) {
                LOG.log(
                    System.Logger.Level.WARNING,
                    format("job '%s' cannot be claimed: %s", name, cause.getMessage()));
                timer = client.after(RETRY_MS, this::step);
                return;
              }
              if (cause == null && reply.status() == Reply.Status.UNMET) {
                settledMs = dueMs;
              }
              step();
            });
  }

  private void run(long dueMs) {
    if (grant.hasEnded()) {
      ran();
    } else if (!grant.isValid()) {
      // The reply was late, and another node may have claimed the run since.
      client.after(VALIDITY_POLL_MS, () -> run(dueMs));
    } else {
      task.run(dueMs, grant)
          .onComplete(
              done -> {
                if (done.failed()) {
                  LOG.log(
                      System.Logger.Level.WARNING,
                      format("job '%s' has failed for %s", name, Instant.ofEpochMilli(dueMs)),
                      done.cause());
                }
                if (done.succeeded() || !grant.hasEnded()) {
                  // Otherwise the run was cut short with its session, and this node may claim it
                  // again.
                  settledMs = dueMs;
                }
                ran();
              });
    }
  }

  private void ran() {
    grant.release();
    grant = null;
    busy = false;
    step();
  }

  private void stopTimer() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }

  private void finish() {
    client.remove(this);
    closed.tryComplete();
  }

  /** Claims no more runs. A run that outlasts {@code stopTimeoutMs} keeps its claim. */
  @Override
  public Future<Void> close() {
    if (!closing) {
      closing = true;
      if (busy) {
        stopTimer();
        timer = client.after(client.settings().stopTimeoutMs(), closed::tryComplete);
      }
      step();
    }
    return closed.future();
  }

  @Override
  public void sessionStarted() {
    step();
  }

  @Override
  public void suspended() {
    if (grant != null) {
      grant.suspend();
    }
  }

  @Override
  public void sessionLost() {
    blocked = false;
    if (grant != null) {
      grant.endWithSession();
    }
  }

  @Override
  public void resync(long revision) {
    unblock();
  }

  @Override
  public void event(Event event) {
    if (event instanceof Event.JobIdle idle && idle.job().equals(name)) {
      unblock();
    }
  }

  private void unblock() {
    if (blocked) {
      blocked = false;
      step();
    }
  }
}
