package io.vertxraft.consensus;

import io.vertxraft.protocol.VoteReply;
import io.vertxraft.protocol.VoteRequest;

/**
 * The candidate role: campaigns in a new term (§5.2).
 *
 * <p>The candidate's own vote counts only once it is durable. Otherwise a sole voter could crash
 * and then lead the same term again with a different log.
 */
final class Candidate extends Role {
  private final Ballots ballots;
  private long deadline;
  private long ownVoteSeq;

  private Candidate(MemberState state, long deadline) {
    super(state);
    this.ballots = new Ballots(state);
    this.deadline = deadline;
  }

  @Override
  RoleKind kind() {
    return RoleKind.CANDIDATE;
  }

  @Override
  long deadline() {
    return deadline;
  }

  /**
   * Starts an election. Figure 2, candidates: increment the term, vote for itself, reset the
   * election timer, and request the other votes. {@link Role#onAppendEntries} ends the campaign if
   * another member wins.
   *
   * @param transfer whether the previous leader requested this campaign
   */
  static void campaign(MemberState state, boolean transfer, String cause, long now) {
    state.incrementTerm();
    state.vote(state.nodeId());
    Candidate candidate = new Candidate(state, now + state.waits().forElection());
    state.changeRole(candidate, cause);
    candidate.requestVotes(transfer);
  }

  /** The requests leave once the candidate's own vote is durable. */
  private void requestVotes(boolean transfer) {
    LogView log = state.log();
    VoteRequest request =
        new VoteRequest(state.term(), log.lastIndex(), log.lastTerm(), transfer, log.lineage());
    state.forEachOtherVoter(voter -> state.effects().sendWhenDurable(voter, request));
    ownVoteSeq = state.nextWriteSeq();
  }

  /** Figure 2, candidates: after an election timeout, a new election begins, with a pre-vote. */
  @Override
  void tick(long now) {
    if (now - deadline >= 0 && isAboutToRequestVotes()) {
      deadline = now + state.waits().earlyWait();
    } else if (now - deadline >= 0) {
      state.reached(Mark.VOTE_SPLIT);
      state.becomePreCandidate("election of term " + state.term() + " was not decided", now);
    }
  }

  @Override
  boolean isAboutToRequestVotes() {
    return !state.isTermDurable();
  }

  @Override
  void awaitVoters(long nanos, long now) {
    deadline = now + Math.max(deadline - now, nanos);
  }

  @Override
  void persisted(long seq, long now) {
    if (seq >= ownVoteSeq) {
      count(state.nodeId(), state.handshake().incarnation(), true, now);
    }
  }

  @Override
  void onVoteReply(String from, VoteReply reply, long now) {
    if (!reply.granted()) {
      refused(now);
    }
    count(from, state.senderIncarnation(), reply.granted(), now);
  }

  /**
   * Shortens the wait after a refusal, which suggests a split vote. A missing reply does not,
   * because disks and network may be slow.
   */
  private void refused(long now) {
    if (state.waits().campaignsEarly()) {
      deadline = now + Math.min(deadline - now, state.waits().forNextCampaign());
    }
  }

  /** Figure 2, candidates: the votes of a majority make the leader. */
  private void count(String voter, long incarnation, boolean granted, long now) {
    switch (ballots.add(voter, incarnation, granted)) {
      case WON -> state.becomeLeader(now);
      case LOST -> state.becomeFollower(state.term(), null, "election lost", now);
      case PENDING -> {}
    }
  }
}
