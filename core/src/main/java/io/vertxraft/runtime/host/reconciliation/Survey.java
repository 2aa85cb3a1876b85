package io.vertxraft.runtime.host.reconciliation;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.DrainReport.Kind;
import io.vertxraft.DrainReport.Step;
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
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Plans the steps of operations from one census. Each plan counts the steps of the earlier ones.
 */
final class Survey {
  /**
   * The remaining work of an operation.
   *
   * @param refusals the reasons why a decommission could not finish
   * @param isDone whether the census proves that nothing is left to do
   */
  record Plan(List<Step> steps, List<String> refusals, boolean isDone) {}

  /** Bounds the groups that a refusal names; a dry run lists more. */
  private static final int NAMED_MAX = 20;

  private final HostParts parts;
  private final Registry registry;
  private final GroupCensus.Result groups;
  private final Map<String, List<Step>> begun;
  private final Predicate<String> isNew;
  private final Capacity capacity;
  private final MovePlan moves;

  /**
   * Takes what the census may not show yet.
   *
   * @param begun the steps, by group
   * @param isNew whether a group was created after the census had begun
   */
  Survey(
      HostParts parts,
      Registry registry,
      GroupCensus.Result groups,
      Map<String, List<Step>> begun,
      Predicate<String> isNew) {
    this.isNew = isNew;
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
    List<String> refusals = new ArrayList<>();
    if (operation.kind == Kind.DECOMMISSION) {
      steps.addAll(moves.empty(nodeId));
      List<String> homeless =
          steps.stream().filter(step -> step.to() == null).map(Step::groupId).toList();
      ReplicaMirror source = groups.answered().get(nodeId);
      if (source == null) {
        awaitOtherCopies(nodeId, steps, refusals);
      } else if (steps.isEmpty()) {
        steps.addAll(leftovers(nodeId, source));
      }
      if (!homeless.isEmpty()) {
        refusals.add(
            format(
                "no node can take %d of its replicas, such as that of '%s': %s. Add a node first",
                homeless.size(), homeless.get(0), MovePlan.NO_TARGET));
      }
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
    return new Plan(steps, refusals, isDone);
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

  /** Adds the groups that may need a node that does not answer; see {@link OtherCopies}. */
  private void awaitOtherCopies(String nodeId, List<Step> steps, List<String> refusals) {
    if (!registry.leads()) {
      refusals.add("the registry's leader has changed: retry");
      steps.add(new Step(Operation.ALL, nodeId, null, "the registry's leader has changed"));
      return;
    }
    if (parts.roster().awaited().contains(nodeId)) {
      String problem =
          format(
              "it does not answer, and the registry does not know its groups yet: start it, or give them up with `raftctl nodes rebuild-registry --lost %s`",
              nodeId);
      refusals.add(problem);
      steps.add(new Step(Operation.ALL, nodeId, null, problem));
    }
    List<String> groupIds = registry.groupIds().stream().filter(isNew.negate()).toList();
    OtherCopies copies = OtherCopies.of(nodeId, groupIds, registry, groups.answered());
    Set<String> planned = steps.stream().map(Step::groupId).collect(Collectors.toSet());
    copies.steps().stream()
        .filter(step -> !planned.contains(step.groupId()) && !begun.containsKey(step.groupId()))
        .forEach(steps::add);
    List<String> unheld = copies.unheld();
    if (!unheld.isEmpty()) {
      refusals.add(
          format(
              "it does not answer, and no other node reports a replica of the groups %s%s: start %s, or give up each group with `raftctl groups destroy ID --confirm ID --force` (forceDestroyGroup)",
              unheld.stream().limit(NAMED_MAX).toList(),
              unheld.size() > NAMED_MAX ? format(" and %d more", unheld.size() - NAMED_MAX) : "",
              String.join(", ", groups.unreachable())));
    }
  }

  /** Returns what remains to be waited for when no known group has the node as a member. */
  private List<Step> leftovers(String nodeId, ReplicaMirror source) {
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

  private boolean isHeldElsewhere(String groupId) {
    return groups.answered().values().stream()
        .map(node -> node.rows().get(groupId))
        .anyMatch(row -> row != null && row.runs());
  }
}
