package io.vertxraft.consensus;

import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.InstallSnapshotReply;
import io.vertxraft.protocol.PreVoteReply;
import io.vertxraft.protocol.PreVoteRequest;
import io.vertxraft.protocol.RaftMessage;
import io.vertxraft.protocol.TimeoutNow;
import io.vertxraft.protocol.VoteReply;
import io.vertxraft.protocol.VoteRequest;

/**
 * What a member does in one role. A value that is swapped inside a turn: stepping down is atomic
 * with the message that caused it.
 *
 * <p>Each handler is called with a message of the member's own term ({@link RaftCore} has dealt
 * with other terms); the pre-vote request alone comes with any term. The default is to ignore what
 * makes no sense in a role: a late answer to a question the member no longer asks.
 */
abstract sealed class Role permits Follower, PreCandidate, Candidate, Leader {
  final MemberState state;

  Role(MemberState state) {
    this.state = state;
  }

  abstract RoleKind kind();

  /** When {@link #tick} must be called next. */
  abstract long deadline();

  /** Time has passed. */
  abstract void tick(long now);

  /** The leader of the term, as far as this role knows. */
  String leaderId() {
    return null;
  }

  /** Up to where nobody will ask for the log again that is in memory here, by all that is known. */
  long sharedIndex() {
    return Long.MAX_VALUE;
  }

  /** A message of the member's term has arrived. */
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

  /** A peer's process has ended, by all that can be seen. */
  void onGone(String peer, long now) {}

  /** This member has come up, and enough others have answered it to elect a leader. */
  void onCompany(long now) {}

  /**
   * How long this member waits for its turn to campaign if nobody leads, by all that can be seen.
   *
   * @param gone who led last, or null
   */
  final long turn(String gone) {
    Configuration voters = state.configuration();
    int before = campaignOrder().before(voters, state.nodeId(), gone);
    return state.waits().withoutLeader(state.eligibility().timeoutsToWait(voters), before);
  }

  /**
   * When this member campaigns that has just found enough others to elect a leader. If there is one
   * already, it is heard before.
   */
  final long turnInCompany(long now) {
    long heartbeats = state.introductions().isNew() ? 0 : 2 * state.settings().heartbeatNanos();
    return now + Math.max(heartbeats, state.eligibility().silenceRemaining(now)) + turn(null);
  }

  final CampaignOrder campaignOrder() {
    return new CampaignOrder(state.settings().groupId(), state.term());
  }

  /** Another member has been told that it would get this one's vote. */
  void preVoteGranted(String rival, long now) {}

  /** All writes up to {@code seq} are durable. */
  void persisted(long seq, long now) {}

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

  /** The leader wants this member to take its place. Only a follower can. */
  void onTimeoutNow(String from, TimeoutNow message, long now) {}

  void onPreVoteReply(String from, PreVoteReply reply, long now) {}

  void onVoteReply(String from, VoteReply reply, long now) {
    state.reached(Mark.LATE_VOTE_IGNORED);
  }

  /**
   * Would this member vote for {@code from} in the term of the request? Nothing changes, whatever
   * the answer (thesis 9.6). A member that hears from a leader refuses, so that one member that
   * does not cannot depose it.
   */
  final void onPreVoteRequest(String from, PreVoteRequest request, long now) {
    boolean upToDate = state.isUpToDate(request.lastLogTerm(), request.lastLogIndex());
    boolean leaderIsAlive = state.owesSilence(now);
    boolean granted =
        request.term() > state.term()
            && upToDate
            && !leaderIsAlive
            && !state.eligibility().isDamaged()
            && state.mayVote(request.term(), request.lastLogIndex(), now)
            && !state.chooses(Choice.REFUSE_PRE_VOTE);
    if (leaderIsAlive) {
      state.reached(Mark.PRE_VOTE_REFUSED_LEADER_ALIVE);
    } else if (!upToDate) {
      state.reached(Mark.PRE_VOTE_REFUSED_LOG_BEHIND);
      state.eligibility().askedByOneBehind(now);
    }
    if (granted) {
      preVoteGranted(from, now);
    }
    state.effects().send(from, new PreVoteReply(state.term(), request.term(), granted));
  }

  /**
   * Grants at most one vote per term, and only to a candidate whose log is at least as up to date
   * (§5.2, §5.4.1). A repeated request of the same candidate gets the same answer.
   */
  void onVoteRequest(String from, VoteRequest request, long now) {
    boolean free = state.votedFor() == null || state.votedFor().equals(from);
    boolean upToDate = state.isUpToDate(request.lastLogTerm(), request.lastLogIndex());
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

  /** The member has just given its vote to {@code candidate}. */
  void voteGranted(String candidate, long now) {
    state
        .becomeFollower(state.term(), null, "voted for " + candidate, now)
        .voteGranted(candidate, now);
  }
}
