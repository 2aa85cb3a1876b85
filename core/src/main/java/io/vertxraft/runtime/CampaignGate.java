package io.vertxraft.runtime;

import io.vertxraft.consensus.RaftCore;
import io.vertxraft.consensus.RoleKind;
import io.vertxraft.runtime.context.ConsensusHost;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.hosting.Supervision;
import java.util.concurrent.TimeUnit;

/**
 * Delays the timeouts of a hosted replica, so that thousands of groups do not campaign at once. It
 * never delays a vote or a heartbeat. Confined to the node's context.
 */
final class CampaignGate implements ConsensusHost.Gate {
  /** Pings may be wrong, so a replica without a live quorum still campaigns, but rarely. */
  private static final int TIMEOUTS_WITHOUT_QUORUM = 5;

  private final RaftCore core;
  private final ConsensusHost host;
  private final Supervision supervision;
  private final long rareNanos;
  private long attemptAt;
  private boolean isQueued;
  private boolean holdsSlot;
  private boolean isUrgent;

  CampaignGate(MemberContext parts) {
    this.core = parts.core();
    this.host = parts.host();
    this.supervision = parts.shared().supervision();
    this.rareNanos =
        TimeUnit.MILLISECONDS.toNanos(
            TIMEOUTS_WITHOUT_QUORUM * parts.options().getElectionTimeoutMs());
    this.attemptAt = parts.scheduler().nanoTime();
  }

  @Override
  public long delayNanos(long now) {
    long grace = supervision.graceNanos(now);
    if (core.isLeader()) {
      if (grace > 0) {
        host.step(raft -> raft.quiescence().resumed(grace, now));
      }
      return 0;
    }
    boolean mayWin = core.quiescence().mayHaveQuorum();
    if (holdsSlot || grace > 0 || !mayWin) {
      release();
    }
    if (grace > 0) {
      return grace;
    }
    if (!mayWin) {
      // A silent leader is forgotten on time.
      long due = attemptAt + supervision.pollNanos(rareNanos);
      long wait = core.leaderId() == null ? Math.max(0, due - now) : 0;
      attemptAt = wait == 0 ? now : attemptAt;
      return wait;
    }
    holdsSlot = supervision.takeCampaignSlot(isUrgent);
    isQueued = !holdsSlot;
    // One call earns one attempt, so that groups which cannot win do not starve the others.
    isUrgent &= isQueued;
    return holdsSlot ? 0 : UNTIL_NOTIFIED;
  }

  /** Moves this replica ahead of those for which no caller waits. */
  void called() {
    if (!isUrgent && (isQueued || core.leaderId() == null)) {
      isUrgent = true;
      host.lookAtDeadline();
    }
  }

  /** Frees the slot once the attempt has ended or is no longer needed. */
  void turnEnded(long now) {
    boolean campaigns =
        core.roleKind() == RoleKind.PRE_CANDIDATE || core.roleKind() == RoleKind.CANDIDATE;
    boolean isDue = !core.isLeader() && core.deadline() - now <= 0;
    if ((holdsSlot && !campaigns) || (isQueued && !isDue)) {
      release();
    }
    isUrgent &= isQueued || core.leaderId() == null;
  }

  void release() {
    if (holdsSlot || isQueued) {
      holdsSlot = false;
      isQueued = false;
      supervision.releaseCampaignSlot();
    }
  }
}
