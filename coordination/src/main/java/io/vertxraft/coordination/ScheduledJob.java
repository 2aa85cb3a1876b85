package io.vertxraft.coordination;

import io.vertx.codegen.annotations.Fluent;
import io.vertx.codegen.annotations.Nullable;
import io.vertx.codegen.annotations.VertxGen;
import io.vertx.core.Future;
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

  /** Does not repeat a run whose node lost its session. By default such a run is repeated. */
  @Fluent
  ScheduledJob atMostOnce();

  /**
   * Offers to run the job on this node, on the caller's context. A run is done when its future
   * completes. A failure is logged, and the run is not repeated.
   *
   * @return completes when the job is scheduled on this node
   * @throws IllegalStateException if there is no schedule, or it has been called before
   */
  <T> Future<Void> run(Function<JobRun, Future<@Nullable T>> task);

  /** Starts no more runs here, and waits up to the stop timeout for the current one. Idempotent. */
  Future<Void> cancel();
}
