package io.vertxraft.runtime.host.listing;

import io.vertxraft.GroupInfo;
import io.vertxraft.GroupState;
import io.vertxraft.NodeState;
import io.vertxraft.consensus.NodeLiveness;
import io.vertxraft.impl.quorum.MemberCondition;
import io.vertxraft.impl.quorum.QuorumSummary;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.host.model.ReplicaRecord;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.hosting.ReplicaView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What one replica knows of its group, for listings.
 *
 * @param identity the group's identity, or 0 if it is not known
 * @param leads whether the replica is the leader
 * @param isDiverged whether its state differs from that of other members
 * @param bytes see {@link ReplicaView#bytes}
 */
public record ReplicaRow(
    GroupInfo info, long identity, boolean leads, boolean isDiverged, long bytes) {
  private static final int DETAIL_CHARS_MAX = 500;

  /**
   * Describes a local replica without touching it.
   *
   * @param down the nodes that do not answer
   * @param isStopping whether its host has begun to shut down
   */
  static ReplicaRow of(
      Replica replica,
      NodeLiveness nodes,
      String self,
      ReplicaView view,
      Map<String, MemberCondition> down,
      boolean isStopping) {
    List<String> voters = new ArrayList<>();
    List<String> learners = new ArrayList<>();
    // A member counts until its removal is committed.
    for (MembershipEntry entry : List.of(view.configuration(), view.committed())) {
      for (MembershipEntry.Member member : entry.members()) {
        if (!entry.hasLeft(member)
            && !voters.contains(member.id())
            && !learners.contains(member.id())) {
          (member.votes() ? voters : learners).add(member.id());
        }
      }
    }
    boolean isEmpty =
        !view.configuration().isKnown() && replica.record().stage() == ReplicaRecord.Stage.JOINER;
    Map<String, String> conditions = new TreeMap<>();
    for (String id : Stream.concat(voters.stream(), learners.stream()).toList()) {
      conditions.put(id, down.getOrDefault(id, asFollower(id, voters, view)).name());
    }
    conditions.put(self, own(self, view, isEmpty, isStopping).name());
    conditions.values().removeIf(MemberCondition.UNKNOWN.name()::equals);

    Condition condition = condition(self, view, down, isEmpty);
    String detail = condition.detail();
    GroupInfo info =
        new GroupInfo(
            replica.groupId(),
            condition.state(),
            condition.state() == GroupState.NO_LEADER ? null : view.leaderId(),
            view.term(),
            voters,
            learners,
            view.commitIndex(),
            detail != null && detail.length() > DETAIL_CHARS_MAX
                ? detail.substring(0, DETAIL_CHARS_MAX) + "..."
                : detail,
            List.of(),
            quorum(nodes, self, view, conditions));
    return new ReplicaRow(
        GroupJudge.judge(info, Map.of()),
        view.identity(),
        view.leads(),
        view.divergence() != null,
        view.bytes());
  }

  private static boolean isChanging(ReplicaView view) {
    return view.configuration().isChanging() || view.committed().isChanging();
  }

  /** Returns the voters that the group has once the change in progress has ended. */
  static List<String> nextVoters(ReplicaView view) {
    return view.configuration().members().stream()
        .filter(member -> member.wish() == MembershipEntry.Seat.VOTER)
        .map(MembershipEntry.Member::id)
        .toList();
  }

  private static GroupInfo.Quorum quorum(
      NodeLiveness nodes, String self, ReplicaView view, Map<String, String> conditions) {
    List<List<String>> sets =
        Stream.of(view.configuration(), view.committed())
            .filter(MembershipEntry::isKnown)
            .map(MembershipEntry::configuration)
            .flatMap(each -> Stream.of(each.outgoing(), each.voters()))
            .filter(set -> !set.isEmpty())
            .distinct()
            .map(List::copyOf)
            .toList();
    List<String> ineligible =
        view.configuration().members().stream()
            .filter(MembershipEntry.Member::votes)
            .filter(
                member ->
                    nodes.priority(member.id(), member.priority()) == 0
                        || (view.isolated() && member.id().equals(self)))
            .map(MembershipEntry.Member::id)
            .toList();
    return new GroupInfo.Quorum(
        sets,
        nextVoters(view),
        conditions,
        isChanging(view),
        view.ready(),
        view.readOnly(),
        List.of(),
        ineligible);
  }

  /** Only a leader knows whether a member keeps up. */
  private static MemberCondition asFollower(String id, List<String> voters, ReplicaView view) {
    if (!view.leads()) {
      return MemberCondition.UNKNOWN;
    }
    if (!view.lagging().contains(id)) {
      return inSync(id, view);
    }
    boolean isJoining = isChanging(view) && !voters.contains(id);
    return isJoining ? MemberCondition.CATCHING_UP : MemberCondition.BEHIND;
  }

  private static MemberCondition own(
      String self, ReplicaView view, boolean isEmpty, boolean isStopping) {
    MembershipEntry.Member listed = view.configuration().member(self);
    if (view.state() == NodeState.STOPPED) {
      return MemberCondition.DOWN;
    } else if (view.state() == NodeState.FAILED || view.failure() != null) {
      return MemberCondition.FAILED;
    } else if (view.state() == NodeState.STARTING) {
      return MemberCondition.STARTING;
    } else if (view.shortage() != null) {
      return MemberCondition.DISK_FULL;
    } else if (isEmpty) {
      return MemberCondition.CATCHING_UP;
    } else if (listed != null && listed.votes() && !listed.matches(view.incarnation())) {
      return MemberCondition.DATA_LOST;
    }
    return isStopping ? MemberCondition.STOPPING : inSync(self, view);
  }

  /** Returns the condition of a member that keeps up with the log. */
  private static MemberCondition inSync(String id, ReplicaView view) {
    return view.replaying().contains(id) ? MemberCondition.RECOVERING : MemberCondition.UP;
  }

  /** A replica's state, and its reason or null. */
  private record Condition(GroupState state, String detail) {}

  /** Returns what the replica itself does. {@link GroupJudge} adds the state of the others. */
  private static Condition condition(
      String self, ReplicaView view, Map<String, MemberCondition> down, boolean isEmpty) {
    if (view.state() == NodeState.STOPPED) {
      return new Condition(GroupState.STOPPED, "the replica is stopped");
    }
    if (view.state() == NodeState.FAILED || view.failure() != null) {
      return new Condition(GroupState.FAILED, view.failure());
    }
    if (view.state() == NodeState.STARTING) {
      return new Condition(GroupState.NO_LEADER, "the replica is starting");
    }
    if (view.leaderId() == null) {
      return view.configuration().member(self) == null
          ? new Condition(GroupState.MOVING, "the replica is joining or leaving the group")
          : new Condition(GroupState.NO_LEADER, "no leader is elected");
    }
    if (down.containsKey(view.leaderId())) {
      return new Condition(
          GroupState.NO_LEADER, "the last leader, " + view.leaderId() + ", is down");
    }
    if (view.divergence() != null) {
      return new Condition(GroupState.DEGRADED, view.divergence());
    }
    if (isChanging(view)) {
      return new Condition(GroupState.MOVING, "the members are changing");
    }
    if (isEmpty) {
      return new Condition(
          GroupState.DEGRADED, "the replica on " + self + " is empty and will be filled");
    }
    return new Condition(view.quiescent() ? GroupState.QUIESCENT : GroupState.ACTIVE, null);
  }

  /** Returns the condition of the replica itself, from its state if the quorum lacks it. */
  MemberCondition own(String nodeId) {
    MemberCondition reported = QuorumSummary.conditionOf(nodeId, info);
    if (reported != MemberCondition.UNKNOWN) {
      return reported;
    }
    return switch (info.state()) {
      case FAILED -> MemberCondition.FAILED;
      case STOPPED -> MemberCondition.DOWN;
      case DEGRADED -> info.learners().contains(nodeId) ? reported : MemberCondition.BEHIND;
      default -> reported;
    };
  }

  public boolean runs() {
    return info.state() != GroupState.STOPPED && info.state() != GroupState.FAILED;
  }

  public static boolean hasMember(GroupInfo group, String nodeId) {
    return group.voters().contains(nodeId) || group.learners().contains(nodeId);
  }
}
