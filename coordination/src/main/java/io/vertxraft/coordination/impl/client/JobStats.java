package io.vertxraft.coordination.impl.client;

import io.vertxraft.coordination.JobOutcome;
import io.vertxraft.coordination.impl.codec.Views;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The figures of a job on one node. The counters describe the runs of this node. The others come
 * from the group's records, so they outlast a restart and follow the job from node to node. Public
 * methods may be called on any thread; times are by the wall clock.
 */
public final class JobStats {
  /** Stands for a figure that this node does not know. */
  public static final long UNKNOWN = -1;

  /** Clocks that differ by more are wrong. */
  static final long SKEW_MS_MAX = 5_000;

  private final String cluster;
  private final JobSettings job;
  private final AtomicLong starts = new AtomicLong();
  private final AtomicLong latenessMs = new AtomicLong();
  private final AtomicLong failures = new AtomicLong();
  private volatile long successMs = UNKNOWN;
  private volatile long durationMs = UNKNOWN;
  private volatile long dueMs = UNKNOWN;
  private volatile long aheadMs = UNKNOWN;

  /** Earlier due times count only if they have a record, because the schedule may be new. */
  private long scheduledMs;

  /** The first run without success since the last success, which the group may have dropped. */
  private long unsuccessfulMs = Long.MAX_VALUE;

  JobStats(String cluster, JobSettings job, long scheduledMs) {
    this.cluster = cluster;
    this.job = job;
    this.scheduledMs = scheduledMs;
  }

  public String cluster() {
    return cluster;
  }

  public String name() {
    return job.name();
  }

  /** Returns how many runs have started here. */
  public long starts() {
    return starts.get();
  }

  /** Returns the sum of the delays with which they have started. */
  public long latenessMs() {
    return latenessMs.get();
  }

  /** Returns how many of them have failed or timed out. */
  public long failures() {
    return failures.get();
  }

  /** Returns the due time of the last successful run. */
  public long successMs() {
    return successMs;
  }

  /** Returns the duration of the last successful run. */
  public long durationMs() {
    return durationMs;
  }

  /** Returns the first due time since the last success. It is past if the job has stopped. */
  public long dueMs() {
    return dueMs;
  }

  /** Returns how far the job is claimed beyond this node's clock, or 0. */
  public long aheadMs() {
    return aheadMs;
  }

  void started(long lateMs) {
    starts.incrementAndGet();
    latenessMs.addAndGet(Math.max(0, lateMs));
  }

  void ended(JobOutcome outcome) {
    if (outcome == JobOutcome.FAILED || outcome == JobOutcome.TIMED_OUT) {
      failures.incrementAndGet();
    }
  }

  void sawClaims(long claimedMs, long nowMs) {
    aheadMs = Math.max(0, claimedMs - nowMs);
  }

  void sawRuns(List<Views.Run> runs, long nowMs) {
    // The success of a node with a wrong clock must not hide that the job has stopped.
    long latestMs = nowMs + SKEW_MS_MAX;
    long lastMs = successMs > latestMs ? UNKNOWN : successMs;
    for (Views.Run run : runs) {
      if (run.outcome() == JobOutcome.SUCCEEDED
          && run.timeMs() > lastMs
          && run.timeMs() <= latestMs) {
        lastMs = run.timeMs();
        durationMs = run.durationMs();
      }
    }
    successMs = lastMs;
    if (unsuccessfulMs <= lastMs) {
      unsuccessfulMs = Long.MAX_VALUE;
    }
    for (Views.Run run : runs) {
      if (run.outcome() != JobOutcome.SUCCEEDED && !run.requested() && run.timeMs() > lastMs) {
        unsuccessfulMs = Math.min(unsuccessfulMs, run.timeMs());
      }
    }
    scheduledMs = Math.min(scheduledMs, nowMs);
    dueMs = Math.min(unsuccessfulMs, job.schedule().nextMs(Math.max(lastMs, scheduledMs)));
  }
}
