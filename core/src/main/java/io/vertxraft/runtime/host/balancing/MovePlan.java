package io.vertxraft.runtime.host.balancing;

import io.vertxraft.DrainReport;
import io.vertxraft.DrainReport.Step;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupState;
import io.vertxraft.impl.host.Placement;
import io.vertxraft.impl.host.Placement.Condition;
import io.vertxraft.runtime.host.listing.ReplicaRow;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Plans replica moves to the nodes that a {@link Placement} prefers. */
public final class MovePlan {
  static final String NO_TARGET =
      "every other node is a member already, down, drained, out of disk space or at groupsMax, or would leave only voters of priority 0";

  private static final String NO_ZONE =
      "every node that could take the replica would make the group depend on one zone: add a node in another zone";

  private final Collection<GroupInfo> groups;
  private final Placement placement;
  private final Map<String, List<Step>> begun;

  /**
   * Creates a plan for one use.
   *
   * @param groups all groups, ordered by id
   * @param placement has counted no replicas yet
   * @param begun the moves, by group, that count as made whether or not {@code groups} shows them
   */
  public MovePlan(
      Collection<GroupInfo> groups, Placement placement, Map<String, List<Step>> begun) {
    this.groups = groups;
    this.placement = placement;
    this.begun = begun;

    for (GroupInfo group : groups) {
      Set<String> members = new TreeSet<>(group.voters());
      members.addAll(group.learners());
      for (Step move : begun.getOrDefault(group.groupId(), List.of())) {
        members.remove(move.from());
        members.add(move.to());
      }
      members.forEach(member -> placement.addReplicas(member, 1));
    }
  }

  /** Returns the moves that empty a node; a move has no target if no node can take its replica. */
  List<Step> empty(String nodeId) {
    List<Step> steps = new ArrayList<>();
    for (GroupInfo group : groups) {
      if (ReplicaRow.hasMember(group, nodeId) && !begun.containsKey(group.groupId())) {
        String target = target(group, nodeId);
        if (target != null) {
          placement.addReplicas(target, 1);
        }
        String problem = target == null ? NO_TARGET : obstacle(group);
        steps.add(new Step(group.groupId(), nodeId, target, problem));
      }
    }
    return steps;
  }

  /**
   * Returns the moves that replace a node that is down. None leaves a group more dependent on a
   * zone than it would be after the node's return.
   */
  List<Step> replace(String nodeId) {
    List<Step> steps = new ArrayList<>();
    for (GroupInfo group : groups) {
      if (ReplicaRow.hasMember(group, nodeId) && !begun.containsKey(group.groupId())) {
        String target = target(group, nodeId);
        if (target == null || crowding(group, nodeId, target) > crowding(group, nodeId, nodeId)) {
          steps.add(new Step(group.groupId(), nodeId, null, target == null ? NO_TARGET : NO_ZONE));
        } else {
          placement.addReplicas(target, 1);
          steps.add(new Step(group.groupId(), nodeId, target, obstacleToRepair(group, nodeId)));
        }
      }
    }
    return steps;
  }

  private static String obstacleToRepair(GroupInfo group, String nodeId) {
    // A listing has a condition for a node that has not answered only if the group misses it too.
    boolean isReached =
        nodeId.equals(group.leaderId()) || !group.quorum().conditions().containsKey(nodeId);
    return obstacle(group) == null && isReached
        ? "the group still reaches " + nodeId + ": check the network"
        : obstacle(group);
  }

  /** Returns the best node for a member's replica, or null. */
  private String target(GroupInfo group, String from) {
    List<String> candidates =
        placement.nodes(Condition.READY).stream()
            .filter(
                id -> !ReplicaRow.hasMember(group, id) && keepsLeader(group, from, id, List.of()))
            .toList();
    return placement.choose(candidates, fellowVoters(group, from), group.voters().size());
  }

  /** Returns whether a move leaves a voter that may lead, in any order with the planned ones. */
  private boolean keepsLeader(GroupInfo group, String from, String to, List<Step> planned) {
    return placement.mayLead(to)
        || !placement.mayLead(from)
        || !group.voters().contains(from)
        || fellowVoters(group, from).stream()
            .filter(id -> planned.stream().noneMatch(step -> step.from().equals(id)))
            .anyMatch(placement::mayLead);
  }

  /** Returns the other voters; none for a learner, whose zone does not matter. */
  private static List<String> fellowVoters(GroupInfo group, String member) {
    return group.voters().contains(member)
        ? group.voters().stream().filter(id -> !id.equals(member)).toList()
        : List.of();
  }

  /** Returns how crowded the zone of a member's replica would be on a node. */
  private int crowding(GroupInfo group, String member, String nodeId) {
    return placement.crowding(nodeId, fellowVoters(group, member), group.voters().size());
  }

  private static String obstacle(GroupInfo group) {
    if (group.leaderId() == null) {
      return "the group has no leader: start its other replicas";
    }
    return group.state() == GroupState.MOVING ? "the members are changing" : null;
  }

  /**
   * Returns the moves that spread quorums over the zones and even out the nodes. Healthy groups are
   * preferred.
   */
  public List<Step> even() {
    List<GroupInfo> movable =
        groups.stream()
            .filter(group -> !begun.containsKey(group.groupId()))
            .sorted(Comparator.comparing(group -> !isSteady(group)))
            .toList();
    List<Step> steps = new ArrayList<>();
    Map<String, List<Step>> planned = new TreeMap<>();
    Consumer<Step> add =
        step -> {
          steps.add(step);
          planned.computeIfAbsent(step.groupId(), id -> new ArrayList<>()).add(step);
          placement.addReplicas(step.from(), -1);
          placement.addReplicas(step.to(), 1);
        };
    movable.forEach(group -> spread(group).ifPresent(add));
    // A group that does not suit a pair of nodes never will, so each pair passes over it once.
    Map<String, Iterator<GroupInfo>> unseen = new TreeMap<>();
    BiFunction<String, String, Step> find =
        (from, to) -> {
          Iterator<GroupInfo> rest =
              unseen.computeIfAbsent(from + " " + to, pair -> movable.iterator());
          while (rest.hasNext()) {
            GroupInfo group = rest.next();
            if (suits(group, from, to, planned.getOrDefault(group.groupId(), List.of()))) {
              return step(group, from, to);
            }
          }
          return null;
        };
    for (Step step = widest(find); step != null; step = widest(find)) {
      add.accept(step);
    }
    return steps;
  }

  /** Returns a move out of a zone whose loss would cost the group its quorum. */
  private Optional<Step> spread(GroupInfo group) {
    return group.voters().stream()
        .filter(from -> crowding(group, from, from) > 0)
        .sorted(placement.byLoad().reversed())
        .map(from -> step(group, from, target(group, from)))
        .filter(
            step ->
                step.to() != null
                    && crowding(group, step.from(), step.to())
                        < crowding(group, step.from(), step.from()))
        .findFirst();
  }

  /**
   * The moves of one group can run in any order: they involve distinct nodes, and only the first
   * changes a zone.
   */
  private boolean suits(GroupInfo group, String from, String to, List<Step> planned) {
    return ReplicaRow.hasMember(group, from)
        && !ReplicaRow.hasMember(group, to)
        && planned.stream().noneMatch(step -> step.from().equals(from) || step.to().equals(to))
        && keepsLeader(group, from, to, planned)
        && (placement.haveSameLabel(from, to)
            || (planned.isEmpty() && crowding(group, from, to) <= crowding(group, from, from)));
  }

  private static Step step(GroupInfo group, String from, String to) {
    return new Step(group.groupId(), from, to, isSteady(group) ? null : group.detail());
  }

  private static boolean isSteady(GroupInfo group) {
    return group.state() == GroupState.ACTIVE || group.state() == GroupState.QUIESCENT;
  }

  /** Returns a move from the fullest node to the emptiest for which there is one, or null. */
  private Step widest(BiFunction<String, String, Step> find) {
    List<String> nodes =
        placement.nodes(Condition.AT_LIMIT).stream()
            .sorted(Comparator.comparing(placement::replicas))
            .toList();
    for (String to :
        placement.nodes(Condition.READY).stream().sorted(placement.byLoad()).toList()) {
      for (int i = nodes.size() - 1;
          placement.replicas(nodes.get(i)) - placement.replicas(to) >= 2;
          i--) {
        Step step = find.apply(nodes.get(i), to);
        if (step != null) {
          return step;
        }
      }
    }
    return null;
  }

  /** Returns the steps for a {@link DrainReport}. */
  static List<Step> shown(List<Step> steps) {
    return steps.stream()
        .sorted(Comparator.comparing(step -> step.problem() == null))
        .limit(DrainReport.STEPS_MAX)
        .toList();
  }
}
