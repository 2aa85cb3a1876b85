package io.vertxraft.server.impl.http;

import io.vertx.core.Future;
import io.vertxraft.FollowerStatus;
import io.vertxraft.GroupInfo;
import io.vertxraft.NodeInfo;
import io.vertxraft.NodeState;
import io.vertxraft.PeerContact;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftStatus;
import io.vertxraft.impl.quorum.GroupOverview;
import io.vertxraft.impl.quorum.MemberCondition;
import io.vertxraft.impl.quorum.Observation;
import io.vertxraft.impl.quorum.QuorumSummary;
import io.vertxraft.impl.quorum.QuorumVerdict;
import io.vertxraft.impl.quorum.StatusPoll;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * What a node that is about to stop knows of its groups and its peers.
 *
 * @param groups those of which it is a member
 * @param peers the intent of each other node that has answered
 * @param unreachable for each of those, the nodes that it cannot connect to
 * @param commitIndex the highest that a member of a single group has reported; 0 for a host
 */
public record StopSurvey(
    String nodeId,
    List<QuorumSummary> groups,
    Map<String, StopIntent> peers,
    Map<String, List<String>> unreachable,
    long commitIndex) {
  private static final long TIMEOUT_MS = 1_500;
  private static final long SILENT_AFTER_MS = 3_000;

  /** A follower is in sync if it lacks at most this many entries, or only the latest second's. */
  private static final long LAG_ENTRIES_MAX = 1_000;

  /**
   * Polls the members of a group.
   *
   * @param previous the survey of a second ago, or null
   */
  static Future<StopSurvey> of(RaftNode node, StopSurvey previous) {
    return node.status()
        .compose(own -> StatusPoll.of(node, own, TIMEOUT_MS))
        .map(seen -> of(seen, previous == null ? Long.MAX_VALUE : previous.commitIndex()));
  }

  private static StopSurvey of(List<Observation> seen, long previousCommitIndex) {
    RaftStatus own = seen.get(0).status();
    Map<String, StopIntent> peers = new HashMap<>();
    Map<String, List<String>> unreachable = new HashMap<>();
    long commitIndex = own.getCommitIndex();
    for (Observation peer : seen.subList(1, seen.size())) {
      if (peer.fresh()) {
        peers.put(
            peer.nodeId(),
            StopIntent.of(peer.status().getAttributes(), peer.status().isStopping()));
        unreachable.put(
            peer.nodeId(),
            peer.status().getContacts().stream()
                .filter(contact -> contact.getTrouble() != null)
                .map(PeerContact::getNodeId)
                .toList());
        commitIndex = Math.max(commitIndex, peer.status().getCommitIndex());
      }
    }
    long inSyncIndex = Math.min(previousCommitIndex, commitIndex - LAG_ENTRIES_MAX);
    QuorumVerdict verdict =
        QuorumVerdict.of(
            own.getNodeId(), seen, SILENT_AFTER_MS, each -> progress(each, inSyncIndex));
    boolean runs = own.getState() == NodeState.RUNNING;
    return new StopSurvey(
        own.getNodeId(),
        runs ? List.of(verdict.summary()) : List.of(),
        peers,
        unreachable,
        commitIndex);
  }

  private static MemberCondition progress(FollowerStatus follower, long inSyncIndex) {
    return follower.getMatchIndex() >= inSyncIndex && follower.getSnapshotIndex() == 0
        ? MemberCondition.UP
        : MemberCondition.CATCHING_UP;
  }

  /** Polls the other hosts, and lists the groups. */
  static Future<StopSurvey> of(RaftHost host) {
    String self = host.nodeId();
    Map<String, StopIntent> peers = new ConcurrentHashMap<>();
    Map<String, List<String>> unreachable = new ConcurrentHashMap<>();
    return host.status()
        .compose(
            own -> {
              List<Future<?>> polls = new ArrayList<>(List.of(Future.succeededFuture()));
              for (NodeInfo node : own.nodes()) {
                if (node.up() && !node.nodeId().equals(self)) {
                  polls.add(
                      host.nodeStatus(node.nodeId())
                          .timeout(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                          .map(
                              status -> {
                                unreachable.put(
                                    node.nodeId(),
                                    status.nodes().stream()
                                        .filter(each -> !each.up())
                                        .map(NodeInfo::nodeId)
                                        .toList());
                                return peers.put(
                                    node.nodeId(),
                                    StopIntent.of(status.attributes(), status.stopping()));
                              }));
                }
              }
              return Future.join(polls).otherwiseEmpty();
            })
        .compose(polled -> GroupOverview.of(host, false))
        .map(
            all ->
                all.cohorts().stream()
                    .map(GroupOverview.Cohort::sample)
                    .filter(group -> isMember(self, group))
                    .map(QuorumSummary::of)
                    .toList())
        .map(groups -> new StopSurvey(self, groups, peers, unreachable, 0));
  }

  private static boolean isMember(String nodeId, GroupInfo group) {
    return group.voters().contains(nodeId) || group.learners().contains(nodeId);
  }
}
