package io.vertxraft.testkit.impl.sim;

import io.vertxraft.testkit.impl.snapshot.SnapshotMedium.Step;

/** A one-time disk fault that affects a snapshot; see {@link SimDisk#failNextSnapshotStep}. */
public enum SnapshotFault {
  /** Only the first bytes of a chunk are written, and the call fails. */
  SHORT_WRITE,
  /** A chunk does not fit on the disk, although other writes do. */
  NO_ROOM,
  /** A sync fails: of the files, of the manifest, or of the directory. */
  SYNC_ERROR,
  /** A read fails transiently. */
  READ_ERROR,
  /** A write or a sync never ends, as long as the process lives. */
  HANG,
  /** An fsync reports success, but a power loss drops the content. */
  LOST_SYNC;

  /** Returns whether the fault applies to a step. */
  boolean strikes(Step step) {
    return switch (this) {
      case SHORT_WRITE, NO_ROOM -> step == Step.APPEND;
      case SYNC_ERROR -> step.isSync();
      case READ_ERROR -> step == Step.READ || step == Step.VERIFY;
      case HANG -> step.writes();
      case LOST_SYNC -> step == Step.SYNC_FILES;
    };
  }
}
