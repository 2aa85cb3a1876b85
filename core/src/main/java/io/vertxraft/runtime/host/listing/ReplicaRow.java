package io.vertxraft.runtime.host.listing;

import io.vertx.core.json.JsonArray;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupState;
import io.vertxraft.NodeState;
import io.vertxraft.consensus.NodeLiveness;
import io.vertxraft.consensus.Quorum;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.runtime.context.ReplicaView;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.runtime.host.replica.Replica;
import io.vertxraft.runtime.host.replica.ReplicaRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * What one replica knows of its group, for listings.
 *
 * @param identity the group's identity, or 0 if it is not known
 * @param leads whether the replica is the leader
 */
public record ReplicaRow(GroupInfo info, long identity, boolean leads) {
  private static final int DETAIL_CHARS_MAX = 500;

  /** Describes a local replica without touching it. */
  static ReplicaRow of(String groupId, ReplicaView view, HostParts parts, boolean isStopping) {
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
    Condition condition = condition(groupId, view, parts);
    String leader = condition.state() == GroupState.NO_LEADER ? null : view.leaderId();
    String detail = condition.detail();
    if (detail != null && detail.length() > DETAIL_CHARS_MAX) {
      detail = detail.substring(0, DETAIL_CHARS_MAX) + "...";
    }
    GroupInfo info =
        new GroupInfo(
            groupId,
            condition.state(),
            leader,
            view.term(),
            voters,
            learners,
            view.commitIndex(),
            detail,
            leader == null ? List.of() : inSync(view, voters, parts, isStopping));
    return new ReplicaRow(info, view.identity(), view.leads());
  }

  /**
   * A leader judges all voters, unless they are changing. A follower vouches only for its own
   * directory. A host that is shutting down omits itself.
   */
  private static List<String> inSync(
      ReplicaView view, List<String> voters, HostParts parts, boolean isStopping) {
    if (view.failure() != null
        || view.shortage() != null
        || (view.leads() && (view.configuration().isChanging() || view.committed().isChanging()))
        || !view.configuration().counts(parts.nodeId(), view.incarnation())) {
      return List.of();
    }
    return voters.stream()
        .filter(id -> view.leads() ? !view.lagging().contains(id) : id.equals(parts.nodeId()))
        .filter(id -> !(isStopping && id.equals(parts.nodeId())))
        .toList();
  }

  /** A replica's state, and its reason or null. */
  private record Condition(GroupState state, String detail) {}

  private static Condition condition(String groupId, ReplicaView view, HostParts parts) {
    if (view.state() == NodeState.FAILED
        || (view.failure() != null && view.state() != NodeState.STOPPED)) {
      return new Condition(GroupState.FAILED, view.failure());
    }
    if (view.state() == NodeState.STOPPED) {
      return new Condition(GroupState.STOPPED, "the replica is stopped");
    }
    if (view.state() == NodeState.STARTING) {
      return new Condition(GroupState.NO_LEADER, "the replica is starting");
    }
    MembershipEntry members = view.configuration();
    if (view.leaderId() == null) {
      return members.member(parts.nodeId()) == null
          ? new Condition(GroupState.MOVING, "the replica is joining or leaving the group")
          : new Condition(GroupState.NO_LEADER, "no leader is elected");
    }
    if (isDown(view.leaderId(), parts)) {
      return new Condition(
          GroupState.NO_LEADER, "the last leader, " + view.leaderId() + ", is down");
    }
    if (view.leads()
        && view.quiescent()
        && !Quorum.reached(members.configuration(), id -> !isDown(id, parts))) {
      // The leader steps down only when its turn to wake comes.
      return new Condition(GroupState.NO_LEADER, "the nodes of a quorum are down");
    }
    if (members.isChanging() || view.committed().isChanging()) {
      return new Condition(GroupState.MOVING, "the members are changing");
    }
    if (view.shortage() != null) {
      return new Condition(GroupState.DEGRADED, "the disk of " + parts.nodeId() + " is full");
    }
    if (!members.isKnown() && isJoiner(parts.replicas().get(groupId))) {
      return new Condition(
          GroupState.DEGRADED, "the replica on " + parts.nodeId() + " is empty and will be filled");
    }
    for (MembershipEntry.Member member : members.members()) {
      if (!members.hasLeft(member) && isDown(member.id(), parts)) {
        return new Condition(GroupState.DEGRADED, member.id() + " is down");
      }
    }
    if (!view.lagging().isEmpty()) {
      return new Condition(GroupState.DEGRADED, view.lagging().get(0) + " is not keeping up");
    }
    return new Condition(view.quiescent() ? GroupState.QUIESCENT : GroupState.ACTIVE, null);
  }

  private static boolean isJoiner(Replica replica) {
    return replica != null && replica.record().stage() == ReplicaRecord.Stage.JOINER;
  }

  /** A node that runs no host sends no pings, so only its groups can tell whether it works. */
  static boolean isDown(String nodeId, HostParts parts) {
    PeerHost peer = parts.liveness().peer(nodeId);
    return peer != null && peer.state() == NodeLiveness.State.DOWN;
  }

  public boolean runs() {
    return info.state() != GroupState.STOPPED && info.state() != GroupState.FAILED;
  }

  public static boolean hasMember(GroupInfo group, String nodeId) {
    return group.voters().contains(nodeId) || group.learners().contains(nodeId);
  }

  /** Returns the compact form for {@link ReplicaFeed}. Later versions may only append fields. */
  JsonArray toJson() {
    return new JsonArray()
        .add(info.groupId())
        .add(info.state().name())
        .add(info.leaderId())
        .add(info.term())
        .add(String.join(",", info.voters()))
        .add(String.join(",", info.learners()))
        .add(info.commitIndex())
        .add(info.detail())
        .add(identity)
        .add(leads)
        .add(String.join(",", info.inSync()));
  }

  /** Reads the compact form; {@code lists} shares the member lists, of which there are few. */
  static ReplicaRow fromJson(JsonArray json, Map<String, List<String>> lists) {
    Function<String, List<String>> split =
        ids -> ids.isEmpty() ? List.of() : List.of(ids.split(","));
    GroupInfo info =
        new GroupInfo(
            json.getString(0),
            state(json.getString(1)),
            json.getString(2),
            json.getLong(3),
            lists.computeIfAbsent(json.getString(4), split),
            lists.computeIfAbsent(json.getString(5), split),
            json.getLong(6),
            json.getString(7),
            json.size() > 10 ? lists.computeIfAbsent(json.getString(10), split) : List.of());
    return new ReplicaRow(info, json.getLong(8), json.getBoolean(9));
  }

  /** A state that a later release has added must not fail the whole listing. */
  private static GroupState state(String name) {
    return Arrays.stream(GroupState.values())
        .filter(state -> state.name().equals(name))
        .findFirst()
        .orElse(GroupState.DEGRADED);
  }
}
