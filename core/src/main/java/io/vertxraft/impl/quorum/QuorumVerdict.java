package io.vertxraft.impl.quorum;

import io.vertxraft.FollowerStatus;
import io.vertxraft.Member;
import io.vertxraft.NodeState;
import io.vertxraft.RaftStatus;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Decides from the members' status reports whether a group has a quorum, how many failures it
 * tolerates, and which members may be stopped. A pure function of the reports, which it reduces to
 * a {@link QuorumSummary}. A member whose condition is unknown never counts.
 */
public final class QuorumVerdict {
  /** The state of the group, as seen by the observer. */
  public enum State {
    /** There is a leader, and every member is in order. */
    HEALTHY,
    /** There is a leader, but a member has a problem or the leader does not respond. */
    DEGRADED,
    /** There is no leader, but enough voters are available to elect one. */
    ELECTING,
    /** Too many voters are known to be unavailable. */
    QUORUM_LOST,
    /** The observer reaches no quorum, but the other members may have one. */
    UNKNOWN,
    /** The observer was removed from the group. */
    REMOVED,
    /** The observer has not been added to a group. */
    WAITING
  }

  /** Whether writes can commit. */
  public enum Writes {
    AVAILABLE,
    READ_ONLY,
    UNAVAILABLE,
    UNKNOWN
  }

  /** Whether stopping members keeps the group available. */
  public enum Safety {
    SAFE,
    UNSAFE,
    UNKNOWN
  }

  /** Why stopping members is not safe. */
  public enum Risk {
    NONE,
    /** The observer has no report from a leader, so it cannot tell who is in sync. */
    NO_LEADER_REPORT,
    /** The remaining voters are not a quorum. */
    QUORUM,
    /** They are not a quorum in a configuration that a change in progress may put into force. */
    PENDING_CHANGE,
    /** No remaining voter may become the leader. */
    NO_SUCCESSOR
  }

  /**
   * The effect of stopping members.
   *
   * @param tally the remaining voters of the set that decides
   */
  public record Stop(Safety safety, Risk risk, Tally tally) {}

  private final Observation observer;
  private final Map<String, Observation> observed = new LinkedHashMap<>();
  private final Map<String, MemberVerdict> members = new LinkedHashMap<>();
  private final MemberJudge judge;
  private final RaftStatus membership;
  private final VoterSets voters;
  private final Observation leader;
  private final Observation followerOfUnseen;
  private final QuorumSummary summary;

  private QuorumVerdict(
      String seenFrom,
      List<Observation> observations,
      long silentAfterMs,
      Function<FollowerStatus, MemberCondition> progress) {
    observations.forEach(observation -> observed.put(observation.nodeId(), observation));
    observer = observation(seenFrom);
    judge = new MemberJudge(observer, List.copyOf(observations), silentAfterMs, progress);
    Observation claimant =
        observations.stream().filter(Observation::leads).max(byTerm()).orElse(null);
    followerOfUnseen = findFollowerOfUnseen(claimant, silentAfterMs);
    membership = newestMembership(claimant);
    voters =
        membership == null
            ? VoterSets.of(List.copyOf(observed.keySet()))
            : VoterSets.of(membership);
    boolean leads =
        claimant != null && followerOfUnseen == null && !isOutside() && reachesQuorum(claimant);
    leader = leads ? claimant : null;
    if (!leads) {
      judgeAll(null);
    }
    summary = summarize();
  }

  private QuorumSummary summarize() {
    List<VoterSets> earlier =
        ids(MemberVerdict::counts).stream()
            .map(this::observation)
            .filter(member -> member.fresh() && member.status().getConfiguration() != null)
            .map(member -> VoterSets.of(member.status()))
            .toList();
    return new QuorumSummary(
        voters,
        earlier,
        membership != null
            && membership.getConfiguration() != null
            && membership.getConfiguration().isChanging(),
        List.copyOf(members.values()),
        ids(member -> !member.voter() && listed(member.nodeId()).isPresent()),
        leader == null
            ? null
            : new QuorumSummary.Leader(
                leader.nodeId(), leader.status().isLeaderReady(), leader.status().isReadOnly()),
        followerOfUnseen != null,
        Set.copyOf(ids(this::isStuck)),
        Set.copyOf(ids(member -> !mayLead(member.nodeId()))),
        Set.copyOf(ids(member -> isWitness(member.nodeId()))));
  }

  /**
   * Judges a group.
   *
   * @param seenFrom the member that collected the reports
   * @param silentAfterMs the age of a contact after which a member is unreachable
   * @param progress classifies a follower that responds to the leader, as {@code UP}, {@code
   *     CATCHING_UP} or {@code BEHIND}
   */
  public static QuorumVerdict of(
      String seenFrom,
      List<Observation> observations,
      long silentAfterMs,
      Function<FollowerStatus, MemberCondition> progress) {
    return new QuorumVerdict(seenFrom, observations, silentAfterMs, progress);
  }

  private static Comparator<Observation> byTerm() {
    return Comparator.comparingLong(observation -> observation.status().getTerm());
  }

  private Observation observation(String nodeId) {
    Observation found = observed.get(nodeId);
    return found == null ? Observation.none(nodeId) : found;
  }

  /** Returns a member that follows a leader without a report, of a later term than any claim. */
  private Observation findFollowerOfUnseen(Observation claimant, long silentAfterMs) {
    long termMin = claimant == null ? 0 : claimant.status().getTerm() + 1;
    return observed.values().stream()
        .filter(member -> member.isRunning() && member.status().getTerm() >= termMin)
        .filter(member -> member.status().getLeaderId() != null)
        .filter(member -> !observation(member.status().getLeaderId()).fresh())
        .filter(member -> member.status().getLeaderContactAgeMs() >= 0)
        .filter(member -> member.status().getLeaderContactAgeMs() <= silentAfterMs)
        .max(byTerm())
        .orElse(null);
  }

  /** Among equals, the leader's report wins, because it includes an uncommitted configuration. */
  private RaftStatus newestMembership(Observation claimant) {
    return observed.values().stream()
        .filter(member -> member.status() != null && !member.status().getMembers().isEmpty())
        .max(
            Comparator.comparing(Observation::fresh)
                .thenComparingLong(member -> member.status().getMembersIndex())
                .thenComparing(member -> member.status().getConfiguration() != null)
                .thenComparing(member -> member == claimant)
                .thenComparing(member -> member == observer))
        .map(Observation::status)
        .orElse(null);
  }

  private boolean isOutside() {
    return isObserver(NodeState.REMOVED) || isObserver(NodeState.WAITING);
  }

  private boolean isObserver(NodeState state) {
    return observer.fresh() && observer.status().getState() == state;
  }

  private boolean reachesQuorum(Observation claimant) {
    judgeAll(claimant);
    return QuorumSummary.isReached(voters, members.values());
  }

  private void judgeAll(Observation by) {
    Set<String> ids = new LinkedHashSet<>(observed.keySet());
    if (membership != null) {
      membership.getMembers().forEach(member -> ids.add(member.getNodeId()));
    }
    List<String> voting = voters.voters();
    ids.addAll(voting);
    ids.forEach(id -> members.put(id, judge.judge(observation(id), voting.contains(id), by)));
  }

  private List<String> ids(Predicate<MemberVerdict> test) {
    return members.values().stream().filter(test).map(MemberVerdict::nodeId).toList();
  }

  /** Returns the facts to which the reports are reduced. */
  public QuorumSummary summary() {
    return summary;
  }

  /** Returns the verdicts on all members, and on the observer if it is none. */
  public List<MemberVerdict> members() {
    return summary.members();
  }

  /** Returns the verdict on one member. */
  public Optional<MemberVerdict> member(String nodeId) {
    return Optional.ofNullable(members.get(nodeId));
  }

  /** Returns the report with the newest membership. */
  public Optional<RaftStatus> membership() {
    return Optional.ofNullable(membership);
  }

  /** Returns the voters in force. */
  public VoterSets voters() {
    return voters;
  }

  /** Returns the ids of the members that receive the log but do not vote. */
  public List<String> learners() {
    return summary.learners();
  }

  /** Returns whether a node is listed as a witness, or runs as one. */
  public boolean isWitness(String nodeId) {
    RaftStatus own = observation(nodeId).status();
    return listed(nodeId).map(Member::isWitness).orElse(own != null && own.getWitness() != null);
  }

  /** Returns the number of witnesses. */
  public int witnesses() {
    return summary.witnesses().size();
  }

  /** See {@link QuorumSummary#copies}. */
  public List<String> copies() {
    return summary.copies();
  }

  private Optional<Member> listed(String nodeId) {
    return membership().stream()
        .flatMap(status -> status.getMembers().stream())
        .filter(member -> member.getNodeId().equals(nodeId))
        .findFirst();
  }

  /** Returns the ids of the voters that count for the quorum now. */
  public List<String> counted() {
    return summary.counted();
  }

  /** Returns the count of the voters that count now, in the set with the smallest margin. */
  public Tally tally() {
    return summary.tally();
  }

  /** Returns the report of a leader that reaches a quorum. */
  public Optional<RaftStatus> leader() {
    return Optional.ofNullable(leader).map(Observation::status);
  }

  /** Returns the id of a member that follows a leader whose report is unavailable. */
  public Optional<String> followerOfUnseenLeader() {
    return isOutside()
        ? Optional.empty()
        : Optional.ofNullable(followerOfUnseen).map(Observation::nodeId);
  }

  /** Returns how many more voters may fail; empty if that is unknown or there is no quorum. */
  public OptionalInt faultTolerance() {
    return summary.faultTolerance();
  }

  /** Returns the state of the group. */
  public State state() {
    if (isOutside()) {
      return isObserver(NodeState.REMOVED) ? State.REMOVED : State.WAITING;
    }
    return summary.state();
  }

  /** See {@link QuorumSummary#isInOrder}. */
  public boolean isInOrder(MemberVerdict member) {
    return summary.isInOrder(member);
  }

  /** See {@link QuorumSummary#isDemoted}. */
  public boolean isDemoted(MemberVerdict member) {
    return summary.isDemoted(member);
  }

  /** Returns whether writes can commit. */
  public Writes writes() {
    Writes writes = isOutside() ? Writes.UNKNOWN : summary.writes();
    return writes == Writes.AVAILABLE && leader().filter(RaftStatus::isStalled).isPresent()
        ? Writes.UNAVAILABLE
        : writes;
  }

  /** Returns the work behind which writes wait although a quorum would commit them. */
  public Optional<String> backlog() {
    return summary.writes() == Writes.AVAILABLE
        ? leader().map(RaftStatus::getBacklog)
        : Optional.empty();
  }

  /** Returns whether the group is in read-only mode, according to the leader or the observer. */
  public boolean isReadOnly() {
    RaftStatus status = leader == null ? observer.status() : leader.status();
    return status != null && status.isReadOnly();
  }

  /** Returns the effect of stopping the given members now. */
  public Stop without(Collection<String> stopped) {
    Stop stop = summary.without(stopped);
    return isOutside() ? new Stop(Safety.UNKNOWN, Risk.NO_LEADER_REPORT, stop.tally()) : stop;
  }

  private boolean isStuck(MemberVerdict member) {
    return member.condition() == MemberCondition.FAILED
        && observation(member.nodeId()).status().getStuckIndex() > 0;
  }

  private boolean mayLead(String nodeId) {
    Observation member = observation(nodeId);
    return !isWitness(nodeId)
        && listed(nodeId).filter(entry -> entry.getPriority() == 0).isEmpty()
        && !(member.fresh() && member.status().isIsolated());
  }
}
