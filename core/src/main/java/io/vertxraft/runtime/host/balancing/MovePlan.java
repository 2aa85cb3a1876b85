package io.vertxraft.runtime.host.balancing;

import io.vertxraft.DrainReport;
import io.vertxraft.DrainReport.Step;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupState;
import io.vertxraft.runtime.host.listing.ReplicaRow;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;

/** Plans replica moves to the nodes with the fewest replicas. */
public final class MovePlan {
  static final String NO_TARGET =
      "every other node is a member already, down, drained or at groupsMax";

  private final Collection<GroupInfo> groups;
  private final Map<String, Integer> capacities;
  private final Map<String, List<Step>> begun;
  private final Map<String, Integer> counts = new TreeMap<>();

  /**
   * Creates a plan for one use.
   *
   * @param groups all groups, ordered by id
   * @param capacities the {@code groupsMax} of each node that is up and not drained
   * @param begun the moves, by group, that count as made whether or not {@code groups} shows them
   */
  public MovePlan(
      Collection<GroupInfo> groups,
      Map<String, Integer> capacities,
      Map<String, List<Step>> begun) {
    this.groups = groups;
    this.capacities = capacities;
    this.begun = begun;
    capacities.keySet().forEach(id -> counts.put(id, 0));
    for (GroupInfo group : groups) {
      Set<String> members = new TreeSet<>(group.voters());
      members.addAll(group.learners());
      for (Step move : begun.getOrDefault(group.groupId(), List.of())) {
        members.remove(move.from());
        members.add(move.to());
      }
      members.forEach(member -> counts.computeIfPresent(member, (id, count) -> count + 1));
    }
  }

  /** Returns the moves that empty a node; a move has no target if no node can take its replica. */
  List<Step> empty(String nodeId) {
    List<Step> steps = new ArrayList<>();
    for (GroupInfo group : groups) {
      if (ReplicaRow.hasMember(group, nodeId) && !begun.containsKey(group.groupId())) {
        String target =
            counts.keySet().stream()
                .filter(
                    id -> !id.equals(nodeId) && hasCapacity(id) && !ReplicaRow.hasMember(group, id))
                .min(Comparator.comparing(counts::get))
                .orElse(null);
        if (target != null) {
          counts.merge(target, 1, Integer::sum);
        }
        String problem = target == null ? NO_TARGET : obstacle(group);
        steps.add(new Step(group.groupId(), nodeId, target, problem));
      }
    }
    return steps;
  }

  private static String obstacle(GroupInfo group) {
    if (group.leaderId() == null) {
      return "the group has no leader: start its other replicas";
    }
    return group.state() == GroupState.MOVING ? "the members are changing" : null;
  }

  /** Returns the moves that even out the nodes. Healthy groups are preferred. */
  public List<Step> even() {
    List<GroupInfo> movable =
        groups.stream()
            .filter(group -> !begun.containsKey(group.groupId()))
            .sorted(Comparator.comparing(group -> !isSteady(group)))
            .toList();
    List<Step> steps = new ArrayList<>();
    // The moves of one group involve distinct nodes, so that they can run in any order.
    Set<List<String>> involved = new LinkedHashSet<>();
    // A group that does not suit a pair of nodes never will, so each pair passes over it once.
    Map<String, Iterator<GroupInfo>> unseen = new TreeMap<>();
    BiFunction<String, String, Step> find =
        (from, to) -> {
          Iterator<GroupInfo> rest =
              unseen.computeIfAbsent(from + " " + to, pair -> movable.iterator());
          while (rest.hasNext()) {
            GroupInfo group = rest.next();
            if (ReplicaRow.hasMember(group, from)
                && !ReplicaRow.hasMember(group, to)
                && !involved.contains(List.of(group.groupId(), from))
                && !involved.contains(List.of(group.groupId(), to))) {
              return new Step(group.groupId(), from, to, isSteady(group) ? null : group.detail());
            }
          }
          return null;
        };
    for (Step step = widest(find); step != null; step = widest(find)) {
      steps.add(step);
      involved.add(List.of(step.groupId(), step.from()));
      involved.add(List.of(step.groupId(), step.to()));
      counts.merge(step.from(), -1, Integer::sum);
      counts.merge(step.to(), 1, Integer::sum);
    }
    return steps;
  }

  private static boolean isSteady(GroupInfo group) {
    return group.state() == GroupState.ACTIVE || group.state() == GroupState.QUIESCENT;
  }

  /** Returns a move from the fullest node to the emptiest for which there is one, or null. */
  private Step widest(BiFunction<String, String, Step> find) {
    List<String> nodes = new ArrayList<>(counts.keySet());
    nodes.sort(Comparator.comparing(counts::get));
    for (String to : nodes) {
      for (int i = nodes.size() - 1;
          hasCapacity(to) && counts.get(nodes.get(i)) - counts.get(to) >= 2;
          i--) {
        Step step = find.apply(nodes.get(i), to);
        if (step != null) {
          return step;
        }
      }
    }
    return null;
  }

  private boolean hasCapacity(String nodeId) {
    return counts.get(nodeId) < capacities.get(nodeId);
  }

  /** Returns the steps for a {@link DrainReport}. */
  static List<Step> shown(List<Step> steps) {
    return steps.stream()
        .sorted(Comparator.comparing(step -> step.problem() == null))
        .limit(DrainReport.STEPS_MAX)
        .toList();
  }
}
