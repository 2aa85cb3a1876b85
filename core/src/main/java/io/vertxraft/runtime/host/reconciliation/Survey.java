package io.vertxraft.runtime.host.reconciliation;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.DrainReport.Kind;
import io.vertxraft.DrainReport.Step;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupState;
import io.vertxraft.impl.host.Placement;
import io.vertxraft.runtime.host.listing.GroupCensus;
import io.vertxraft.runtime.host.listing.ReplicaMirror;
import io.vertxraft.runtime.host.liveness.PeerHost;
import io.vertxraft.runtime.host.registry.Registry;
import io.vertxraft.runtime.host.replica.HostParts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Plans the steps of operations from one census. Each plan counts the steps of the earlier ones.
 */
final class Survey {
  /**
   * The remaining work of an operation.
   *
   * @param homeless the groups for whose replica a decommission has no node
   * @param isDone whether the census proves that nothing is left to do
   */
  record Plan(List<Step> steps, List<String> homeless, boolean isDone) {}

  private final HostParts parts;
  private final Registry registry;
  private final GroupCensus.Result groups;
  private final Map<String, List<Step>> begun;
  private final Capacity capacity;
  private final MovePlan moves;

  /** Takes the steps, by group, that the census may not show yet. */
  Survey(
      HostParts parts,
      Registry registry,
      GroupCensus.Result groups,
      Map<String, List<Step>> begun) {
    this.parts = parts;
    this.registry = registry;
    this.groups = groups;
    this.begun = begun;
    Map<String, ReplicaMirror> nodes = groups.answered();
    Placement placement =
        parts
            .conditions()
            .placement(id -> nodes.containsKey(id) ? nodes.get(id).groupsMax() : null);
    this.capacity = new Capacity(nodes);
    this.moves = new MovePlan(groups.groups(), placement, capacity, begun);
  }

  Capacity capacity() {
    return capacity;
  }

  /** Returns whether a step waits for the heap of its target. */
  boolean lacksHeap(Step step) {
    return step.to() != null && capacity.lacksHeap(step.to(), step.groupId());
  }

  /** Counts a replica that its node's free disk space may not reflect yet. */
  void reserve(Step step) {
    capacity.reserve(step.to(), step.groupId());
  }

  /**
   * Plans the remaining steps of an operation.
   *
   * @param replicas the number of voters that every group should have at least
   */
  Plan plan(Operation operation, int replicas) {
    String nodeId = operation.nodeId;
    List<Step> steps = new ArrayList<>();
    List<String> homeless = List.of();
    if (operation.kind == Kind.DECOMMISSION) {
      steps.addAll(moves.empty(nodeId));
      homeless = steps.stream().filter(step -> step.to() == null).map(Step::groupId).toList();
      steps.addAll(steps.isEmpty() ? leftovers(operation) : List.of());
    } else if (operation.emptiesNode()) {
      steps.addAll(moves.replace(nodeId));
    } else {
      if (registry.leads() && parts.roster().intent().isReconciled()) {
        steps.addAll(
            moves.fill(id -> registry.hasGroup(id) ? Math.max(replicas, registry.wanted(id)) : 0));
      }
      steps.addAll(operation.kind == Kind.REBALANCE ? moves.even() : List.of());
    }
    boolean isDone =
        steps.isEmpty()
            && isConclusive()
            && groups.groups().stream()
                .filter(operation::concerns)
                .noneMatch(
                    group ->
                        group.state() == GroupState.MOVING || begun.containsKey(group.groupId()));
    return new Plan(steps, homeless, isDone);
  }

  /** Counts the membership changes that concern the operations, and that someone else has begun. */
  int adopted(Collection<Operation> operations) {
    return (int)
        groups.groups().stream()
            .filter(
                group -> group.state() == GroupState.MOVING && !begun.containsKey(group.groupId()))
            .filter(group -> operations.stream().anyMatch(each -> each.concerns(group)))
            .count();
  }

  /** Returns the number of voters of each group. */
  Map<String, Integer> voters() {
    Map<String, Integer> voters = new HashMap<>();
    groups
        .groups()
        .forEach(group -> voters.put(group.groupId(), group.quorum().nextVoters().size()));
    return voters;
  }

  /** Returns whether every group that the registry records has a replica that has answered. */
  private boolean showsAllGroups() {
    Set<String> shown =
        groups.groups().stream().map(GroupInfo::groupId).collect(Collectors.toSet());
    return registry.leads()
        && parts.roster().isComplete()
        && shown.containsAll(registry.groupIds());
  }

  /** Returns whether an empty plan means that the work is done, and not that groups were missed. */
  private boolean isConclusive() {
    long now = parts.scheduler().nanoTime();
    for (String id : groups.unreachable()) {
      PeerHost peer = parts.liveness().peer(id);
      // After a start, every peer is down until its first ping.
      boolean isUncertain =
          peer == null
              || peer.isUp()
              || (!peer.wasHeard() && now - peer.since() < 5 * parts.electionTimeoutNanos());
      if (isUncertain) {
        return false;
      }
    }
    // A replica that is starting does not know its members yet.
    return groups.answered().values().stream()
        .flatMap(node -> node.rows().values().stream())
        .noneMatch(
            row -> row.info().state() == GroupState.NO_LEADER && row.info().voters().isEmpty());
  }

  /** Returns what remains to be waited for when no known group has the node as a member. */
  private List<Step> leftovers(Operation operation) {
    String nodeId = operation.nodeId;
    ReplicaMirror source = groups.answered().get(nodeId);
    if (source == null) {
      List<Step> unknown = unopened(nodeId);
      if (showsAllGroups()) {
        return unknown;
      }
      // A group that has a quorum without the node has two more voters, of which one must answer.
      List<String> others = groups.unreachable().stream().filter(id -> !id.equals(nodeId)).toList();
      String problem =
          format("the nodes %s are down and may hold further groups: start them", others);
      if (others.size() >= 2) {
        unknown.add(new Step(Operation.ALL, nodeId, null, problem));
      } else if (!operation.isLost.getAsBoolean()) {
        String onlyCopies =
            format(
                "%s is down, and may hold the only copies of groups: start it, or repeat the decommission to give them up",
                nodeId);
        unknown.add(new Step(Operation.ALL, nodeId, null, onlyCopies));
      }
      return unknown;
    }
    List<Step> steps = new ArrayList<>();
    source
        .rows()
        .forEach(
            (id, row) -> {
              // A replica that does not run and is no member any more never learns of its removal.
              if (!begun.containsKey(id) && (row.runs() || !isHeldElsewhere(id))) {
                String problem =
                    row.runs()
                        ? "the replica has not been deleted yet"
                        : "the replica does not run and no other is reachable: start it";
                steps.add(new Step(id, nodeId, null, problem));
              }
            });
    return steps;
  }

  /** Returns the groups that may list the node, because no replica has read its log. */
  private List<Step> unopened(String nodeId) {
    String problem =
        "no replica runs, so the members are unknown: start one, or destroy the group by force";
    List<Step> steps = new ArrayList<>();
    for (GroupInfo group : groups.groups()) {
      if (group.voters().isEmpty() && !isHeldElsewhere(group.groupId())) {
        steps.add(new Step(group.groupId(), nodeId, null, problem));
      }
    }
    return steps;
  }

  private boolean isHeldElsewhere(String groupId) {
    return groups.answered().values().stream()
        .map(node -> node.rows().get(groupId))
        .anyMatch(row -> row != null && row.runs());
  }
}
