package io.vertxraft.coordination.impl.client;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.Consistency;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.JobOutcome;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Views;
import io.vertxraft.coordination.impl.format.Capability;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.spi.RaftScheduler;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/** One run of a job on this node, from the grant of its claim until that is given up. */
final class ClaimedRun {
  private static final System.Logger LOG = Logs.of(Coordination.class);
  private static final long VALIDITY_POLL_MS = 50;
  private static final int FAILURE_CHARS_MAX = 200;

  /** The failure of a claim that was given back unused. Other nodes read it: do not change it. */
  private static final String NOT_STARTED = "not started";

  private final CoordinationClient client;
  private final JobSettings job;
  private final JobRunner.Task task;
  private final JobStats stats;
  private final long timeMs;
  private final Grant grant;
  private final Work work;
  private final Promise<JobOutcome> ended = Promise.promise();
  private RaftScheduler.Timer pause;
  private RaftScheduler.Timer limit;
  private long attempts;
  private boolean inTask;

  /** Whether the task may have seen its grant invalid, and may fail for that reason. */
  private boolean wasSuspended;

  /** Why the run was told to stop, or null. */
  private JobOutcome stoppedAs;

  private JobOutcome outcome;
  private String failure;

  ClaimedRun(
      CoordinationClient client,
      JobSettings job,
      JobRunner.Task task,
      JobStats stats,
      long timeMs,
      long token) {
    this.client = client;
    this.job = job;
    this.task = task;
    this.stats = stats;
    this.timeMs = timeMs;
    this.grant = new Grant(client.session(), token, this::report);
    this.work = new Work(client, "the run of job", job.name());
    // The claim stays until the run ends, whose time limit is set with each revocation.
    grant.onRevoked(() -> {});
  }

  long token() {
    return grant.token();
  }

  /** Completes when the claim is given up, without waiting for the group. */
  Future<JobOutcome> ended() {
    return ended.future();
  }

  /**
   * Calls the task once the grant is valid, unless that is a first start after a wall-clock time.
   */
  void attempt(long latestMs) {
    if (task.isStopping()) {
      end(JobOutcome.INTERRUPTED);
    } else if (!grant.isValid()) {
      // The reply was late, and another node may have claimed the run since.
      pause = client.after(VALIDITY_POLL_MS, () -> attempt(latestMs));
    } else if (client.wallMillis() > latestMs) {
      skipUnlessRepeated(latestMs);
    } else {
      if (attempts == 0) {
        stats.started(client.wallMillis() - timeMs);
      }
      if (attempts++ == 0 && job.timeoutMs() > 0) {
        limit = client.after(job.timeoutMs(), this::timedOut);
      }
      inTask = true;
      wasSuspended = false;
      task.run(timeMs, grant).onComplete(done -> attempted(done.cause()));
    }
  }

  private void skipUnlessRepeated(long latestMs) {
    Future<Boolean> wasStarted =
        job.atMostOnce() || !Capability.JOB_RUNS.isIn(client.formatVersion())
            ? Future.succeededFuture(false)
            : client
                .readAll(
                    Consistency.LINEARIZABLE,
                    new Query.Runs(client.settings().cluster(), job.name()))
                .map(
                    page ->
                        page.items().stream()
                            .flatMap(all -> all.runs().stream())
                            .anyMatch(this::isEarlierStart));
    wasStarted.onComplete(
        (isRepeated, cause) -> {
          if (outcome != null) {
            return;
          }
          if (cause != null) {
            pause = client.after(VALIDITY_POLL_MS, () -> attempt(latestMs));
          } else if (isRepeated) {
            attempt(Long.MAX_VALUE);
          } else {
            warn("is skipped: it is later than latenessMsMax = " + job.latenessMsMax(), null);
            end(JobOutcome.SKIPPED);
          }
        });
  }

  /** A node whose session has ended reports nothing, so its run counts as started. */
  private boolean isEarlierStart(Views.Run run) {
    return run.timeMs() == timeMs
        && run.outcome() == JobOutcome.INTERRUPTED
        && !NOT_STARTED.equals(run.failure());
  }

  private void attempted(Throwable cause) {
    inTask = false;
    failure = cause == null ? null : describe(cause);
    if (stoppedAs != null && stoppedAs != JobOutcome.INTERRUPTED) {
      end(stoppedAs);
    } else if (cause == null) {
      end(JobOutcome.SUCCEEDED);
    } else if (stoppedAs != null || task.isStopping() || wasSuspended || !grant.isValid()) {
      warn("was interrupted", cause);
      end(JobOutcome.INTERRUPTED);
    } else if (attempts <= job.retries()) {
      warn(format("has failed; trying again in %d ms", job.retryDelayMs()), cause);
      pause = client.after(job.retryDelayMs(), () -> attempt(Long.MAX_VALUE));
    } else {
      warn("has failed", cause);
      end(JobOutcome.FAILED);
    }
  }

  private static String describe(Throwable cause) {
    String text = cause.getMessage() == null ? cause.getClass().getName() : cause.getMessage();
    String head = text.substring(0, Math.min(text.length(), FAILURE_CHARS_MAX));
    // Replaces unpaired surrogates, which the group would refuse.
    return new String(head.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
  }

  private void timedOut() {
    warn("has exceeded timeoutMs = " + job.timeoutMs(), null);
    // An undeployment cancels the timers of a run, which then hangs through no fault of its own.
    boolean isInterrupted = stoppedAs == JobOutcome.INTERRUPTED || task.isStopping();
    stop(isInterrupted ? JobOutcome.INTERRUPTED : JobOutcome.TIMED_OUT);
    grant.revoke();
  }

  /**
   * Gives the task the stop timeout. An interrupted run may succeed, and stays valid for two thirds
   * of it.
   */
  void stop(JobOutcome why) {
    if (markStopped(why)) {
      if (why == JobOutcome.INTERRUPTED) {
        revokeAfter(client.settings().stopTimeoutMs() - noticeMs());
      } else {
        grant.revoke();
      }
      work.stop().onComplete(done -> end(stoppedAs));
    }
  }

  /**
   * Lets the task finish within a limit, and counts it as interrupted unless it succeeds. The run
   * stays valid for the whole limit, and keeps its claim for the notice after that.
   */
  void finishWithin(long limitMs) {
    if (markStopped(JobOutcome.INTERRUPTED) && limitMs != Work.UNLIMITED) {
      revokeAfter(limitMs);
      work.finishWithin(limitMs + noticeMs()).onComplete(done -> end(stoppedAs));
    }
  }

  /** Like {@link #finishWithin}, but tells the task as early as {@link #stop} does. */
  void cancel(long limitMs) {
    finishWithin(limitMs);
    revokeAfter(client.settings().stopTimeoutMs() - noticeMs());
  }

  /** Returns whether the task is running; otherwise the run ends. */
  private boolean markStopped(JobOutcome why) {
    if (stoppedAs == null || stoppedAs == JobOutcome.INTERRUPTED) {
      stoppedAs = why;
    }
    if (!inTask) {
      end(stoppedAs);
    }
    return inTask;
  }

  /** Returns how long before its successor can start the task is told to stop. */
  private long noticeMs() {
    return client.settings().stopTimeoutMs() / 3;
  }

  private void revokeAfter(long delayMs) {
    RaftScheduler.Timer timer = client.after(delayMs, grant::revoke);
    ended().onComplete(done -> timer.cancel());
  }

  void suspended() {
    wasSuspended = true;
    grant.suspend();
  }

  void sessionLost() {
    grant.endWithSession();
    if (!inTask) {
      end(JobOutcome.INTERRUPTED);
    }
  }

  /** See {@link Activity#stopped()}. */
  Future<Void> stopped() {
    return work.stop();
  }

  /** Gives up the claim, once. */
  void end(JobOutcome how) {
    if (outcome != null) {
      return;
    }
    outcome = how;
    if (pause != null) {
      pause.cancel();
    }
    if (limit != null) {
      limit.cancel();
    }
    grant.release();
    work.finished();
    ended.complete(how);
  }

  private Future<?> report() {
    if (Capability.JOB_RUNS.isIn(client.formatVersion())) {
      String why = outcome == JobOutcome.INTERRUPTED && attempts == 0 ? NOT_STARTED : failure;
      return client.submit(new Op.FinishRun(job.name(), token(), outcome, attempts > 0, why));
    }
    Op.Done done = new Op.Done(job.name(), token());
    if (outcome != JobOutcome.INTERRUPTED || (job.atMostOnce() && attempts > 0)) {
      return client.submit(done);
    }
    // Format version 0 cannot release a claim, so the job is recreated just before the due time.
    return client
        .commands()
        .submitTogether(
            done,
            new Op.ForgetJob(client.settings().cluster(), job.name()),
            new Op.Claim(job.name(), timeMs - 1, false, true));
  }

  private void warn(String what, Throwable cause) {
    LOG.log(
        System.Logger.Level.WARNING,
        format("the run of job '%s' for %s %s", job.name(), Instant.ofEpochMilli(timeMs), what),
        cause);
  }
}
