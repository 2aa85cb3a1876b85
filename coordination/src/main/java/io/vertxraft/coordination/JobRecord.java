package io.vertxraft.coordination;

import io.vertx.codegen.annotations.GenIgnore;
import io.vertx.codegen.annotations.Nullable;
import io.vertx.codegen.annotations.VertxGen;
import java.time.Instant;

/** What the group remembers of a run; see {@link ScheduledJob#lastRuns()}. */
@VertxGen
public interface JobRecord {
  /** Returns the run's {@link JobRun#time()}. */
  @GenIgnore(GenIgnore.PERMITTED_TYPE)
  Instant time();

  /** Returns the name of the node that claimed the run. */
  String nodeName();

  /** Returns how the run has ended, or that it is in progress. */
  JobOutcome outcome();

  /** Returns how long the node held the claim; 0 while it does. */
  long durationMs();

  /** Returns the first 200 characters of the run's failure, or null. */
  @Nullable
  String failure();
}
