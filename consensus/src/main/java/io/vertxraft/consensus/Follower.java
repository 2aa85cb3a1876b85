package io.vertxraft.consensus;

import io.vertxraft.consensus.compat.PeerCapability;
import io.vertxraft.consensus.compat.PlannedElections;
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

  /** The first index that this term's leader has required of a corrupt log; 0 for none. */
  private long healIndex;

  /** The last entry for the {@link DiskReserve} that this term's leader has sent; 0 for none. */
  private long reserveIndex;

  private final FollowerQuiescence quiescence;

  Follower(MemberState state, String leaderId, long now) {
    super(state);
    this.quiescence = new FollowerQuiescence(state);
    this.leaderId = leaderId;
    this.lastLeaderContact = now;
    // A sole voter campaigns immediately.
    this.electionDeadline = state.isLoneVoter() ? now : now + state.waits().forNextCampaign();
  }

  @Override
  RoleKind kind() {
    return RoleKind.FOLLOWER;
  }

  @Override
  long deadline() {
    return electionDeadline;
  }

  @Override
  void tick(long now) {
    if (now - electionDeadline < 0) {
      return;
    }
    if (campaignsAtOnce) {
      // Overriding the voters' promises is safe: this member was the leader that they protect.
      state.becomeCandidate(true, PlannedElections.NEW_TERM, now);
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
    eligibility.endSilence();
    long owed = eligibility.silenceRemaining(now);
    state.reached(owed > 0 ? Mark.GONE_BUT_OWED_SILENCE : Mark.LEADER_GONE);
    leaderIsGone = true;
    electionDeadline = now + owed + turn(peer);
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
      state.eligibility().keepSilent(heard);
      if (cause != WakeCause.COMMAND && cause != WakeCause.READ) {
        // The leader may not have seen the cause. If it slept until this member's timeout, one
        // member without a link to it could depose it. A refusal wakes it, and changes nothing.
        state.effects().send(leaderId, new PreVoteReply(state.term(), state.term(), false));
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
  void onCompany(long now) {
    if (leaderId == null && !campaignsAtOnce) {
      state.reached(Mark.COMPANY_WITHOUT_LEADER);
      isLeaderless = true;
      electionDeadline = turnInCompany(now);
    }
  }

  @Override
  void preVoteGranted(String rival, long now) {
    if (isPrompt() || state.waits().isPrompt()) {
      electionDeadline = now + Math.max(electionDeadline - now, state.waits().forRival());
    }
  }

  private boolean isPrompt() {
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
    state.eligibility().endSilence();
    electionDeadline = now + state.eligibility().silenceRemaining(now);
  }

  void campaignAtOnce(long now) {
    campaignsAtOnce = true;
    electionDeadline = now;
  }

  private boolean mayCampaign(long now) {
    // A promise from before a restart may outlast the timeout, and covers the node's own vote too.
    if (state.owesSilence(now) || !state.eligibility().isElectable() || !state.mayLead(now)) {
      return false;
    }
    if (state.eligibility().isStorageStalled(now)) {
      state.reached(Mark.STALLED_DOES_NOT_CAMPAIGN);
      return false;
    }
    if (!isPrompt()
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
    electionDeadline = now + state.waits().forLeader();
  }

  @Override
  void onAppendEntries(String from, AppendEntries message, long now) {
    heardLeader(from, now);
    if (!knowsLeaderCommit) {
      knowsLeaderCommit = true;
      state.peerHasCommitted(message.leaderCommit(), message.term());
    }
    LogView log = state.log();
    long prev = message.prevLogIndex();
    noteReserveEntries(message);
    if (prev > log.lastIndex()) {
      state.reached(Mark.GAP_REFUSED);
      reply(from, AppendEntriesReply.refused(state.term(), prev, 0, log.lastIndex() + 1));
      return;
    }
    if (prev >= log.firstIndex() - 1
        && !log.matches(prev, message.prevLogTerm(), message.prevLogTermId())) {
      refuseConflict(from, prev, message.prevLogTerm());
      return;
    }
    if (prev < log.firstIndex() - 1) {
      // Compacted entries are committed, and have been compared through their lineage.
      state.reached(Mark.APPEND_BELOW_LOG);
    }
    if (state.eligibility().isShortOfRoom() && message.lastIndex() > log.lastIndex()) {
      // The logs match, so do not refuse. The leader retries the unacknowledged entries.
      state.reached(Mark.NO_ROOM_FOR_ENTRIES);
      verifiedIndex = Math.max(verifiedIndex, prev);
      takeIntoReserve(message);
    } else {
      takeAll(message);
    }
    commitTo(Math.min(message.leaderCommit(), verifiedIndex));
    // Until the strict check has passed, no acknowledgement may help to commit an entry.
    long limit =
        state.introductions().strict().isPending() ? message.leaderCommit() : verifiedIndex;
    reply(from, AppendEntriesReply.accepted(state.term(), Math.min(verifiedIndex, limit)));
  }

  /**
   * Records that the log is committed up to the given index, and so matches every later leader's.
   */
  void verifyTo(long committed) {
    verifiedIndex = Math.max(verifiedIndex, committed);
  }

  private void noteReserveEntries(AppendEntries message) {
    if (state.eligibility().usesReserve()) {
      for (LogEntry entry : message.entries()) {
        if (DiskReserve.isFor(entry)) {
          reserveIndex = Math.max(reserveIndex, entry.index());
        }
      }
    }
  }

  /**
   * Stores the entries that the reserve is for, and the uncommitted commands before them. A quorum
   * holds the committed ones, so no data member has to catch up within its reserve. A witness does,
   * because it may be all that is left for a quorum.
   */
  private void takeIntoReserve(AppendEntries message) {
    long bytesLeft = state.eligibility().reserve().appendBytesMax();
    for (LogEntry entry : message.entries()) {
      boolean isHeld = entry.index() <= state.log().lastIndex();
      boolean isNeeded =
          isHeld
              || state.witnesses().isLocal()
              || entry.index() > message.leaderCommit()
              || DiskReserve.isFor(entry);
      bytesLeft -= isHeld ? 0 : entry.encodedBytes();
      if (entry.index() > reserveIndex || !isNeeded || bytesLeft < 0) {
        return;
      }
      if (state.witnesses().isLocal() && !isHeld) {
        state.reached(Mark.WITNESS_RESERVE_USED);
      }
      take(entry);
      verifiedIndex = Math.max(verifiedIndex, entry.index());
    }
  }

  private void takeAll(AppendEntries message) {
    markOverlap(message);
    for (LogEntry entry : message.entries()) {
      take(entry);
    }
    verifiedIndex = Math.max(verifiedIndex, message.lastIndex());
  }

  private void markOverlap(AppendEntries message) {
    long last = state.log().lastIndex();
    if (!message.entries().isEmpty() && message.prevLogIndex() < last) {
      state.reached(last < message.lastIndex() ? Mark.OVERLAPPING_APPEND : Mark.DUPLICATE_APPEND);
    }
  }

  private void refuseConflict(String from, long prev, long leaderTerm) {
    LogView log = state.log();
    state.requireInvariant(
        prev > state.histories().markIndex(), "leader contradicts the committed entry", prev);
    // If only the ids differ, the leader's entries of that term do not match either.
    long conflictTerm = log.termAt(prev) == leaderTerm ? 0 : log.termAt(prev);
    long first = log.firstIndexOfTermAt(prev);
    reply(from, AppendEntriesReply.refused(state.term(), prev, conflictTerm, first));
  }

  /** Appends one entry, after truncating a conflicting suffix (§5.3). */
  private void take(LogEntry entry) {
    LogView log = state.log();
    if (entry.index() <= log.lastIndex()) {
      if (entry.index() < log.firstIndex()
          || log.matches(entry.index(), entry.term(), entry.termId())) {
        return;
      }
      state.requireInvariant(
          entry.index() > Math.max(state.histories().markIndex(), verifiedIndex),
          "leader replaces a committed or acknowledged entry",
          entry.index());
      state.reached(Mark.CONFLICT_TRUNCATED);
      log.truncateFrom(entry.index());
    }
    log.append(entry);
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

  @Override
  void onHeartbeat(String from, Heartbeat message, long now) {
    heardLeader(from, now);
    if (message.leaseInUse()) {
      state.eligibility().promiseSilence(now);
    }
    // The leader never sends a commit index beyond this member's acknowledgements in this term.
    long told = message.commitIndex();
    boolean hasLostEntries =
        told > state.log().lastIndex()
            || (message.commitTermId() != 0
                && state
                    .log()
                    .lineage()
                    .contradicts(told, message.commitTerm(), message.commitTermId()));
    if (hasLostEntries) {
      state.reached(Mark.LOSS_FOUND_BY_HEARTBEAT);
    }
    verifyBy(message);
    state.witnesses().learn(message.safeIndex());
    if (Math.min(message.commitIndex(), verifiedIndex) > state.commitIndex()) {
      state.reached(Mark.HEARTBEAT_COMMITTED);
    }
    // Never commit entries that are not verified against this leader's log: they may differ.
    commitTo(Math.min(message.commitIndex(), verifiedIndex));
    healIndex = healIndex == 0 ? message.healIndex() : healIndex;
    if (healIndex > 0) {
      state.healBy(healIndex, Math.min(verifiedIndex, state.log().durableIndex()));
    }
    if (state.introductions().strict().isPending() && !hasLostEntries) {
      // The reply would confirm reads, although this member may have voted in a later term.
      return;
    }
    int acknowledgement = quiescence.heard(from, message) ? HeartbeatReply.QUIESCENT : 0;
    state
        .effects()
        .send(
            from,
            new HeartbeatReply(
                state.term(),
                message.sentAtNanos(),
                now,
                // Only this reply reports it: the heartbeat may be meant for an earlier directory.
                hasLostEntries ? state.term() : state.lossTerm(),
                state.features() | acknowledgement,
                state.receiveWindow().advertisedBytes(),
                state.eligibility().promiseNanos(),
                PeerCapability.ANNOUNCED));
  }

  /** Advances the verified index by log matching, which also works after a restart (§5.3). */
  private void verifyBy(Heartbeat message) {
    long commitIndex = message.commitIndex();
    LogView log = state.log();
    boolean news = commitIndex > verifiedIndex && log.contains(commitIndex);
    if (news && log.matches(commitIndex, message.commitTerm(), message.commitTermId())) {
      verifiedIndex = commitIndex;
    }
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
      state.peerHasCommitted(message.history().markIndex(), message.term());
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
            && !eligibility.isShortOfRoom();
    if (from.equals(leaderId) && able) {
      state.reached(Mark.LEADERSHIP_TAKEN_OVER);
      state.becomeCandidate(true, PlannedElections.transferFrom(from), now);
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
    state.eligibility().leaderFound();
    state.eligibility().keepSilent(now);
  }
}
