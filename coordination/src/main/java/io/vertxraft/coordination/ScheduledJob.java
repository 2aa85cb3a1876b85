package io.vertxraft.coordination;

import io.vertx.codegen.annotations.Fluent;
import io.vertx.codegen.annotations.Nullable;
import io.vertx.codegen.annotations.VertxGen;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;

/**
 * A job that runs on one node for each due time, one run at a time. If due times pass while no node
 * can run the job, only the last of them is run.
 */
@VertxGen
public interface ScheduledJob {
  /**
   * Sets the schedule. A local time that a clock change skips is due at the end of the gap, and one
   * that occurs twice is due the first time.
   *
   * @param expression minute, hour, day, month and weekday, optionally after the second
   * @param zone a time zone id, such as {@code UTC} or {@code Europe/Berlin}
   * @throws IllegalArgumentException if either is invalid
   */
  @Fluent
  ScheduledJob cron(String expression, String zone);

  /**
   * Does not repeat a run whose node stopped or lost its session. By default such a run is
   * repeated.
   */
  @Fluent
  ScheduledJob atMostOnce();

  /**
   * Limits the duration of a run, including its retries. At the limit the run becomes invalid, and
   * has the stop timeout to complete before the next may start. It is not repeated.
   *
   * @param timeoutMs 0 for no limit, which is the default
   * @throws IllegalArgumentException if it is negative
   */
  @Fluent
  default ScheduledJob timeoutMs(long timeoutMs) {
    throw new UnsupportedOperationException("this implementation lacks timeoutMs");
  }

  /**
   * Calls the task again after a failure, on the same node and with the same token.
   *
   * @param count the number of further calls; 0 by default
   * @param delayMs the pause before each
   * @throws IllegalArgumentException if either is negative
   */
  @Fluent
  default ScheduledJob retries(int count, long delayMs) {
    throw new UnsupportedOperationException("this implementation lacks retries");
  }

  /**
   * Skips a run that would start more than this long after its due time. The repetition of an
   * interrupted run is not skipped.
   *
   * @param latenessMsMax 0 for no limit, which is the default
   * @throws IllegalArgumentException if it is negative
   */
  @Fluent
  default ScheduledJob latenessMsMax(long latenessMsMax) {
    throw new UnsupportedOperationException("this implementation lacks latenessMsMax");
  }

  /**
   * Offers to run the job on this node, on the caller's context. A run is done when its future
   * completes. A failure is logged, and the run is not repeated unless it was interrupted.
   *
   * @return completes when the job is scheduled on this node
   * @throws IllegalStateException if there is no schedule, or it has been called before
   */
  <T> Future<Void> run(Function<JobRun, Future<@Nullable T>> task);

  /**
   * Starts no more runs here, invalidates the current one after two thirds of the stop timeout, and
   * waits for it as long as a {@link io.vertxraft.GracefulStop} would. It counts as interrupted
   * unless it succeeds by then. Called by that run, it does not wait. Idempotent.
   */
  Future<Void> cancel();

  /**
   * Requests an extra run on any node that has the job, after the current run. Requests that are
   * waiting count as one. While no node has the job, the request waits for the next one that
   * schedules it, and is then subject to {@link #latenessMsMax}.
   *
   * @return completes when the group has the request; fails with {@code INVALID} if no node has
   *     ever scheduled the job
   */
  default Future<Void> runNow() {
    throw new UnsupportedOperationException("this implementation lacks runNow");
  }

  /** Returns the last ten runs on all nodes, newest first. */
  default Future<List<JobRecord>> lastRuns() {
    throw new UnsupportedOperationException("this implementation lacks lastRuns");
  }
}
