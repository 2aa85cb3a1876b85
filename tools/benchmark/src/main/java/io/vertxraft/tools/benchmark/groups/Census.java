package io.vertxraft.tools.benchmark.groups;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The leader and term of every group at one moment, combined from the reports of the nodes. */
final class Census {
  private final int nodes;
  private final Map<Integer, Long> elections = new TreeMap<>();
  private final Map<Integer, Integer> leaders = new TreeMap<>();

  /** Combines one report per node. A leader of an earlier term than the latest does not count. */
  Census(List<List<ReplicaState>> reports) {
    nodes = reports.size();
    reports.forEach(all -> all.forEach(r -> elections.merge(r.group(), r.elections(), Math::max)));
    for (int node = 0; node < nodes; node++) {
      for (ReplicaState replica : reports.get(node)) {
        if (replica.leads() && replica.elections() == elections.get(replica.group())) {
          leaders.put(replica.group(), node);
        }
      }
    }
  }

  /** Returns the groups that have a leader. */
  Set<Integer> led() {
    return leaders.keySet();
  }

  /** Returns the groups that a node leads. */
  Set<Integer> ledBy(int node) {
    return leaders.keySet().stream()
        .filter(group -> leaders.get(group) == node)
        .collect(Collectors.toSet());
  }

  List<Integer> leadersPerNode() {
    return IntStream.range(0, nodes).mapToObj(node -> ledBy(node).size()).toList();
  }

  /** Returns the number of elections so far in the chosen groups. */
  long elections(IntPredicate groups) {
    return elections.entrySet().stream()
        .filter(group -> groups.test(group.getKey()))
        .mapToLong(Map.Entry::getValue)
        .sum();
  }
}
