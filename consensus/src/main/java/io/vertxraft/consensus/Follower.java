package io.vertxraft.consensus;

import io.vertxraft.consensus.format.PlannedElections;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.InstallSnapshotReply;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.PreVoteReply;
import io.vertxraft.protocol.TimeoutNow;

/** The follower role: accepts the leader's entries, votes, and campaigns after a timeout (§5.2). */
final class Follower extends Role {
  private String leaderId;

  /** Whether the leader has timed out or crashed, and is therefore reported as unknown. */
  private boolean leaderIsSilent;

  private long lastLeaderContact;
  private long electionDeadline;

  /** Whether the leader's process appears to have ended. */
  private boolean leaderIsGone;

  /** Whether a quorum has answered since startup, but no leader has been heard. */
  private boolean isLeaderless;

  /** Election timeouts that have passed without a leader. */
  private int timeoutsPassed;

  /** Whether this member has just stepped down in order to lead the next term. */
  private boolean campaignsAtOnce;

  /** The log is known to match that of this term's leader up to this index. */
  private long verifiedIndex;

  /** Whether this term's leader has named its own commit index, which its heartbeats cap. */
  private boolean knowsLeaderCommit;

  /** Whether it has done so in the offer of a snapshot, which is outdated after the transfer. */
  private boolean knowsOfferedCommit;

  private final FollowerQuiescence quiescence;
  private final FollowerReserve reserve;
  private final LogRepair repair;

  Follower(MemberState state, String leaderId, long now) {
    super(state);
    this.quiescence = new FollowerQuiescence(state);
    this.reserve = new FollowerReserve(state);
    this.repair = new LogRepair(state);
    this.leaderId = leaderId;
    this.lastLeaderContact = now;
    // A sole voter campaigns immediately.
    this.electionDeadline = state.isLoneVoter() ? now : now + state.waits().forNewFollower();
  }

  @Override
  RoleKind kind() {
    return RoleKind.FOLLOWER;
  }

  @Override
  long deadline() {
    return electionDeadline;
  }

  /** Figure 2, followers: without a leader or a granted vote, a timeout starts a campaign. */
  @Override
  void tick(long now) {
    if (now - electionDeadline < 0) {
      return;
    }
    if (campaignsAtOnce) {
      // Overriding the voters' promises is safe: this member was the leader that they protect.
      Candidate.campaign(state, true, PlannedElections.NEW_TERM, now);
    } else if (leaderId == null && !state.isTermDurable()) {
      // The election of this term may be waiting for the write.
      electionDeadline = now + state.waits().earlyWait();
    } else if (mayCampaign(now)) {
      state.becomePreCandidate(
          leaderId == null
              ? "no leader heard"
              : "leader " + leaderId + (leaderIsGone ? " is gone" : " fell silent"),
          now);
    } else {
      // A member that does not campaign may remain a follower indefinitely, and must not keep
      // reporting a silent leader.
      forgetLeader();
      electionDeadline = now + state.waits().forLeader();
    }
  }

  /**
   * Schedules an early campaign if the leader has crashed. Followers campaign in sequence, by
   * priority and {@link CampaignOrder}; one that grants a pre-vote waits for that election.
   */
  @Override
  void onGone(String peer, long now) {
    if (!peer.equals(leaderId())) {
      return;
    }
    quiescence.end(WakeCause.LEADER_LOST);
    Eligibility eligibility = state.eligibility();
    eligibility.releaseLeader();
    long owed = eligibility.promiseRemaining(now);
    state.reached(owed > 0 ? Mark.GONE_BUT_OWED_SILENCE : Mark.LEADER_GONE);
    leaderIsGone = true;
    electionDeadline = now + owed + campaignDelay(peer);
    forgetLeader();
  }

  @Override
  boolean isQuiescent() {
    return quiescence.isQuiescent();
  }

  /** Restarts the election timer from the last ping, which is no heartbeat and earns no promise. */
  @Override
  void wake(WakeCause cause, long now) {
    livenessChanged(now);
    if (isQuiescent()) {
      long heard = now - leaderSilence(now);
      quiescence.end(cause);
      electionDeadline = heard + state.waits().forLeader();
      state.eligibility().stickToLeader(heard);
      if (cause != WakeCause.COMMAND && cause != WakeCause.READ) {
        // The leader may not have seen the cause. If it slept until this member's timeout, one
        // member without a link to it could depose it.
        state.effects().send(leaderId, PreVoteReply.wakeUp(state.term()));
      }
    }
  }

  @Override
  void livenessChanged(long now) {
    if (isQuiescent() && quiescence.isLost(leaderId)) {
      onGone(leaderId, now);
    }
  }

  @Override
  void onQuorumReachable(long now) {
    if (leaderId == null && !campaignsAtOnce) {
      state.reached(Mark.COMPANY_WITHOUT_LEADER);
      isLeaderless = true;
      electionDeadline = firstCampaignAt(now);
    }
  }

  @Override
  void preVoteGranted(String rival, long now) {
    if (campaignsEarly() || state.waits().campaignsEarly()) {
      electionDeadline = now + Math.max(electionDeadline - now, state.waits().forRival());
    }
  }

  private boolean campaignsEarly() {
    return leaderIsGone || isLeaderless;
  }

  private void forgetLeader() {
    if (leaderId() != null) {
      leaderIsSilent = true;
      state.effects().notice(new Effects.LeaderChanged(null, state.term()));
    }
  }

  /** Schedules a pre-vote for the moment at which this member's promises allow it. */
  void campaignNow(long now) {
    isLeaderless = true;
    state.eligibility().releaseLeader();
    electionDeadline = now + state.eligibility().promiseRemaining(now);
  }

  void campaignAtOnce(long now) {
    campaignsAtOnce = true;
    electionDeadline = now;
  }

  private boolean mayCampaign(long now) {
    // A promise from before a restart may outlast the timeout, and covers the node's own vote too.
    if (state.refusesVotes(now) || !state.eligibility().isElectable() || !state.mayLead(now)) {
      return false;
    }
    if (state.eligibility().isStorageStalled(now)) {
      state.reached(Mark.STALLED_DOES_NOT_CAMPAIGN);
      return false;
    }
    if (!campaignsEarly()
        && timeoutsPassed++ < state.eligibility().timeoutsToWait(state.configuration())) {
      state.reached(Mark.PRIORITY_WAITED);
      return false;
    }
    return true;
  }

  @Override
  String leaderId() {
    return leaderIsSilent ? null : leaderId;
  }

  /** Returns the time since the known leader, or during quiescence its node, was last heard. */
  long leaderSilence(long now) {
    long silence = now - lastLeaderContact;
    return isQuiescent()
        ? Math.min(silence, state.quiescence().liveness().silence(leaderId, now))
        : silence;
  }

  @Override
  void voteGranted(String candidate, long now) {
    // Give the candidate time to win and send its first heartbeat.
    electionDeadline = now + state.waits().forElection();
  }

  @Override
  void awaitVoters(long nanos, long now) {
    if (leaderId == null && !campaignsAtOnce) {
      electionDeadline = now + Math.max(electionDeadline - now, nanos);
    }
  }

  /** Figure 2, AppendEntries, steps 2 to 5. {@link RaftCore#receive} has compared the terms. */
  @Override
  void onAppendEntries(String from, AppendEntries message, long now) {
    heardLeader(from, now);
    noteLeaderCommit(message);
    reserve.note(message);
    if (!holdsPrevious(message)) {
      reply(from, refusal(message));
      return;
    }
    // Steps 3 and 4.
    store(message);
    // Step 5: commit as far as the leader has, but no entry that may differ from the leader's.
    commitTo(Math.min(message.leaderCommit(), verifiedIndex));
    reply(from, AppendEntriesReply.accepted(state.term(), acknowledgedIndex(message)));
  }

  /** Step 2: the log must have the entry before the new ones, with the same term (§5.3). */
  private boolean holdsPrevious(AppendEntries message) {
    LogView log = state.log();
    long prev = message.prevLogIndex();
    if (prev < log.firstIndex() - 1) {
      // Compacted entries are committed, and have been compared through their lineage.
      state.reached(Mark.APPEND_BELOW_LOG);
      return true;
    }
    return prev <= log.lastIndex()
        && log.matches(prev, message.prevLogTerm(), message.prevLogTermId());
  }

  /** Returns a refusal that lets the leader skip a gap or a whole term. */
  private AppendEntriesReply refusal(AppendEntries message) {
    LogView log = state.log();
    long prev = message.prevLogIndex();
    if (prev > log.lastIndex()) {
      state.reached(Mark.GAP_REFUSED);
      return AppendEntriesReply.refused(state.term(), prev, 0, log.lastIndex() + 1);
    }
    state.requireInvariant(
        prev > state.histories().markIndex(), "leader contradicts the committed entry", prev);
    // If only the ids differ, the leader's entries of that term do not match either.
    long conflictTerm = log.termAt(prev) == message.prevLogTerm() ? 0 : log.termAt(prev);
    return AppendEntriesReply.refused(
        state.term(), prev, conflictTerm, log.firstIndexOfTermAt(prev));
  }

  /** A low disk stores fewer entries. The leader then retries those that are not acknowledged. */
  private void store(AppendEntries message) {
    verifyTo(message.prevLogIndex());
    if (reserve.limits(message)) {
      reserve.select(message, this::append);
    } else {
      markOverlap(message);
      for (LogEntry entry : message.entries()) {
        append(entry);
      }
    }
  }

  /** Steps 3 and 4: a conflicting entry goes with all that follow it, and a new one is appended. */
  private void append(LogEntry entry) {
    LogView log = state.log();
    long index = entry.index();
    boolean isHeld =
        index <= log.lastIndex()
            && (index < log.firstIndex() || log.matches(index, entry.term(), entry.termId()));
    if (!isHeld && index <= log.lastIndex()) {
      state.requireInvariant(
          index > Math.max(state.histories().markIndex(), verifiedIndex),
          "leader replaces a committed or acknowledged entry",
          index);
      state.reached(Mark.CONFLICT_TRUNCATED);
      log.truncateFrom(index);
    }
    if (!isHeld) {
      log.append(entry);
    }
    verifyTo(index);
  }

  /** Until the strict restart check has passed, no acknowledgement may help to commit an entry. */
  private long acknowledgedIndex(AppendEntries message) {
    return state.handshake().strict().isPending()
        ? Math.min(verifiedIndex, message.leaderCommit())
        : verifiedIndex;
  }

  private void noteLeaderCommit(AppendEntries message) {
    if (!knowsLeaderCommit) {
      knowsLeaderCommit = true;
      state.catchUp().peerHasCommitted(message.leaderCommit(), message.term());
    }
  }

  /** Records that the log matches that of this term's leader up to the given index. */
  void verifyTo(long index) {
    verifiedIndex = Math.max(verifiedIndex, index);
  }

  private void markOverlap(AppendEntries message) {
    long last = state.log().lastIndex();
    if (!message.entries().isEmpty() && message.prevLogIndex() < last) {
      state.reached(last < message.lastIndex() ? Mark.OVERLAPPING_APPEND : Mark.DUPLICATE_APPEND);
    }
  }

  private void commitTo(long index) {
    if (index > state.commitIndex() && index > state.log().durableIndex()) {
      state.reached(Mark.COMMIT_BEFORE_DURABLE);
    }
    state.commitTo(index);
  }

  private void reply(String to, AppendEntriesReply reply) {
    state.effects().sendWhenDurable(to, reply);
  }

  /** The paper's empty AppendEntries: resets the election timer, and advances the commit index. */
  @Override
  void onHeartbeat(String from, Heartbeat message, long now) {
    heardLeader(from, now);
    commitBy(message);
    state.eligibility().promiseIf(message.leaseInUse(), now);
    state.witnesses().learn(message.safeIndex());
    repair.advance(message, verifiedIndex);
    reply(from, message, now);
  }

  /** Log matching verifies the entries up to the leader's commit index, also after a restart. */
  private void commitBy(Heartbeat message) {
    long index = message.commitIndex();
    LogView log = state.log();
    boolean isNews = index > verifiedIndex && log.contains(index);
    if (isNews && log.matches(index, message.commitTerm(), message.commitTermId())) {
      verifiedIndex = index;
    }
    if (Math.min(index, verifiedIndex) > state.commitIndex()) {
      state.reached(Mark.HEARTBEAT_COMMITTED);
    }
    // Never commit entries that are not verified against this leader's log: they may differ.
    commitTo(Math.min(message.commitIndex(), verifiedIndex));
  }

  private void reply(String to, Heartbeat message, long now) {
    boolean hasLostEntries = repair.isLossShownBy(message);
    if (state.handshake().strict().isPending() && !hasLostEntries) {
      // The reply would confirm reads, although this member may have voted in a later term.
      return;
    }
    int acknowledgement = quiescence.heard(to, message) ? HeartbeatReply.QUIESCENT : 0;
    HeartbeatReply reply =
        new HeartbeatReply(
            state.term(),
            message.sentAtNanos(),
            now,
            // Only this reply reports it: the heartbeat may be meant for an earlier directory.
            hasLostEntries ? state.term() : state.lossTerm(),
            state.features() | acknowledgement,
            state.receiveWindow().advertisedBytes(),
            state.eligibility().promiseNanos(),
            HeartbeatReply.PROTOCOL_LEVEL);
    state.effects().send(to, reply);
  }

  /**
   * Requests a snapshot fetch and reports its progress. A stale offer, for entries that are already
   * committed here, changes nothing: a snapshot never removes newer entries (§7).
   */
  @Override
  void onInstallSnapshot(String from, InstallSnapshot message, long now) {
    heardLeader(from, now);
    if (!knowsLeaderCommit && !knowsOfferedCommit && message.history().isKnown()) {
      knowsOfferedCommit = true;
      state.catchUp().peerHasCommitted(message.history().markIndex(), message.term());
    }
    if (message.isForWitness() && holdsLastOf(message)) {
      // These entries may have been committed with this witness, so it must keep them.
      verifyTo(message.lastIndex());
      commitTo(message.lastIndex());
    }
    long held = state.commitIndex();
    if (held >= message.minIndex()) {
      state.reached(Mark.SNAPSHOT_OFFER_NEEDLESS);
      state.effects().sendWhenDurable(from, InstallSnapshotReply.installed(state.term(), held));
      return;
    }
    if (state.witnesses().accepts(message)) {
      state.effects().install(from, message);
    }
    state.effects().sendWhenDurable(from, state.snapshots().progressReply());
  }

  private boolean holdsLastOf(InstallSnapshot offer) {
    long index = offer.lastIndex();
    return state.log().contains(index)
        && state.log().matches(index, offer.lastTerm(), offer.history().lineage().idAt(index));
  }

  /** Campaigns without a pre-vote, as the target of a leadership transfer (thesis 3.10). */
  @Override
  void onTimeoutNow(String from, TimeoutNow message, long now) {
    Eligibility eligibility = state.eligibility();
    boolean able =
        eligibility.isElectable()
            && state.mayLead(now)
            && !eligibility.isStorageStalled(now)
            && !eligibility.isDiskLow();
    if (from.equals(leaderId) && able) {
      state.reached(Mark.LEADERSHIP_TAKEN_OVER);
      Candidate.campaign(state, true, PlannedElections.transferFrom(from), now);
    }
  }

  private void heardLeader(String from, long now) {
    state.requireInvariant(
        leaderId == null || leaderId.equals(from), "two leaders in one term", state.term());
    if (leaderId() == null) {
      state.takeOpening();
      campaignsAtOnce = false;
      leaderId = from;
      leaderIsSilent = false;
      if (leaderIsGone) {
        state.reached(Mark.GONE_AND_HEARD_AGAIN);
        leaderIsGone = false;
      }
      isLeaderless = false;
      state.effects().notice(new Effects.LeaderChanged(from, state.term()));
    }
    timeoutsPassed = 0;
    lastLeaderContact = now;
    electionDeadline = now + state.waits().forLeader();
    state.waits().leaderFound();
    state.waits().electionSettled();
    state.eligibility().leaderFound();
    state.eligibility().stickToLeader(now);
  }
}
