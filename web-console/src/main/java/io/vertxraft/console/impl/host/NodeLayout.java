package io.vertxraft.console.impl.host;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.vertxraft.GroupInfo;
import io.vertxraft.HostStatus;
import io.vertxraft.NodeInfo;
import io.vertxraft.impl.host.Fragility;
import io.vertxraft.impl.host.Placement;
import io.vertxraft.impl.host.Placement.Condition;
import io.vertxraft.impl.quorum.GroupOverview.Cohort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Judges how nodes and replicas are spread over the zones, by the rules of {@link Placement}. */
public final class NodeLayout {
  private final List<NodeInfo> nodes;
  private final List<Cohort> cohorts;
  private final Placement placement;

  /**
   * Counts the replicas of each node.
   *
   * @param statuses the local host's status, then those of any peers
   * @param cohorts the groups; none if only {@link #fragility} is needed
   */
  NodeLayout(List<HostStatus> statuses, List<Cohort> cohorts) {
    this.nodes = statuses.get(0).nodes();
    this.cohorts = cohorts;
    Map<String, Integer> limits = new TreeMap<>();
    statuses.forEach(status -> limits.put(status.nodeId(), status.budget().groupsMax()));
    Map<String, Placement.Node> known = new TreeMap<>();
    for (NodeInfo node : nodes) {
      boolean isReady = node.up() && !node.draining() && !node.decommissioning();
      Condition condition = isReady ? Condition.READY : Condition.DOWN;
      int limit = limits.getOrDefault(node.nodeId(), 0);
      known.put(node.nodeId(), new Placement.Node(condition, node.zone(), limit, 0, true));
    }
    this.placement = new Placement(known);
    for (Cohort cohort : cohorts) {
      cohort.sample().voters().forEach(id -> placement.addReplicas(id, cohort.size()));
      cohort.sample().learners().forEach(id -> placement.addReplicas(id, cohort.size()));
    }
  }

  List<Cohort> cohorts() {
    return cohorts;
  }

  /** Returns the number of listed groups that have a node as a member. */
  int replicas(String nodeId) {
    return placement.replicas(nodeId);
  }

  /** Returns the weak point of a group, or null. */
  String fragility(GroupInfo group) {
    return Fragility.of(group, placement);
  }

  int fragileGroups() {
    return cohorts.stream()
        .filter(one -> fragility(one.sample()) != null)
        .mapToInt(Cohort::size)
        .sum();
  }

  /** Returns the zones that have several nodes, all of them down, with the ids of these. */
  Map<String, List<String>> lostZones() {
    Map<String, List<String>> lost = new TreeMap<>();
    nodes.stream()
        .filter(node -> node.zone() != null)
        .collect(groupingBy(NodeInfo::zone, toList()))
        .forEach(
            (zone, ofZone) -> {
              if (ofZone.size() > 1 && ofZone.stream().noneMatch(NodeInfo::up)) {
                lost.put(zone, ofZone.stream().map(NodeInfo::nodeId).toList());
              }
            });
    return lost;
  }

  /** Returns the nodes with less than half the replicas of a node that a rebalance can relieve. */
  List<String> underused() {
    return placement.nodes(Condition.READY).stream()
        .filter(id -> cohorts.stream().anyMatch(cohort -> couldTake(id, cohort.sample())))
        .toList();
  }

  private boolean couldTake(String to, GroupInfo group) {
    if (group.voters().contains(to) || group.learners().contains(to)) {
      return false;
    }
    int size = group.voters().size();
    for (String from : group.voters()) {
      if (replicas(from) >= 2 * (replicas(to) + 1)) {
        List<String> others = new ArrayList<>(group.voters());
        others.remove(from);
        if (placement.crowding(to, others, size) <= placement.crowding(from, others, size)) {
          return true;
        }
      }
    }
    return false;
  }
}
