package io.vertxraft.console.impl.host;

import io.vertxraft.GroupInfo;
import io.vertxraft.GroupState;
import io.vertxraft.impl.quorum.GroupOverview;
import io.vertxraft.impl.quorum.MemberCondition;
import io.vertxraft.impl.quorum.MemberVerdict;
import io.vertxraft.impl.quorum.QuorumSummary;
import io.vertxraft.impl.quorum.QuorumVerdict.State;
import io.vertxraft.impl.quorum.QuorumVerdict.Writes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * The verdicts on all groups of a cluster, added up.
 *
 * @param state that of the worst group
 * @param writes the number of groups for each answer
 * @param faultTolerance how many more nodes may fail before a group loses its quorum; empty if one
 *     has none or there are no groups
 * @param worstId the id of a group in the worst state, or null if all are healthy
 * @param culprit a member of that group that is not in order, or null
 * @param lost the groups without any replica, which count as unavailable
 * @param missingShards the shards that do not exist, which count likewise
 */
public record GroupTotals(
    State state,
    Map<Writes, Integer> writes,
    OptionalInt faultTolerance,
    String worstId,
    MemberVerdict culprit,
    GroupOverview.Lost lost,
    int missingShards) {

  private record Verdict(QuorumSummary summary, State state, Writes writes, OptionalInt spare) {}

  /** From the best to the worst. */
  private static final List<State> STATES =
      List.of(State.HEALTHY, State.DEGRADED, State.ELECTING, State.UNKNOWN, State.QUORUM_LOST);

  static GroupTotals of(List<GroupOverview.Cohort> cohorts, GroupOverview.Lost lost) {
    List<Verdict> verdicts = new ArrayList<>();
    Map<Writes, Integer> writes = new EnumMap<>(Writes.class);
    Verdict worst = null;
    String worstId = null;
    for (GroupOverview.Cohort cohort : cohorts) {
      GroupInfo group = cohort.sample();
      Verdict verdict = judge(group);
      verdicts.add(verdict);
      writes.merge(verdict.writes(), cohort.size(), Integer::sum);
      if (STATES.indexOf(verdict.state()) > (worst == null ? 0 : STATES.indexOf(worst.state()))) {
        worst = verdict;
        worstId = group.groupId();
      }
    }
    if (lost.count() > 0) {
      writes.merge(Writes.UNAVAILABLE, lost.count(), Integer::sum);
      return new GroupTotals(
          State.QUORUM_LOST, writes, OptionalInt.empty(), lost.first().get(0), null, lost, 0);
    }
    boolean isKnown = verdicts.stream().allMatch(each -> each.spare().isPresent());
    return new GroupTotals(
        worst == null ? State.HEALTHY : worst.state(),
        writes,
        isKnown
            ? verdicts.stream().mapToInt(each -> each.spare().getAsInt()).min()
            : OptionalInt.empty(),
        worstId,
        worst == null ? null : culprit(worst.summary()),
        lost,
        0);
  }

  /** Counts the shards that are missing from the store as unavailable. */
  GroupTotals withMissing(int shards) {
    if (shards == 0) {
      return this;
    }
    Map<Writes, Integer> all = new EnumMap<>(Writes.class);
    all.putAll(writes);
    all.merge(Writes.UNAVAILABLE, shards, Integer::sum);
    return new GroupTotals(
        State.QUORUM_LOST, all, OptionalInt.empty(), worstId, culprit, lost, shards);
  }

  private static Verdict judge(GroupInfo group) {
    QuorumSummary summary = QuorumSummary.of(group);
    return new Verdict(
        summary, stateOf(group, summary), summary.writes(), summary.faultTolerance());
  }

  /** Returns the state of a group. One whose id is duplicated has failed despite its quorum. */
  static State stateOf(GroupInfo group, QuorumSummary summary) {
    State state = summary.state();
    return state == State.HEALTHY && group.state() == GroupState.FAILED ? State.DEGRADED : state;
  }

  private static MemberVerdict culprit(QuorumSummary summary) {
    return summary.members().stream()
        .filter(member -> !summary.isInOrder(member))
        .min(Comparator.comparing(member -> member.condition() == MemberCondition.UNKNOWN))
        .orElse(null);
  }

  int count(Writes answer) {
    return writes.getOrDefault(answer, 0);
  }

  /** Returns the worst answer of any group. */
  Writes worstWrites() {
    return List.of(Writes.UNAVAILABLE, Writes.UNKNOWN, Writes.READ_ONLY).stream()
        .filter(answer -> count(answer) > 0)
        .findFirst()
        .orElse(Writes.AVAILABLE);
  }
}
