package io.vertxraft.metrics;

import static io.vertxraft.metrics.QuorumWatch.POLL_NANOS;
import static io.vertxraft.metrics.QuorumWatch.SILENT_AFTER_MS;

import io.vertx.core.Future;
import io.vertxraft.GroupState;
import io.vertxraft.HostStatus;
import io.vertxraft.NodeInfo;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftHost;
import io.vertxraft.impl.quorum.GroupOverview;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Judges the groups that a host leads. Its own replicas suffice, unless a peer reports a problem
 * that leaders cannot see; only then are the groups of all nodes listed. Thread-safe.
 */
final class LedGroupsWatch {
  private final RaftHost host;
  private volatile boolean hasTroubledPeer;
  private long polledAt = System.nanoTime() - POLL_NANOS;

  LedGroupsWatch(RaftHost host) {
    this.host = host;
  }

  Future<LedGroups> judge(HostStatus own) {
    poll(own);
    return GroupOverview.of(host, !hasTroubledPeer)
        .map(groups -> LedGroups.of(groups, own.nodeId()));
  }

  private synchronized void poll(HostStatus own) {
    long now = System.nanoTime();
    if (now - polledAt >= POLL_NANOS) {
      polledAt = now;
      List<Future<Boolean>> answers =
          own.nodes().stream()
              .filter(node -> node.up() && !node.nodeId().equals(own.nodeId()))
              .map(this::isTroubled)
              .toList();
      Future.all(answers)
          .onSuccess(all -> hasTroubledPeer = answers.stream().anyMatch(Future::result));
    }
  }

  private Future<Boolean> isTroubled(NodeInfo node) {
    return host.nodeStatus(node.nodeId())
        .timeout(SILENT_AFTER_MS, TimeUnit.MILLISECONDS)
        .map(
            peer ->
                peer.replicas().get(GroupState.FAILED) + peer.replicas().get(GroupState.STOPPED) > 0
                    || peer.stopping()
                    || peer.alarms().stream()
                        .anyMatch(alarm -> RaftAlarm.DISK_FULL.equals(alarm.getCode())))
        .otherwise(false);
  }
}
