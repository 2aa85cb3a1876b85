package io.vertxraft.runtime.host.listing;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.GroupInfo;
import io.vertxraft.GroupState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Combines what the replicas of one group know. */
final class GroupMerge {
  /** The best informed replica is the greatest. */
  private static final Comparator<ReplicaRow> INFORMED =
      Comparator.<ReplicaRow, Boolean>comparing(ReplicaRow::runs)
          .thenComparingLong(row -> row.info().term())
          .thenComparing(ReplicaRow::leads)
          .thenComparing(row -> !row.info().voters().isEmpty())
          .thenComparingLong(row -> row.info().commitIndex())
          .thenComparing(row -> row.info().leaderId() != null);

  private GroupMerge() {}

  /**
   * Returns the group as a whole.
   *
   * @param rows at least one row, by node
   * @param answered the nodes that were heard; those without a row have no replica
   * @param isDuplicate whether several groups have this id
   */
  static GroupInfo of(Map<String, ReplicaRow> rows, Set<String> answered, boolean isDuplicate) {
    // An id can be reused while a replica of its former group is still stopped.
    long led =
        rows.values().stream()
            .filter(ReplicaRow::leads)
            .max(INFORMED)
            .map(ReplicaRow::identity)
            .orElse(0L);
    GroupInfo best =
        rows.values().stream()
            .filter(row -> led == 0 || row.identity() == led)
            .max(INFORMED)
            .orElseThrow()
            .info();
    String leaderId = best.leaderId();
    if (isDuplicate) {
      return with(best, GroupState.FAILED, leaderId, duplicates(rows));
    }
    if (leaderId != null
        && answered.contains(leaderId)
        && !(rows.containsKey(leaderId) && rows.get(leaderId).leads())) {
      best = with(best, GroupState.NO_LEADER, null, leaderId + " no longer leads");
    } else if (leaderId == null && best.state() == GroupState.MOVING) {
      best = with(best, GroupState.NO_LEADER, null, "no member has answered");
    }
    best = withInSync(best, inSync(best, rows));
    for (Map.Entry<String, ReplicaRow> each : rows.entrySet()) {
      GroupInfo own = each.getValue().info();
      if (own.state() == GroupState.FAILED
          && (best.voters().isEmpty() || ReplicaRow.hasMember(best, each.getKey()))) {
        return with(best, GroupState.FAILED, best.leaderId(), each.getKey() + ": " + own.detail());
      }
    }
    if (best.leaderId() == null || best.state() == GroupState.MOVING) {
      return best;
    }
    for (String node : answered) {
      ReplicaRow row = rows.get(node);
      if ((row == null || !row.runs()) && ReplicaRow.hasMember(best, node)) {
        String detail =
            format("the replica on %s is %s", node, row == null ? "missing" : "stopped");
        return with(best, GroupState.DEGRADED, best.leaderId(), detail);
      }
      // A member knows why it is out of sync, which its leader sees late or not at all.
      if (row != null
          && row.info().state() == GroupState.DEGRADED
          && row.info().inSync().isEmpty()
          && best.voters().contains(node)) {
        return with(best, GroupState.DEGRADED, best.leaderId(), row.info().detail());
      }
    }
    return best;
  }

  /**
   * Returns whether groups of different identities have leaders, which shows a duplicate without
   * the registry.
   */
  static boolean hasRivals(Map<String, ReplicaRow> rows) {
    return rows.values().stream()
            .filter(row -> row.leads() && row.identity() != 0)
            .map(ReplicaRow::identity)
            .distinct()
            .count()
        > 1;
  }

  private static String duplicates(Map<String, ReplicaRow> rows) {
    Map<Long, List<String>> nodes = new LinkedHashMap<>();
    rows.forEach(
        (node, row) -> nodes.computeIfAbsent(row.identity(), none -> new ArrayList<>()).add(node));
    return nodes.values().stream()
        .map(
            ids ->
                format(
                    "one on %s with commit index %d",
                    ids,
                    ids.stream()
                        .mapToLong(id -> rows.get(id).info().commitIndex())
                        .max()
                        .orElse(0)))
        .collect(Collectors.joining(", ", "several groups have this id: ", ""));
  }

  private static GroupInfo with(GroupInfo group, GroupState state, String leaderId, String detail) {
    return new GroupInfo(
        group.groupId(),
        state,
        leaderId,
        group.term(),
        group.voters(),
        group.learners(),
        group.commitIndex(),
        detail,
        group.inSync());
  }

  /**
   * Returns the voters that both the leader and they themselves consider in sync. The leader alone
   * notices a stopped or emptied member only after an election timeout.
   */
  private static List<String> inSync(GroupInfo group, Map<String, ReplicaRow> rows) {
    ReplicaRow leader = group.leaderId() == null ? null : rows.get(group.leaderId());
    if (leader == null) {
      return List.of();
    }
    return leader.info().inSync().stream()
        .filter(
            id -> {
              ReplicaRow own = rows.get(id);
              return own != null
                  && own.identity() == leader.identity()
                  && own.info().term() == leader.info().term()
                  && own.info().inSync().contains(id);
            })
        .toList();
  }

  private static GroupInfo withInSync(GroupInfo group, List<String> inSync) {
    return new GroupInfo(
        group.groupId(),
        group.state(),
        group.leaderId(),
        group.term(),
        group.voters(),
        group.learners(),
        group.commitIndex(),
        group.detail(),
        inSync);
  }
}
