package io.vertxraft.coordination;

import io.vertx.codegen.annotations.GenIgnore;
import io.vertx.codegen.annotations.VertxGen;
import io.vertx.core.Future;
import java.time.Instant;

/** One run of a {@link ScheduledJob}. */
@VertxGen
public interface JobRun {
  /**
   * Returns the due time, or that of the request to run now. It identifies the run: a repeated run
   * has the same one.
   */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  Instant time();

  /** Returns a number that is greater than that of every earlier run, even of the same time. */
  long fencingToken();

  /** Returns whether certainly no other node has started this run or a later one. */
  boolean isValid();

  /** Returns a future that completes as soon as the run is not {@linkplain #isValid() valid}. */
  Future<Void> lost();

  /**
   * Returns whether this node has begun to stop. The run stays {@linkplain #isValid() valid} while
   * the stop waits for it, so a long one may end early by itself. If it fails, another node repeats
   * it, unless the job runs at most once. If it succeeds, it is done.
   */
  default boolean isStopping() {
    return false;
  }
}
