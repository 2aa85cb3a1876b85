package io.vertxraft.consensus;

import io.vertxraft.consensus.format.EarlierHistories;
import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.InstallSnapshotReply;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.protocol.PreVoteReply;
import io.vertxraft.protocol.PreVoteRequest;
import io.vertxraft.protocol.RaftMessage;
import io.vertxraft.protocol.TimeoutNow;
import io.vertxraft.protocol.VoteReply;
import io.vertxraft.protocol.VoteRequest;

/**
 * The behaviour of a member in one role. The role object is replaced within a turn, so stepping
 * down is atomic with the message that caused it.
 *
 * <p>Handlers receive only messages of the member's current term, except for pre-votes; {@link
 * RaftCore} handles other terms. By default, a role ignores replies that do not apply to it, such
 * as late votes.
 */
abstract sealed class Role permits Follower, PreCandidate, Candidate, Leader {
  final MemberState state;

  Role(MemberState state) {
    this.state = state;
  }

  abstract RoleKind kind();

  /** Returns the time at which {@link #tick} is due. */
  abstract long deadline();

  /** Processes timeouts. */
  abstract void tick(long now);

  /** Returns the leader of the term, or null if it is not known. */
  String leaderId() {
    return null;
  }

  /** Returns the index up to which replication no longer needs cached entries. */
  long sharedIndex() {
    return Long.MAX_VALUE;
  }

  /** Dispatches a message of the current term. */
  final void receive(String from, RaftMessage message, long now) {
    if (message instanceof AppendEntries append) {
      onAppendEntries(from, append, now);
    } else if (message instanceof AppendEntriesReply reply) {
      onAppendEntriesReply(from, reply, now);
    } else if (message instanceof Heartbeat heartbeat) {
      onHeartbeat(from, heartbeat, now);
    } else if (message instanceof HeartbeatReply reply) {
      onHeartbeatReply(from, reply, now);
    } else if (message instanceof VoteRequest request) {
      onVoteRequest(from, request, now);
    } else if (message instanceof VoteReply reply) {
      onVoteReply(from, reply, now);
    } else if (message instanceof InstallSnapshot offer) {
      onInstallSnapshot(from, offer, now);
    } else if (message instanceof InstallSnapshotReply reply) {
      onInstallSnapshotReply(from, reply, now);
    } else if (message instanceof TimeoutNow request) {
      onTimeoutNow(from, request, now);
    }
  }

  /** Returns whether this role has stopped its timer. */
  boolean isQuiescent() {
    return false;
  }

  /** See {@link Quiescence#wake}. */
  void wake(WakeCause cause, long now) {}

  /** Called while this role is quiescent, when the {@link NodeLiveness} may have changed. */
  void livenessChanged(long now) {}

  /** Handles the apparent crash of a peer. */
  void onGone(String peer, long now) {}

  /** Called once after startup, when a quorum has answered the handshake. */
  void onQuorumReachable(long now) {}

  /**
   * Enables fast campaigns in a leaderless group, and returns the wait before this member's.
   *
   * @param gone the previous leader, or null
   */
  final long campaignDelay(String gone) {
    Configuration voters = state.configuration();
    int before = campaignOrder().before(voters, state.nodeId(), gone);
    return state.waits().withoutLeader(state.eligibility().timeoutsToWait(voters), before);
  }

  /**
   * Returns when to campaign after a quorum has answered the handshake. The delay allows an
   * existing leader to be heard first.
   */
  final long firstCampaignAt(long now) {
    long heartbeats = state.handshake().isNew() ? 0 : 2 * state.settings().heartbeatNanos();
    return now
        + Math.max(heartbeats, state.eligibility().promiseRemaining(now))
        + campaignDelay(null);
  }

  final CampaignOrder campaignOrder() {
    return new CampaignOrder(state.settings().groupId(), state.term());
  }

  /**
   * Returns whether this member's campaign waits for its own disk. It then supports no later one,
   * by which a member with a faster disk would overtake it each time.
   */
  boolean isAboutToRequestVotes() {
    return false;
  }

  /** Called when this member grants a pre-vote. */
  void preVoteGranted(String rival, long now) {}

  /** Called when term and vote have become durable, with the time that other voters may need. */
  void awaitVoters(long nanos, long now) {}

  /** Called when all writes up to {@code seq} are durable. */
  void persisted(long seq, long now) {}

  /** Figure 2, candidates: a message from the leader of the term ends the campaign. */
  void onAppendEntries(String from, AppendEntries message, long now) {
    state.reached(Mark.CANDIDATE_STEPPED_DOWN_TO_LEADER);
    state.becomeFollower(state.term(), from, "AppendEntries from " + from, now);
    state.role().onAppendEntries(from, message, now);
  }

  void onHeartbeat(String from, Heartbeat message, long now) {
    state.reached(Mark.CANDIDATE_STEPPED_DOWN_TO_LEADER);
    state.becomeFollower(state.term(), from, "heartbeat from " + from, now);
    state.role().onHeartbeat(from, message, now);
  }

  void onInstallSnapshot(String from, InstallSnapshot message, long now) {
    state.reached(Mark.CANDIDATE_STEPPED_DOWN_TO_LEADER);
    state.becomeFollower(state.term(), from, "snapshot offered by " + from, now);
    state.role().onInstallSnapshot(from, message, now);
  }

  void onInstallSnapshotReply(String from, InstallSnapshotReply reply, long now) {}

  void onAppendEntriesReply(String from, AppendEntriesReply reply, long now) {}

  void onHeartbeatReply(String from, HeartbeatReply reply, long now) {}

  /** Handles a leadership transfer to this member. Only a follower accepts it. */
  void onTimeoutNow(String from, TimeoutNow message, long now) {}

  void onPreVoteReply(String from, PreVoteReply reply, long now) {}

  void onVoteReply(String from, VoteReply reply, long now) {
    state.reached(Mark.LATE_VOTE_IGNORED);
  }

  /**
   * Replies whether this member would vote for {@code from} in the requested term, without changing
   * term or vote (thesis 9.6). A member that hears a leader refuses, so a single partitioned member
   * cannot depose it.
   */
  final void onPreVoteRequest(String from, PreVoteRequest request, long now) {
    boolean upToDate =
        isUpToDate(request.lastLogTerm(), request.lastLogIndex(), request.lineage(), now);
    boolean leaderIsAlive = state.refusesVotes(now);
    boolean granted =
        request.term() > state.term()
            && upToDate
            && !leaderIsAlive
            && !state.eligibility().isDamaged()
            && state.mayVote(request.term(), request.lastLogIndex(), now)
            && !isAboutToRequestVotes()
            && !state.chooses(Choice.REFUSE_PRE_VOTE);
    if (leaderIsAlive) {
      state.reached(Mark.PRE_VOTE_REFUSED_LEADER_ALIVE);
    } else if (!upToDate) {
      state.reached(Mark.PRE_VOTE_REFUSED_LOG_BEHIND);
      state.eligibility().askedByOutdatedCandidate(now);
    }
    if (granted) {
      preVoteGranted(from, now);
    }
    state.effects().send(from, new PreVoteReply(state.term(), request.term(), granted));
  }

  /**
   * Figure 2, RequestVote, step 2: grants at most one vote per term, and only to a candidate whose
   * log is at least as up to date (§5.2, §5.4.1). A repeated request of the same candidate gets the
   * same answer.
   */
  void onVoteRequest(String from, VoteRequest request, long now) {
    boolean free = state.votedFor() == null || state.votedFor().equals(from);
    boolean upToDate =
        isUpToDate(request.lastLogTerm(), request.lastLogIndex(), request.lineage(), now);
    boolean ready =
        from.equals(state.votedFor()) || state.mayVote(request.term(), request.lastLogIndex(), now);
    boolean granted = free && upToDate && ready && !state.eligibility().isDamaged();
    if (!free) {
      state.reached(Mark.VOTE_REFUSED_GIVEN);
    } else if (!upToDate) {
      state.reached(Mark.VOTE_REFUSED_LOG_BEHIND);
    } else if (state.votedFor() != null) {
      state.reached(Mark.VOTE_REPEATED);
    }
    if (granted) {
      state.vote(from);
      voteGranted(from, now);
    }
    state.effects().sendWhenDurable(from, new VoteReply(state.term(), granted));
  }

  /**
   * Returns whether a log that ends with the given entry is at least as up to date as the local log
   * (§5.4.1), and has the entries that are known to be committed or acknowledged.
   */
  private boolean isUpToDate(long lastLogTerm, long lastLogIndex, Lineage lineage, long now) {
    LogView log = state.log();
    boolean covers =
        lastLogTerm > log.lastTerm()
            || (lastLogTerm == log.lastTerm() && lastLogIndex >= log.lastIndex());
    return covers
        && state.handshake().isCoveredBy(lastLogTerm, lastLogIndex)
        && state.handshake().isPreferred(lastLogTerm, lastLogIndex, now)
        && state
            .histories()
            .areAllIn(EarlierHistories.ofCandidate(lineage, lastLogTerm, lastLogIndex), now);
  }

  /** Called when this member grants its vote to {@code candidate}. */
  void voteGranted(String candidate, long now) {
    state
        .becomeFollower(state.term(), null, "voted for " + candidate, now)
        .voteGranted(candidate, now);
  }
}
