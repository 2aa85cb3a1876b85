package io.vertxraft.runtime.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.protocol.IndexGap;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.spi.StorageException;

/**
 * Decides when the survivor of a forced recovery stops waiting for the snapshot that skips its
 * indexes, and serves without it. Confined to the node's context.
 *
 * <p>After a forced recovery, the member saves and loads a snapshot before it becomes ready. If the
 * state machine has no snapshots, or three saves fail or time out, the member logs a warning and
 * serves without skipping indexes. Terms, and the counters that follow them, still continue above
 * the former group's. It tries again whenever it starts as the only member, or becomes that. While
 * it waits, the alarm {@code SNAPSHOT_FAILING} names the remedy: a failing disk is retried until it
 * works, and a recovery by an earlier release must be repeated. The snapshot also needs free disk
 * space.
 */
final class GapAttempts {
  /** Outlasts a passing failure, with the backoff of {@link SaveTriggers} in between. */
  private static final int FAILURES_MAX = 3;

  private final MemberContext parts;
  private final SnapshotReport report;
  private int failures;

  /** Whether an attempt may yet reach the disk, although it has failed. */
  private boolean hasPublished;

  GapAttempts(MemberContext parts, SnapshotReport report) {
    this.parts = parts;
    this.report = report;
  }

  /**
   * Records a failed save, and waives the gap if the state machine keeps failing.
   *
   * @return the text of the alarm; null if no gap was ahead
   */
  String failed(SnapshotSave save, Throwable cause) {
    long gapEnd = parts.core().snapshots().gapEnd();
    if (gapEnd == 0) {
      return null;
    }
    hasPublished |= save.isPublishing() && save.lastIndex() == gapEnd;
    // The next start would continue from a stored snapshot, and discard the commands before it.
    boolean mayBeStored =
        hasPublished
            || parts.storage().snapshots().list().stream().anyMatch(m -> m.lastIndex() == gapEnd);
    String waits = "the forced recovery waits for a snapshot, which has failed: ";
    if (mayBeStored || cause instanceof StorageException) {
      return waits + cause.getMessage() + "; repair the disk or free space on it";
    }
    if (IndexGap.counterFloor(parts.core().term()) == 0) {
      // Without the gap, only the term keeps the counters above those of the former group.
      return waits
          + cause.getMessage()
          + "; to serve without it, stop this member and repeat force-members with the raftctl of"
          + " this release, on a machine with a correct clock";
    }
    if (++failures < FAILURES_MAX) {
      return format(
          "%s%s; after %d failures the group serves without it",
          waits, cause.getMessage(), FAILURES_MAX);
    }
    waive(cause.getMessage());
    return "the group serves without skipping the indexes of the former group, because the state"
        + " cannot be saved: "
        + cause.getMessage();
  }

  /** Lets the group serve without a gap, also if one arises later because the group shrinks. */
  void waive(String why) {
    if (parts.core().snapshots().gapEnd() > 0) {
      report.failed(
          null,
          format(
              "the group continues at index %d after its forced recovery, and may issue indexes of the"
                  + " former group again, because skipping them needs a snapshot: %s",
              parts.core().log().lastIndex() + 1, why));
    }
    parts.host().step(raft -> raft.snapshots().waiveGap());
  }
}
