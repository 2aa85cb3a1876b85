package io.vertxraft.runtime.host.listing;

import io.vertxraft.GroupInfo;
import io.vertxraft.GroupState;
import io.vertxraft.impl.quorum.MemberCondition;
import io.vertxraft.impl.quorum.MemberVerdict;
import io.vertxraft.impl.quorum.QuorumSummary;
import java.util.List;
import java.util.Map;

/** Derives a listed group's state, and its voters in sync, from the verdict on its members. */
final class GroupJudge {
  private GroupJudge() {}

  /**
   * Returns the group with a state that is no better than its members' conditions allow.
   *
   * @param details the reasons that members have given for their conditions
   */
  static GroupInfo judge(GroupInfo group, Map<String, String> details) {
    if (group.leaderId() == null) {
      return with(group, group.state(), null, group.detail(), List.of());
    }
    QuorumSummary summary = QuorumSummary.of(group);
    if (summary.leader() == null && !summary.hasUnseenLeader()) {
      // A quiescent leader steps down only when its turn to wake comes.
      GroupState state = group.state() == GroupState.FAILED ? group.state() : GroupState.NO_LEADER;
      String detail = state == group.state() ? group.detail() : "a quorum of its replicas is down";
      return with(group, state, null, detail, List.of());
    }
    List<String> counted = summary.isChanging() ? List.of() : summary.counted();
    List<String> inSync = group.voters().stream().filter(counted::contains).toList();
    boolean isSettled = group.state() == GroupState.MOVING || group.state() == GroupState.FAILED;
    for (MemberVerdict member : isSettled ? List.<MemberVerdict>of() : summary.members()) {
      // A follower, and a node that runs no host, report nothing about other members.
      if (member.condition() != MemberCondition.UNKNOWN && !summary.isInOrder(member)) {
        String detail = details.getOrDefault(member.nodeId(), describe(member));
        return with(group, GroupState.DEGRADED, group.leaderId(), detail, inSync);
      }
    }
    return with(group, group.state(), group.leaderId(), group.detail(), inSync);
  }

  /**
   * Returns the group for a listing of the cluster, where a voter that is down outweighs a
   * membership change. The plans of moves need the state {@code MOVING} instead.
   */
  static GroupInfo listed(GroupInfo group) {
    if (group.state() == GroupState.MOVING) {
      for (MemberVerdict member : QuorumSummary.of(group).members()) {
        if (member.voter() && member.condition().isAbsent()) {
          String detail = member.nodeId() + " is down, and the members are changing";
          return with(group, GroupState.DEGRADED, group.leaderId(), detail, group.inSync());
        }
      }
    }
    return group;
  }

  private static String describe(MemberVerdict member) {
    String id = member.nodeId();
    return switch (member.condition()) {
      case DOWN, UNREACHABLE, NEVER_CONNECTED -> id + " is down";
      case DISK_FULL -> "the disk of " + id + " is full";
      case RECOVERING -> "the replica on " + id + " is replaying its log";
      case STOPPING -> id + " is shutting down";
      case UP, DATA_LOST -> "the replica on " + id + " is being filled again";
      default -> id + " is not keeping up";
    };
  }

  static GroupInfo with(
      GroupInfo group, GroupState state, String leaderId, String detail, List<String> inSync) {
    return new GroupInfo(
        group.groupId(),
        state,
        leaderId,
        group.term(),
        group.voters(),
        group.learners(),
        group.commitIndex(),
        detail,
        inSync,
        group.quorum());
  }
}
