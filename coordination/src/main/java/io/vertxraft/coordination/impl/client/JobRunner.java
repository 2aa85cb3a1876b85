package io.vertxraft.coordination.impl.client;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.Consistency;
import io.vertxraft.RaftSession;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.JobOutcome;
import io.vertxraft.coordination.impl.codec.Event;
import io.vertxraft.coordination.impl.codec.In;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.codec.Views;
import io.vertxraft.coordination.impl.format.Capability;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.spi.RaftScheduler;
import java.util.function.Consumer;

/**
 * Runs a job on this node whenever it wins the claim for the last due time. A run is identified by
 * that time, so a node with a late clock cannot repeat it.
 */
public final class JobRunner implements ClientListener, Activity {
  private static final System.Logger LOG = Logs.of(Coordination.class);

  /** The longest sleep, so that a change of the wall clock is noticed. */
  private static final long SLEEP_MS_MAX = 10_000;

  private static final long RETRY_MS = 1_000;

  /** The first claim wins, so a random delay of up to this spreads the runs over the nodes. */
  private static final long JITTER_MS_MAX = 50;

  /** The work of a job. */
  @FunctionalInterface
  public interface Task {
    /** Performs a run; the future must complete on the client's context. */
    Future<Void> run(long dueMs, Grant grant);

    /** Returns whether a shutdown has begun, which may break a run before the job is closed. */
    default boolean isStopping() {
      return false;
    }
  }

  private final CoordinationClient client;
  private final JobSettings job;
  private final Task task;
  private final long createdMs;
  private final JobStats stats;
  private long scheduledMs;
  private final Promise<Void> closed = Promise.promise();
  private RaftScheduler.Timer timer;

  /** The due time up to which this node has nothing to do, or -1. */
  private long settledMs = -1;

  /** The due time of the last run that has succeeded here, which the group may not have heard. */
  private long succeededMs = -1;

  /** The due time up to which the group may have settled the job before it lost its history. */
  private long forgottenMs = -1;

  /** Whether the group has answered a claim, and so has seen this node's schedule. */
  private boolean announced;

  private boolean claiming;

  /** Whether a run may have been requested, interrupted or ended since the last claim was sent. */
  private boolean changed = true;

  /** Whether another node's run was in progress, and the feed has not reported its end. */
  private boolean blocked;

  private ClaimedRun run;
  private boolean closing;

  JobRunner(CoordinationClient client, JobSettings job, Task task) {
    this.client = client;
    this.job = job;
    this.task = task;
    this.createdMs = client.wallMillis();
    this.scheduledMs = createdMs;
    this.stats = new JobStats(client.settings().cluster(), job, createdMs);
  }

  JobStats stats() {
    return stats;
  }

  void step() {
    if (run != null) {
      return;
    }
    stopTimer();
    if (closing) {
      remove();
    } else if (client.session() != null && !blocked && !claiming && !task.isStopping()) {
      long nowMs = client.wallMillis();
      long dueMs = job.schedule().lastMs(nowMs);
      // After a clock has gone back, only the group decides which times are done.
      scheduledMs = Math.min(scheduledMs, nowMs);
      settledMs = Math.min(settledMs, dueMs);
      if (dueMs > settledMs) {
        claim(dueMs, dueMs <= scheduledMs);
      } else if (changed && Capability.JOB_RUNS.isIn(client.formatVersion())) {
        claim(0, false);
      } else {
        long waitMs = job.schedule().nextMs(nowMs) - nowMs;
        timer =
            client.after(waitMs > SLEEP_MS_MAX ? SLEEP_MS_MAX : waitMs + jitterMs(), this::step);
      }
    }
  }

  private long jitterMs() {
    long latenessMs = job.latenessMsMax() == 0 ? Long.MAX_VALUE : job.latenessMsMax();
    return client.random(Math.min(JITTER_MS_MAX, latenessMs / 10) + 1);
  }

  private void claim(long dueMs, boolean catchUp) {
    claiming = true;
    // Set before the claim, because the feed can report the end of a run before the reply does.
    blocked = true;
    boolean recordsRuns = Capability.JOB_RUNS.isIn(client.formatVersion());
    changed = !recordsRuns;
    RaftSession session = client.session();
    Op.Claim claim = new Op.Claim(job.name(), dueMs, job.atMostOnce(), catchUp);
    client
        .submit(
            recordsRuns ? new Op.StartRun(claim, job.scheduleText(), catchUp || !announced) : claim)
        .onComplete(
            (reply, cause) -> {
              claiming = false;
              blocked &= cause == null && reply.status() == Reply.Status.BUSY;
              if (session != client.session()) {
                step();
              } else if (cause == null) {
                answered(dueMs, reply);
              } else if (!closing) {
                LOG.log(
                    System.Logger.Level.WARNING,
                    format("job '%s' cannot be claimed: %s", job.name(), cause.getMessage()));
                changed = true;
                timer = client.after(RETRY_MS, this::step);
              }
            });
  }

  private void answered(long dueMs, Reply reply) {
    announced = true;
    if (reply.status() != Reply.Status.GRANTED) {
      if (reply.bytes() != null && dueMs <= scheduledMs && isDue(reply.bytes().text(), dueMs)) {
        // The former schedule had this time too, so it is a missed run.
        scheduledMs = dueMs - 1;
      } else if (reply.status() == Reply.Status.UNMET) {
        settledMs = Math.max(settledMs, dueMs);
      }
      step();
    } else if (reply.bytes() == null) {
      start(dueMs, false, reply.value());
    } else {
      Views.Run granted = Views.Run.read(new In(reply.bytes()));
      start(granted.timeMs(), granted.requested(), granted.token());
      if (changed) {
        checkForEnd(run);
      }
    }
  }

  private boolean isDue(String scheduleText, long timeMs) {
    int zone = scheduleText.lastIndexOf(' ');
    try {
      return zone > 0
          && CronSchedule.parse(
                      job.name(), scheduleText.substring(0, zone), scheduleText.substring(zone + 1))
                  .lastMs(timeMs)
              == timeMs;
    } catch (IllegalArgumentException shortened) {
      return false;
    }
  }

  private void start(long timeMs, boolean requested, long token) {
    run = new ClaimedRun(client, job, task, stats, timeMs, token);
    run.ended()
        .onSuccess(
            outcome -> {
              stats.ended(outcome);
              if (outcome == JobOutcome.SUCCEEDED && !requested) {
                succeededMs = timeMs;
              }
              run = null;
              step();
            });
    if (timeMs == succeededMs && !requested) {
      run.end(JobOutcome.SUCCEEDED);
    } else if (timeMs <= forgottenMs && !requested) {
      run.end(JobOutcome.SKIPPED);
    } else if (closing) {
      run.end(JobOutcome.INTERRUPTED);
    } else {
      // A request to this node is late only because it has waited for the run in progress.
      boolean isExempt = job.latenessMsMax() == 0 || (requested && timeMs >= createdMs);
      run.attempt(isExempt ? Long.MAX_VALUE : timeMs + job.latenessMsMax());
    }
  }

  /** Stops a run if an operator has ended it. */
  private void checkForEnd(ClaimedRun checked) {
    if (checked == null || checked != run || !Capability.JOB_RUNS.isIn(client.formatVersion())) {
      return;
    }
    client
        .readAll(Consistency.LINEARIZABLE, new Query.Runs(client.settings().cluster(), job.name()))
        .onComplete(
            page -> {
              if (page.items().stream()
                  .flatMap(all -> all.runs().stream())
                  .anyMatch(
                      each ->
                          each.token() == checked.token()
                              && each.outcome() == JobOutcome.STOPPING)) {
                checked.stop(JobOutcome.ENDED);
              }
            },
            cause -> client.after(RETRY_MS, () -> checkForEnd(checked)));
  }

  private void stopTimer() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }

  private void remove() {
    client.remove(this);
    closed.tryComplete();
  }

  /**
   * Claims no more runs. A run that does not succeed within {@code stopTimeoutMs} is interrupted.
   */
  @Override
  public Future<Void> close() {
    return close(last -> last.stop(JobOutcome.INTERRUPTED));
  }

  @Override
  public void withdraw() {
    finish(Work.UNLIMITED);
  }

  @Override
  public Future<Void> finish(long limitMs) {
    return close(last -> last.finishWithin(limitMs));
  }

  @Override
  public Future<Void> cancel(long limitMs) {
    return close(last -> last.cancel(limitMs));
  }

  private Future<Void> close(Consumer<ClaimedRun> limit) {
    closing = true;
    if (run != null) {
      limit.accept(run);
    }
    step();
    return closed.future();
  }

  @Override
  public void sessionStarted() {
    step();
  }

  @Override
  public Future<Void> stopped() {
    return run == null ? Future.succeededFuture() : run.stopped();
  }

  @Override
  public void suspended() {
    if (run != null) {
      run.suspended();
    }
  }

  @Override
  public void sessionLost() {
    blocked = false;
    if (run != null) {
      run.sessionLost();
    }
  }

  /** Claims the last due time again, which restores the job's record and its progress. */
  @Override
  public void groupReplaced() {
    forgottenMs = Math.max(forgottenMs, settledMs);
    if (job.atMostOnce()) {
      // Any node may have started a run that was due, and the group no longer knows.
      forgottenMs = Math.max(forgottenMs, job.schedule().lastMs(client.wallMillis()));
    }
    settledMs = -1;
  }

  @Override
  public void resync(long revision) {
    changedAt(revision);
  }

  @Override
  public void event(Event event) {
    if (event instanceof Event.JobIdle idle && idle.job().equals(job.name())) {
      changedAt(idle.revision());
    }
  }

  private void changedAt(long revision) {
    blocked = false;
    changed = true;
    if (run != null && revision > run.token()) {
      checkForEnd(run);
    }
    step();
  }
}
