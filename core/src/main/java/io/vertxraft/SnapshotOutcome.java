package io.vertxraft;

import io.vertx.codegen.annotations.VertxGen;

/** Whether a snapshot was taken, or why it was skipped. */
@VertxGen
public enum SnapshotOutcome {
  /** The snapshot is durable and verified. */
  TAKEN,
  /** Skipped: too few entries have been applied since the last snapshot. */
  SKIPPED_NOTHING_NEW,
  /** Skipped: another snapshot is being saved. */
  SKIPPED_SAVING,
  /** Skipped: a snapshot is being downloaded from another member. */
  SKIPPED_INSTALLING,
  /** Skipped: the state machine is loading a snapshot. */
  SKIPPED_LOADING,
  /** Skipped: the disk has no space for a snapshot. */
  SKIPPED_NO_ROOM,
  /** Skipped: the state machine or the storage does not support snapshots. */
  SKIPPED_UNSUPPORTED
}
