package io.vertxraft.consensus;

import io.vertxraft.protocol.MembershipEntry;
import java.util.Map;
import java.util.TreeMap;

/**
 * Measures how long a membership change has gone without progress, as seen by one leader.
 *
 * <p>A member makes progress when its lag reaches a new minimum, or when it receives more of one of
 * its first few snapshots. Both can happen only finitely often, so a change with a stall limit ends
 * even if a member keeps acknowledging entries but never catches up.
 */
final class ChangeClock {
  /** A member that needs more snapshots than this cannot keep up with log compaction. */
  private static final int SNAPSHOTS_MAX = 5;

  /** Saving, loading and applying report no progress; the clock runs this much slower then. */
  private static final int SNAPSHOT_PATIENCE = 10;

  /** The best progress of one follower during the change. */
  private static final class Best {
    private final Progress follower;
    private long lag = Long.MAX_VALUE;
    private long snapshotIndex;
    private long snapshotBytes;
    private int snapshots;

    Best(Progress follower) {
      this.follower = follower;
    }

    boolean improves(long lastIndex) {
      if (follower.state() != Progress.State.SNAPSHOT) {
        long before = lag;
        lag = Math.min(lag, lastIndex - follower.matchIndex());
        return lag < before;
      }
      if (follower.installIndex() > snapshotIndex) {
        snapshotIndex = follower.installIndex();
        snapshotBytes = 0;
        snapshots++;
      }
      if (snapshots > SNAPSHOTS_MAX || follower.installBytesDone() <= snapshotBytes) {
        return false;
      }
      snapshotBytes = follower.installBytesDone();
      lag = Long.MAX_VALUE;
      return true;
    }
  }

  private record Phase(long version, boolean changing, boolean pending, boolean joint) {}

  private final Map<String, Best> best = new TreeMap<>();
  private Phase phase;
  private long phaseNanos;
  private long stalledNanos;
  private long observedAt;

  /**
   * Advances the clock; called once per heartbeat interval.
   *
   * @param behind the followers that the change may be waiting for
   */
  void observe(MemberState state, Iterable<Progress> behind, long now) {
    MembershipEntry entry = state.log().memberships().inForce();
    Phase current =
        new Phase(entry.change().version(), entry.isChanging(), entry.isPending(), entry.isJoint());
    if (!current.equals(phase)) {
      phase = current;
      phaseNanos = 0;
      stalledNanos = 0;
      observedAt = now;
      best.clear();
    }
    boolean progressed = false;
    boolean unobservable = false;
    for (Progress follower : behind) {
      // A replaced disk has a new Progress, so its measurement restarts.
      Best own =
          best.compute(
              follower.nodeId(),
              (id, old) -> old != null && old.follower == follower ? old : new Best(follower));
      progressed |= own.improves(state.log().lastIndex());
      unobservable |=
          follower.isApplying()
              || replays(follower, state, now)
              || awaitsSaveOrLoad(follower, state);
    }
    long elapsed = now - observedAt;
    observedAt = now;
    phaseNanos += elapsed;
    stalledNanos = progressed ? 0 : stalledNanos + elapsed / (unobservable ? SNAPSHOT_PATIENCE : 1);
  }

  /** A follower that lacks the entries cannot be replaying them. */
  private static boolean replays(Progress follower, MemberState state, long now) {
    return follower.isReplaying()
        && follower.keepsUp(state.commitIndex(), state.settings().electionTimeoutNanos(), now);
  }

  private static boolean awaitsSaveOrLoad(Progress follower, MemberState state) {
    long total = follower.installBytesTotal();
    return follower.state() == Progress.State.SNAPSHOT
        && !follower.isDiskFull()
        && (!state.snapshots().canOffer() || (total > 0 && follower.installBytesDone() >= total));
  }

  /** Returns the time since the change entered its current phase. */
  long phaseNanos() {
    return phaseNanos;
  }

  /** Returns the time since a member last made progress in the current phase. */
  long stalledNanos() {
    return stalledNanos;
  }
}
