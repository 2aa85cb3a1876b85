package io.vertxraft.runtime.host.reconciliation;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.DrainReport.Step;
import io.vertxraft.runtime.host.listing.ReplicaMirror;
import io.vertxraft.runtime.host.listing.ReplicaRow;
import io.vertxraft.runtime.host.registry.Registry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the registered groups that may need a node that does not answer.
 *
 * <p>Invariant: such a node leaves the cluster only after a quorum of every registered group has
 * reported its replicas from other nodes. A single replica proves too little: it may be empty, or
 * may have missed the change that made the node a member.
 *
 * @param unheld the groups of which no other node reports a replica
 * @param withoutQuorum the groups of which other nodes report replicas, but no quorum
 */
record OtherCopies(String nodeId, List<String> unheld, List<String> withoutQuorum) {
  /** Compares groups of a registry that this host leads with the nodes that have answered. */
  static OtherCopies of(
      String nodeId,
      List<String> groupIds,
      Registry registry,
      Map<String, ReplicaMirror> answered) {
    List<String> unheld = new ArrayList<>();
    List<String> withoutQuorum = new ArrayList<>();
    for (String groupId : groupIds) {
      List<Map<String, ReplicaRow>> groups =
          registry.liveIdentities(groupId).stream()
              .map(identity -> replicas(groupId, identity, answered))
              .toList();
      if (groups.stream().anyMatch(Map::isEmpty)) {
        unheld.add(groupId);
      } else if (!groups.stream().allMatch(OtherCopies::hasQuorum)) {
        withoutQuorum.add(groupId);
      }
    }
    return new OtherCopies(nodeId, unheld, withoutQuorum);
  }

  /** Returns a group's replicas by node. An identity of 0 is not known yet, and matches any. */
  private static Map<String, ReplicaRow> replicas(
      String groupId, long identity, Map<String, ReplicaMirror> answered) {
    Map<String, ReplicaRow> rows = new TreeMap<>();
    answered.forEach(
        (node, mirror) -> {
          ReplicaRow row = mirror.rows().get(groupId);
          if (row != null && (identity == 0 || row.identity() == 0 || row.identity() == identity)) {
            rows.put(node, row);
          }
        });
    return rows;
  }

  private static boolean hasQuorum(Map<String, ReplicaRow> rows) {
    List<String> informed =
        rows.keySet().stream().filter(node -> !voterSets(rows.get(node)).isEmpty()).toList();
    return informed.stream()
        .map(node -> voterSets(rows.get(node)))
        .anyMatch(sets -> sets.stream().allMatch(voters -> isMajority(informed, voters)));
  }

  private static List<List<String>> voterSets(ReplicaRow row) {
    return row.info().quorum().voterSets();
  }

  private static boolean isMajority(List<String> nodes, List<String> voters) {
    return 2 * voters.stream().filter(nodes::contains).count() > voters.size();
  }

  /** Returns a waiting step for each of these groups. */
  List<Step> steps() {
    String noReplica =
        format(
            "no other node reports a replica, so %s may hold the only copy: start the group's nodes, or destroy it by force",
            nodeId);
    String noQuorum =
        format(
            "the other nodes report no quorum, so %s may hold the only current copy: start the group's replicas, recover it, or destroy it by force",
            nodeId);
    List<Step> steps = new ArrayList<>();
    unheld.forEach(id -> steps.add(new Step(id, nodeId, null, noReplica)));
    withoutQuorum.forEach(id -> steps.add(new Step(id, nodeId, null, noQuorum)));
    return steps;
  }
}
