package io.vertxraft.metrics;

import io.vertxraft.FollowerStatus;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStatus;
import io.vertxraft.impl.quorum.MemberCondition;
import io.vertxraft.impl.quorum.Observation;
import io.vertxraft.impl.quorum.QuorumVerdict;
import io.vertxraft.impl.quorum.StatusPoll;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Judges the group for each sample, with the console's default limits. A leader also polls its
 * followers, because only their own reports reveal a full disk or a failure. Thread-safe.
 */
final class QuorumWatch {
  static final long SILENT_AFTER_MS = 3_000;
  private static final long LAG_ENTRIES_MAX = 1_000;
  private static final long LAG_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);
  static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final RaftNode node;
  private volatile List<Observation> peers = List.of();
  private long polledAt = System.nanoTime() - POLL_NANOS;
  private long markedAt = System.nanoTime();
  private long markedIndex = Long.MAX_VALUE;

  /** The leader's last index about a second ago. A follower that has reached it is in sync. */
  private long recentIndex = Long.MAX_VALUE;

  QuorumWatch(RaftNode node) {
    this.node = node;
  }

  synchronized QuorumVerdict judge(RaftStatus own) {
    long now = System.nanoTime();
    if (now - markedAt >= LAG_NANOS_MAX / 2) {
      recentIndex = now - markedAt <= 2 * LAG_NANOS_MAX ? markedIndex : Long.MAX_VALUE;
      markedIndex = own.getLastIndex();
      markedAt = now;
    }
    List<Observation> observations = new ArrayList<>(List.of(Observation.of(own)));
    if (own.getRole() == RaftRole.LEADER) {
      poll(own, now);
      peers.stream()
          .filter(peer -> peer.status().getTerm() == own.getTerm())
          // A poll is seconds old, and the heartbeats report the end of a replay at once.
          .forEach(peer -> observations.add(Observation.of(peer.status().setRecovering(false))));
    }
    long inSyncIndex = Math.min(recentIndex, own.getLastIndex() - LAG_ENTRIES_MAX);
    return QuorumVerdict.of(
        own.getNodeId(), observations, SILENT_AFTER_MS, f -> progress(f, inSyncIndex));
  }

  private static MemberCondition progress(FollowerStatus follower, long inSyncIndex) {
    return follower.getMatchIndex() >= inSyncIndex && follower.getSnapshotIndex() == 0
        ? MemberCondition.UP
        : MemberCondition.CATCHING_UP;
  }

  private void poll(RaftStatus own, long now) {
    if (now - polledAt >= POLL_NANOS) {
      polledAt = now;
      StatusPoll.peers(node, own, SILENT_AFTER_MS)
          .onSuccess(polled -> peers = polled.stream().filter(Observation::fresh).toList());
    }
  }
}
