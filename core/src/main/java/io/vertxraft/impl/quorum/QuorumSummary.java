package io.vertxraft.impl.quorum;

import io.vertxraft.GroupInfo;
import io.vertxraft.impl.quorum.QuorumVerdict.Risk;
import io.vertxraft.impl.quorum.QuorumVerdict.Safety;
import io.vertxraft.impl.quorum.QuorumVerdict.State;
import io.vertxraft.impl.quorum.QuorumVerdict.Stop;
import io.vertxraft.impl.quorum.QuorumVerdict.Writes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The facts that decide whether a group is available, and the rules that judge them. The status
 * reports of a group and the listing of a host both supply them, and so get the same verdict.
 *
 * @param earlier the configurations that followers still have, which apply if the leader fails
 *     before it has replicated its own
 * @param learners the listed members that do not vote
 * @param leader the leader that has reported and reaches a quorum, or null
 * @param hasUnseenLeader whether a member follows a leader whose report is unavailable
 * @param stuck the members whose state machine has stopped at an entry, but that still replicate
 * @param ineligible the members that may not become the leader
 * @param witnesses the members without a state
 */
public record QuorumSummary(
    VoterSets voters,
    List<VoterSets> earlier,
    boolean isChanging,
    List<MemberVerdict> members,
    List<String> learners,
    Leader leader,
    boolean hasUnseenLeader,
    Set<String> stuck,
    Set<String> ineligible,
    Set<String> witnesses) {

  /**
   * A leader.
   *
   * @param isReady whether it has applied an entry of its term
   */
  public record Leader(String nodeId, boolean isReady, boolean isReadOnly) {}

  /** Summarizes a group of a host's listing. */
  public static QuorumSummary of(GroupInfo group) {
    GroupInfo.Quorum quorum = group.quorum();
    VoterSets voters = new VoterSets(quorum.voterSets(), quorum.nextVoters());
    List<String> voting = voters.voters();
    List<MemberVerdict> members =
        Stream.of(voting, group.voters(), group.learners())
            .flatMap(List::stream)
            .distinct()
            .map(id -> new MemberVerdict(id, voting.contains(id), conditionOf(id, group), null, -1))
            .toList();
    String leaderId = group.leaderId();
    boolean hasUnseenLeader =
        leaderId != null
            && (voting.isEmpty() || conditionOf(leaderId, group) == MemberCondition.UNKNOWN);
    boolean leads = leaderId != null && !hasUnseenLeader && isReached(voters, members);
    return new QuorumSummary(
        voters,
        List.of(),
        quorum.changing(),
        members,
        group.learners(),
        leads ? new Leader(leaderId, quorum.leaderReady(), quorum.readOnly()) : null,
        hasUnseenLeader,
        Set.copyOf(quorum.stuck()),
        Set.copyOf(quorum.ineligible()),
        Set.of());
  }

  /** Returns the condition of a member of a listed group. */
  public static MemberCondition conditionOf(String nodeId, GroupInfo group) {
    return MemberCondition.parse(group.quorum().conditions().get(nodeId));
  }

  /** Returns whether a leader is in contact with a quorum. */
  static boolean isReached(VoterSets voters, Collection<MemberVerdict> members) {
    return voters.tally(ids(members, member -> !member.condition().isAbsent())).isQuorum();
  }

  private static List<String> ids(Collection<MemberVerdict> all, Predicate<MemberVerdict> test) {
    return all.stream().filter(test).map(MemberVerdict::nodeId).toList();
  }

  private boolean isQuorum(Predicate<MemberVerdict> test) {
    return voters.tally(ids(members, test)).isQuorum();
  }

  /** Returns the ids of the voters that count for the quorum now. */
  public List<String> counted() {
    return ids(members, MemberVerdict::counts);
  }

  /** Returns the count of the voters that count now, in the set with the smallest margin. */
  public Tally tally() {
    return voters.tally(counted());
  }

  /** Returns how many more voters may fail; empty if that is unknown or there is no quorum. */
  public OptionalInt faultTolerance() {
    Tally tally = tally();
    return leader != null && tally.isQuorum() ? OptionalInt.of(tally.spare()) : OptionalInt.empty();
  }

  /** Returns the data members that are in sync, and so hold a current copy of the state. */
  public List<String> copies() {
    return ids(members, member -> isServing(member) && !witnesses.contains(member.nodeId()));
  }

  /** Returns the state of the group. */
  public State state() {
    if (leader != null) {
      if (!isQuorum(member -> acknowledges(member) || mayAcknowledgeSoon(member))) {
        return State.QUORUM_LOST;
      }
      if (witnesses.contains(leader.nodeId())) {
        // A witness leads only until a data member can be elected.
        return State.ELECTING;
      }
      boolean inOrder = members.stream().allMatch(this::isInOrder);
      return inOrder && leader.isReady() ? State.HEALTHY : State.DEGRADED;
    }
    if (hasUnseenLeader) {
      return State.DEGRADED;
    }
    if (voters.voters().isEmpty()) {
      // No replica has read its log yet.
      return State.UNKNOWN;
    }
    if (isQuorum(QuorumSummary::votes)) {
      return State.ELECTING;
    }
    return isQuorum(member -> votes(member) || member.condition().isUncertain())
        ? State.UNKNOWN
        : State.QUORUM_LOST;
  }

  private static boolean votes(MemberVerdict member) {
    return member.counts() || member.condition() == MemberCondition.RECOVERING;
  }

  private static boolean mayAcknowledgeSoon(MemberVerdict member) {
    return member.condition().isLagging() || member.condition() == MemberCondition.UNKNOWN;
  }

  private static boolean isServing(MemberVerdict member) {
    return member.condition() == MemberCondition.UP
        || member.condition() == MemberCondition.STOPPING;
  }

  private boolean acknowledges(MemberVerdict member) {
    return isServing(member)
        || member.condition() == MemberCondition.RECOVERING
        || stuck.contains(member.nodeId());
  }

  /** Returns whether a member is up, or is a learner that is catching up or leaving as planned. */
  public boolean isInOrder(MemberVerdict member) {
    if (member.voter()) {
      return member.counts();
    }
    if (isDemoted(member)) {
      return false;
    }
    return switch (member.condition()) {
      case UP, RECOVERING, CATCHING_UP, WAITING, REMOVED, UNKNOWN -> true;
      default -> !learners.contains(member.nodeId());
    };
  }

  /** Returns whether a voter was demoted until its replaced directory has caught up. */
  public boolean isDemoted(MemberVerdict member) {
    return !member.voter() && voters.target().contains(member.nodeId()) && !isChanging;
  }

  /** Returns whether writes can commit. */
  public Writes writes() {
    return switch (state()) {
      case ELECTING, QUORUM_LOST -> Writes.UNAVAILABLE;
      case UNKNOWN, REMOVED, WAITING -> Writes.UNKNOWN;
      case HEALTHY, DEGRADED -> leader == null ? Writes.UNKNOWN : writesOfLeader();
    };
  }

  private Writes writesOfLeader() {
    boolean accepts =
        leader.isReady() && ids(members, QuorumSummary::isServing).contains(leader.nodeId());
    if (!accepts || !isQuorum(this::acknowledges)) {
      return Writes.UNAVAILABLE;
    }
    return leader.isReadOnly() ? Writes.READ_ONLY : Writes.AVAILABLE;
  }

  /** Returns the effect of stopping the given members now. */
  public Stop without(Collection<String> stopped) {
    List<String> left = minus(counted(), stopped);
    Tally tally = voters.tally(left);
    if (leader == null) {
      boolean isLost = state() == State.QUORUM_LOST || state() == State.ELECTING;
      return isLost && !tally.isQuorum()
          ? new Stop(Safety.UNSAFE, Risk.QUORUM, tally)
          : new Stop(Safety.UNKNOWN, Risk.NO_LEADER_REPORT, tally);
    }
    if (!tally.isQuorum()) {
      return new Stop(Safety.UNSAFE, Risk.QUORUM, tally);
    }
    Tally later = duringChange(stopped);
    if (!later.isQuorum()) {
      return new Stop(Safety.UNSAFE, Risk.PENDING_CHANGE, later);
    }
    if (stopped.contains(leader.nodeId()) && ineligible.containsAll(left)) {
      return new Stop(Safety.UNSAFE, Risk.NO_SUCCESSOR, tally);
    }
    return new Stop(Safety.SAFE, Risk.NONE, tally);
  }

  /** Returns the weakest count among the target voters and the earlier configurations. */
  private Tally duringChange(Collection<String> stopped) {
    // A learner is promoted only once it has caught up.
    List<String> promotable = ids(members, member -> !member.voter() || member.counts());
    List<Tally> tallies = new ArrayList<>();
    tallies.add(Tally.of(voters.target(), minus(promotable, stopped)));
    List<String> up = ids(members, member -> member.condition() == MemberCondition.UP);
    earlier.forEach(sets -> tallies.add(sets.tally(minus(up, stopped))));
    return tallies.stream().min(Comparator.comparingInt(Tally::spare)).orElseThrow();
  }

  private static List<String> minus(List<String> ids, Collection<String> others) {
    return ids.stream().filter(id -> !others.contains(id)).toList();
  }
}
