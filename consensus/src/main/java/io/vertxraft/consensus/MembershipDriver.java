package io.vertxraft.consensus;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.consensus.MembershipRequest.Answer;
import io.vertxraft.consensus.MembershipRequest.Verdict;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.MembershipEntry.Arrival;
import io.vertxraft.protocol.MembershipEntry.Member;
import io.vertxraft.protocol.MembershipEntry.Outcome;
import io.vertxraft.protocol.MembershipEntry.Seat;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Produces a leader's configuration entries: creates the group's identity, starts requested
 * membership changes, and continues any change in the log, including those of earlier leaders.
 */
final class MembershipDriver implements MemberView {
  /** A directory may be replaced after this many election timeouts of silence. */
  private static final int SILENT_TIMEOUTS = 10;

  private final MemberState state;
  private final Map<String, Progress> followers;
  private final long firstOwnIndex;
  private final LeadershipTransfer transfer;
  private final MembershipSteps steps;
  private final MemberMoves moves = new MemberMoves();
  private final ChangeClock clock = new ChangeClock();
  private long now;
  private String waitsFor;

  MembershipDriver(
      MemberState state,
      Map<String, Progress> followers,
      long firstOwnIndex,
      LeadershipTransfer transfer,
      long now) {
    this.state = state;
    this.followers = followers;
    this.firstOwnIndex = firstOwnIndex;
    this.transfer = transfer;
    this.now = now;
    this.steps = new MembershipSteps(this, state.settings().electionTimeoutNanos());
  }

  /** Returns the first entry of a new group: its initial members and a random identity. */
  static MembershipEntry founding(MemberState state) {
    return MembershipEntry.UNKNOWN.founding(
        1 + state.random(Long.MAX_VALUE - 1),
        state.bootstrap().initialMembers(),
        MembershipEntry.Ancestry.NONE);
  }

  /** Describes the condition that the change in progress waits for; null if there is none. */
  String waitsFor() {
    return waitsFor;
  }

  private MembershipEntry inForce() {
    return state.log().memberships().inForce();
  }

  /**
   * Returns whether a configuration may be appended: the previous one and an entry of this term
   * must be committed. Otherwise two leaders could derive configurations with disjoint quorums from
   * the same entry. After a forced recovery, the group first skips its indexes.
   */
  private boolean mayAppend() {
    return state.commitIndex() >= Math.max(firstOwnIndex, state.log().memberships().index())
        && state.snapshots().gapEnd() == 0;
  }

  /** Returns whether a change may begin or continue. A witness leaves that to its successor. */
  private boolean mayGoOn() {
    return mayAppend() && !state.witnesses().isLocal();
  }

  /**
   * Returns the next configuration entry to append.
   *
   * @return null if there is none, or it must wait
   */
  MembershipEntry next(long newNow) {
    now = newNow;
    observe();
    if (state.witnesses().isLocal() && mayAppend() && transfer.target() == null) {
      MembershipEntry withSuccessor = steps.promotedSuccessor(inForce());
      if (withSuccessor != null) {
        mark(inForce(), withSuccessor);
        return withSuccessor;
      }
    }
    if (state.handshake().incarnation() == 0 || !mayGoOn()) {
      if (inForce().isChanging() && phaseNanos() > state.settings().electionTimeoutNanos()) {
        waitsFor = "a quorum to store the newest configuration entry";
      }
      return null;
    }
    MembershipEntry current = inForce();
    if (!current.isKnown()) {
      return ofOldGroup();
    }
    if (!state.configuration().voters().contains(state.nodeId())) {
      // A remaining voter must complete the change: a removed leader could leave before the last
      // entry is replicated.
      if (transfer.target() == null && transfer.begin(null, now) == null) {
        state.reached(Mark.REMOVED_LEADER_HANDED_OVER);
      }
      waitsFor = format("another member to lead, since %s leaves", state.nodeId());
      return null;
    }
    MembershipSteps.Step step = steps.after(current);
    waitsFor = step.waitsFor();
    if (step.next() != null) {
      mark(current, step.next());
      return moves.in(step.next());
    }
    return current.isChanging() ? null : moves.alone(current, now);
  }

  private void observe() {
    List<Progress> behind = new ArrayList<>();
    for (Progress follower : followers.values()) {
      follower.startRound(state.log().lastIndex(), now);
      Member member = inForce().member(follower.nodeId());
      if (member != null && inForce().isChanging() && isBehind(member)) {
        behind.add(follower);
      }
    }
    clock.observe(state, behind, now);
  }

  private boolean isBehind(Member member) {
    return member.mustCatchUp()
        ? !hasJoined(member.id())
        : member.wish() == Seat.VOTER && (!replicates(member.id()) || isReplaying(member.id()));
  }

  /** Returns the member addresses that differ from those in the log. */
  MemberMoves moves() {
    return moves;
  }

  private void mark(MembershipEntry before, MembershipEntry next) {
    for (Member member : next.members()) {
      Member earlier = before.member(member.id());
      if (earlier.arrival() != member.arrival()) {
        switch (earlier.arrival()) {
          case SETTLED -> state.reached(Mark.DIRECTORY_REPLACED);
          case REPLACED -> state.reached(Mark.DIRECTORY_TAKEN_IN);
          case NEW -> state.reached(Mark.MEMBER_TAKEN_IN);
        }
      }
    }
    if (before.isChanging() && !next.isChanging()) {
      state.reached(
          next.ended().outcome() == Outcome.DONE
              ? Mark.MEMBERSHIP_CHANGED
              : Mark.MEMBERSHIP_CHANGE_GIVEN_UP);
    }
  }

  /**
   * Returns the first configuration of a group whose log has none, as 0.0.1 wrote it; null until
   * the incarnations of all members are known.
   */
  private MembershipEntry ofOldGroup() {
    if (!followers.keySet().stream().allMatch(this::isThere)) {
      return null;
    }
    state.reached(Mark.OLD_GROUP_IDENTIFIED);
    MembershipEntry next = founding(state);
    for (Progress follower : followers.values()) {
      next = next.with(next.member(follower.nodeId()).with(follower.incarnation()));
    }
    return next;
  }

  /** Returns whether a follower keeps up, has a known incarnation and runs in its role. */
  private boolean isThere(String id) {
    Progress follower = followers.get(id);
    return follower.incarnation() != 0
        && follower.runsAs(state.witnesses().contains(id))
        && keepsUp(follower);
  }

  private boolean keepsUp(Progress follower) {
    return follower.matchIndex() >= state.log().memberships().index()
        && follower.keepsUp(state.commitIndex(), state.settings().electionTimeoutNanos(), now);
  }

  // --- requests ---------------------------------------------------------------------------------

  /** Starts a change, or returns the reason for not starting it. */
  Answer begin(MembershipRequest request, boolean dryRun, long newNow) {
    now = newNow;
    MembershipEntry current = inForce();
    long version = current.change().version();
    if (state.handshake().incarnation() == 0) {
      return refused(
          version, "the storage or the transport does not support incarnations: use one that does");
    }
    if (!current.isKnown() && state.commitIndex() >= firstOwnIndex) {
      return refused(version, notKnownYet());
    }
    if (current.change().requestId() == request.id()) {
      return new Answer(Verdict.BEGUN, version, "", current);
    }
    if (current.ended().requestId() == request.id()) {
      return mayGoOn()
          ? repeated(current, request)
          : new Answer(Verdict.NOT_YET, version, "", null);
    }
    // A joint configuration without a request promotes a member whose disk was replaced.
    boolean isHealing = current.isJoint() && !current.isChanging();
    if (!mayGoOn() || isHealing) {
      return new Answer(Verdict.NOT_YET, version, "", null);
    }
    if (current.isChanging()) {
      String progress = steps.progress(current);
      String other = waitsFor == null ? "nearly complete" : "waiting for " + waitsFor;
      return new Answer(
          Verdict.BUSY,
          version,
          format(
              "another membership change is in progress (%s): wait for it, or cancel it",
              progress.isEmpty() ? other : progress),
          null);
    }
    if (request.expectedVersion() >= 0 && request.expectedVersion() != version) {
      return refused(
          version,
          format(
              "the membership has changed since version %d (now %d): check the members and retry",
              request.expectedVersion(), version));
    }
    String recovering = recovering(current, request);
    return recovering == null
        ? plan(current, request, dryRun)
        : new Answer(Verdict.BUSY, version, recovering, null);
  }

  /** Answers a request whose change has ended with the outcome of that change. */
  private static Answer repeated(MembershipEntry current, MembershipRequest request) {
    MembershipEntry.Ended ended = current.ended();
    if (ended.outcome() != Outcome.DONE) {
      return new Answer(Verdict.ENDED, ended.version(), ended.cause(), null);
    }
    return request.isFulfilledBy(current)
        ? new Answer(Verdict.DONE, ended.version(), "", null)
        : refused(
            ended.version(),
            format(
                "request id %d was used for another change: create a new MembershipChange",
                request.id()));
  }

  /**
   * Returns a refusal if the request names a voter that is recovering from a lost disk, else null.
   * The change would otherwise be reported as done before that member votes.
   */
  private String recovering(MembershipEntry current, MembershipRequest request) {
    for (MembershipRequest.Member wanted : request.members()) {
      Member member = current.member(wanted.id());
      boolean refills =
          member != null && member.arrival() == Arrival.REPLACED && member.wish() == Seat.VOTER;
      if (refills && wanted.votes()) {
        return format(
            "%s is recovering from a lost disk (%d %%): wait until it votes again, or remove it",
            member.id(), percent(member.id()));
      }
    }
    return null;
  }

  private Answer plan(MembershipEntry current, MembershipRequest request, boolean dryRun) {
    long index = state.log().lastIndex() + 1;
    try {
      MembershipPlan plan = new MembershipPlan(current, request, this);
      boolean isMove = !request.moved().isEmpty();
      MembershipEntry wished = isMove ? plan.moved(index, state.nodeId()) : plan.wished(index);
      if (!dryRun) {
        request.moved().forEach(move -> moves.stated(move.id()));
      }
      if (wished == null) {
        return new Answer(Verdict.DONE, current.change().version(), "", null);
      }
      if (dryRun) {
        return new Answer(Verdict.BEGUN, current.change().version(), "", wished);
      }
      state.reached(Mark.MEMBERSHIP_CHANGE_BEGUN);
      return new Answer(Verdict.BEGUN, index, "", isMove ? wished : steps.begun(wished));
    } catch (MembershipPlan.Refused e) {
      return refused(current.change().version(), e.getMessage());
    }
  }

  private static Answer refused(long version, String why) {
    return new Answer(Verdict.REFUSED, version, why, null);
  }

  private String notKnownYet() {
    for (String id : followers.keySet()) {
      String obstacle = obstacle(id);
      if (obstacle != null) {
        return obstacle;
      }
    }
    List<String> missing = followers.keySet().stream().filter(id -> !isThere(id)).toList();
    return missing.isEmpty()
        ? "the first membership change is possible once all members have the initial"
            + " configuration: retry shortly"
        : format(
            "%s must be reachable for the first membership change: start it first",
            String.join(", ", missing));
  }

  /**
   * Cancels the change in progress.
   *
   * @return the entry that restores the previous members, or the reason why there is none
   */
  Answer cancel(long newNow) {
    now = newNow;
    MembershipEntry current = inForce();
    long version = current.change().version();
    if (!current.isChanging()) {
      boolean committed = state.commitIndex() >= state.log().memberships().index();
      return new Answer(committed ? Verdict.DONE : Verdict.NOT_YET, version, "", null);
    }
    if (!current.isPending()) {
      List<String> newVoters =
          current.members().stream()
              .filter(member -> current.isJoint() && !member.outgoing())
              .filter(member -> member.seat() == Seat.VOTER)
              .map(Member::id)
              .toList();
      String decided =
          switch (newVoters.size()) {
            case 0 -> "it is too late to cancel";
            case 1 -> newVoters.get(0) + " is already a voter";
            default -> String.join(", ", newVoters) + " are already voters";
          };
      return refused(
          version,
          decided + ", and the change will complete: request the opposite change afterwards");
    }
    if (!mayGoOn() || current.isJoint()) {
      return new Answer(Verdict.NOT_YET, version, "", null);
    }
    state.reached(Mark.MEMBERSHIP_CHANGE_CANCELLED);
    return new Answer(
        Verdict.BEGUN,
        version,
        "",
        MembershipSteps.withdrawn(current, Outcome.CANCELLED, "cancelled on request"));
  }

  // --- the leader's view of the members ---------------------------------------------------------

  private boolean isSelf(String id) {
    return id.equals(state.nodeId());
  }

  @Override
  public boolean answers(String id) {
    Progress follower = followers.get(id);
    return isSelf(id)
        || (follower != null
            && follower.contacted()
            && silence(id) < state.settings().electionTimeoutNanos());
  }

  @Override
  public long silence(String id) {
    Progress follower = followers.get(id);
    return follower == null ? 0 : now - follower.lastSeen();
  }

  @Override
  public String hindrance(String id) {
    if (isSelf(id)) {
      return null;
    }
    if (!answers(id)) {
      return "does not answer";
    }
    Progress follower = followers.get(id);
    if (follower.isDiskFull() && !countsWithinReserve(id)) {
      return "has a full disk";
    }
    if (follower.isDamaged()) {
      return "is repairing its log";
    }
    return follower.lags(state.commitIndex(), state.settings().electionTimeoutNanos(), now)
        ? "is more than an election timeout behind"
        : null;
  }

  /**
   * Returns whether a voter counts for a change although its disk is full. It does only if the
   * group can commit no commands anyway, so that no change takes that ability away.
   */
  private boolean countsWithinReserve(String id) {
    Collection<String> voters = state.configuration().voters();
    return (isSelf(id) ? state.eligibility().usesReserve() : followers.get(id).usesReserve())
        && voters.contains(id)
        && voters.stream().filter(this::storesCommands).count() < Quorum.majority(voters.size());
  }

  private boolean storesCommands(String id) {
    return isSelf(id)
        ? !state.eligibility().isDiskLow()
        : answers(id) && !followers.get(id).isDiskFull();
  }

  @Override
  public boolean replicates(String id) {
    return isSelf(id) || (hindrance(id) == null && keepsUp(followers.get(id)));
  }

  @Override
  public boolean hasCaughtUp(String id) {
    return isSelf(id) || (hindrance(id) == null && isThere(id));
  }

  @Override
  public boolean hasJoined(String id) {
    Progress follower = followers.get(id);
    return isSelf(id) || (isCurrent(id) && follower.isServing() && !follower.isApplying());
  }

  private boolean isCurrent(String id) {
    return hasCaughtUp(id) && knowsInForce(id) && !isReplaying(id);
  }

  @Override
  public boolean isReplaying(String id) {
    return !isSelf(id) && followers.get(id).isReplaying();
  }

  @Override
  public String failure(String id) {
    return isSelf(id) || followers.get(id).isServing() ? null : state.troubles().failure(id);
  }

  @Override
  public int priority(String id) {
    return state.eligibility().priorities().of(id);
  }

  @Override
  public String obstacleToLeading(String id) {
    return isSelf(id) && countsWithinReserve(id) ? null : transfer.obstacleToLeading(id, now);
  }

  @Override
  public long phaseNanos() {
    return clock.phaseNanos();
  }

  @Override
  public long stalledNanos() {
    return clock.stalledNanos();
  }

  @Override
  public boolean knowsInForce(String id) {
    return isSelf(id) || followers.get(id).knownCommit() >= state.log().memberships().index();
  }

  @Override
  public String trouble(String id) {
    return state.troubles().silence(id);
  }

  @Override
  public String obstacle(String id) {
    Member member = inForce().member(id);
    if (member != null && member.arrival() == Arrival.NEW && !isSelf(id)) {
      Progress follower = followers.get(id);
      if (follower.runsAs(!member.witness())) {
        return format(
            member.witness()
                ? "%s was added as a witness, but runs a state machine: start a witness there, or add it as a data member"
                : "%s runs as a witness: add it as one, or start a data member there",
            id);
      }
    }
    return state.troubles().obstacle(id);
  }

  @Override
  public String obstacleToWitnesses(String id) {
    Progress follower = followers.get(id);
    if (isSelf(id)) {
      return null;
    } else if (follower.isHosted()) {
      return id + " is a host of many groups, and hosts support no witnesses: add a data member";
    }
    return answers(id) && follower.hasReported()
        ? null
        : id + " does not answer, so it is not known to support witnesses: start it, or remove it";
  }

  @Override
  public int percent(String id) {
    // Indexes before the log may have been skipped, so they say nothing about the remaining work.
    long before = state.log().firstIndex() - 1;
    long held = isSelf(id) ? state.log().lastIndex() : followers.get(id).matchIndex();
    return held >= state.log().lastIndex()
        ? 100
        : (int) (100 * Math.max(0, held - before) / Math.max(1, state.log().lastIndex() - before));
  }

  @Override
  public long incarnation(String id) {
    return isSelf(id) ? state.handshake().incarnation() : followers.get(id).incarnation();
  }

  @Override
  public long replacement(String id) {
    return isSelf(id) ? 0 : Math.max(0, replacement(followers.get(id), now));
  }

  /** Returns the incarnation of a directory that has replaced the follower's; -1 if none has. */
  long replacement(Progress follower, long newNow) {
    long timeout = state.settings().electionTimeoutNanos();
    return follower.replacement(SILENT_TIMEOUTS * timeout, timeout, newNow);
  }
}
