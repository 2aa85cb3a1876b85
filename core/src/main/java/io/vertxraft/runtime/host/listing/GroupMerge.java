package io.vertxraft.runtime.host.listing;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.GroupInfo;
import io.vertxraft.GroupState;
import io.vertxraft.impl.quorum.MemberCondition;
import io.vertxraft.impl.quorum.QuorumSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
    ReplicaRow best =
        rows.values().stream()
            .filter(row -> led == 0 || row.identity() == led)
            .max(INFORMED)
            .orElseThrow();
    Map<String, String> details = new HashMap<>();
    return GroupJudge.judge(
        stated(withOwnReports(best, rows, answered, details), rows, answered, isDuplicate),
        details);
  }

  /**
   * Takes the holders of a group for its voters if none of them runs or has read its log, so that
   * its quorum counts as lost and not as unknown.
   *
   * @param rows the group's rows, after all nodes have answered
   */
  static GroupInfo withAllHolders(GroupInfo group, Map<String, ReplicaRow> rows) {
    if (!group.voters().isEmpty() || rows.values().stream().anyMatch(ReplicaRow::runs)) {
      return group;
    }
    Map<String, String> conditions = new TreeMap<>();
    rows.forEach((node, row) -> conditions.put(node, row.own(node).name()));
    List<String> holders = List.copyOf(conditions.keySet());
    return withQuorum(
        group,
        new GroupInfo.Quorum(
            List.of(holders), holders, conditions, false, false, false, List.of(), List.of()));
  }

  /** Applies what the best informed replica cannot know about the group as a whole. */
  private static GroupInfo stated(
      GroupInfo best, Map<String, ReplicaRow> rows, Set<String> answered, boolean isDuplicate) {
    String leaderId = best.leaderId();
    if (isDuplicate) {
      return with(best, GroupState.FAILED, leaderId, duplicates(rows));
    }
    GroupInfo group = best;
    if (leaderId != null
        && answered.contains(leaderId)
        && !(rows.containsKey(leaderId) && rows.get(leaderId).leads())) {
      group = with(best, GroupState.NO_LEADER, null, leaderId + " no longer leads");
    } else if (leaderId == null && best.state() == GroupState.MOVING) {
      group = with(best, GroupState.NO_LEADER, null, "no member has answered");
    }
    for (Map.Entry<String, ReplicaRow> each : rows.entrySet()) {
      GroupInfo own = each.getValue().info();
      if (own.state() == GroupState.FAILED
          && (best.voters().isEmpty() || ReplicaRow.hasMember(best, each.getKey()))) {
        String detail = each.getKey() + ": " + own.detail();
        return with(group, GroupState.FAILED, group.leaderId(), detail);
      }
      if (each.getValue().isDiverged()
          && group.state().isHealthy()
          && ReplicaRow.hasMember(best, each.getKey())) {
        group = with(group, GroupState.DEGRADED, group.leaderId(), own.detail());
      }
    }
    return group;
  }

  /**
   * Corrects the conditions by the members' own reports. A member is up only if both it and the
   * leader say so, because the leader notices a stopped or emptied one late or not at all.
   *
   * @param details receives the reasons that the members give
   */
  private static GroupInfo withOwnReports(
      ReplicaRow best,
      Map<String, ReplicaRow> rows,
      Set<String> answered,
      Map<String, String> details) {
    GroupInfo group = best.info();
    Map<String, String> conditions = new TreeMap<>();
    List<String> stuck = new ArrayList<>();
    for (String node : Stream.concat(group.voters().stream(), group.learners().stream()).toList()) {
      ReplicaRow row = rows.get(node);
      MemberCondition seen = QuorumSummary.conditionOf(node, group);
      MemberCondition own = row == null ? MemberCondition.UNKNOWN : row.own(node);
      if (answered.contains(node) && (row == null || own == MemberCondition.DOWN)) {
        own = MemberCondition.DOWN;
        details.put(
            node, format("the replica on %s is %s", node, row == null ? "missing" : "stopped"));
      } else if (row != null && row.info().state() == GroupState.DEGRADED && own.isLagging()) {
        details.put(node, row.info().detail());
      }
      boolean follows =
          row != null
              && row.identity() == best.identity()
              && row.info().term() == group.term()
              && row.info().leaderId() != null;
      MemberCondition condition = own;
      if (own == MemberCondition.FAILED && follows && seen == MemberCondition.UP) {
        stuck.add(node);
      } else if (own == MemberCondition.UP && group.leaderId() != null) {
        boolean isConfirmed =
            best.leads()
                && follows
                && (!group.voters().contains(node) || row.info().voters().contains(node));
        condition = isConfirmed || seen != MemberCondition.UP ? seen : MemberCondition.UNKNOWN;
      } else if (own == MemberCondition.RECOVERING && seen.isLagging()) {
        condition = seen;
      } else if (own == MemberCondition.UNKNOWN && seen != MemberCondition.UP) {
        condition = seen;
      }
      if (condition != MemberCondition.UNKNOWN) {
        conditions.put(node, condition.name());
      }
    }
    GroupInfo.Quorum known = group.quorum();
    return withQuorum(
        group,
        new GroupInfo.Quorum(
            known.voterSets(),
            known.nextVoters(),
            conditions,
            known.changing(),
            known.leaderReady(),
            known.readOnly(),
            stuck,
            ineligible(known, rows)));
  }

  /** Only a member itself knows that it is isolated. */
  private static List<String> ineligible(GroupInfo.Quorum informed, Map<String, ReplicaRow> rows) {
    Stream<String> own =
        rows.keySet().stream()
            .filter(node -> rows.get(node).info().quorum().ineligible().contains(node));
    return Stream.concat(informed.ineligible().stream(), own).distinct().toList();
  }

  private static GroupInfo withQuorum(GroupInfo group, GroupInfo.Quorum quorum) {
    return quorum.equals(group.quorum())
        ? group
        : new GroupInfo(
            group.groupId(),
            group.state(),
            group.leaderId(),
            group.term(),
            group.voters(),
            group.learners(),
            group.commitIndex(),
            group.detail(),
            group.inSync(),
            quorum);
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
    return GroupJudge.with(group, state, leaderId, detail, List.of());
  }
}
