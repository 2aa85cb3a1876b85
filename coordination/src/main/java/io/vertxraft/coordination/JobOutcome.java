package io.vertxraft.coordination;

import io.vertx.codegen.annotations.VertxGen;

/** The state of a {@link JobRecord}. */
@VertxGen
public enum JobOutcome {
  // The order is part of the stored format.

  /** The run is in progress. */
  RUNNING,
  /** An operator has ended the run, and its node has not confirmed that yet. */
  STOPPING,
  /** The run's future has succeeded. */
  SUCCEEDED,
  /** The run and all its retries have failed. */
  FAILED,
  /** The run has exceeded its time limit. */
  TIMED_OUT,
  /** An operator has ended the run. */
  ENDED,
  /** The run's node has stopped or lost contact. It is repeated unless it is at most once. */
  INTERRUPTED,
  /** The run was too late to start. */
  SKIPPED
}
