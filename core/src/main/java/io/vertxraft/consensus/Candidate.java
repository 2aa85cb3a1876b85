package io.vertxraft.consensus;

import io.vertxraft.protocol.VoteReply;
import io.vertxraft.protocol.VoteRequest;

/**
 * Campaigns in a term of its own (§5.2).
 *
 * <p>Its own vote counts only once it is durable: a lone voter that led before would, after a
 * crash, lead the same term again with another log.
 */
final class Candidate extends Role {
  private final Ballots ballots;
  private long deadline;
  private long ownVoteSeq;

  Candidate(MemberState state, long now) {
    super(state);
    this.ballots = new Ballots(state);
    this.deadline = now + state.waits().forLeader();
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
   * Asks all other voters, as soon as the vote for itself is durable.
   *
   * @param transfer whether the leader has asked for this campaign
   */
  void start(boolean transfer) {
    LogView log = state.log();
    VoteRequest request = new VoteRequest(state.term(), log.lastIndex(), log.lastTerm(), transfer);
    state.forEachOtherVoter(voter -> state.effects().sendWhenDurable(voter, request));
    ownVoteSeq = state.nextWriteSeq();
  }

  @Override
  void tick(long now) {
    if (now - deadline >= 0) {
      state.reached(Mark.VOTE_SPLIT);
      state.becomePreCandidate("election of term " + state.term() + " was not decided", now);
    }
  }

  @Override
  void persisted(long seq, long now) {
    if (seq >= ownVoteSeq) {
      count(state.nodeId(), state.introductions().incarnation(), true, now);
    }
  }

  @Override
  void onVoteReply(String from, VoteReply reply, long now) {
    if (!reply.granted()) {
      refused(now);
    }
    count(from, state.senderIncarnation(), reply.granted(), now);
  }

  /** The votes may be split. Silence alone says nothing: disks and network may be slow. */
  private void refused(long now) {
    if (state.waits().isPrompt()) {
      deadline = now + Math.min(deadline - now, state.waits().forNextCampaign());
    }
  }

  private void count(String voter, long incarnation, boolean granted, long now) {
    switch (ballots.add(voter, incarnation, granted)) {
      case WON -> state.becomeLeader(now);
      case LOST -> state.becomeFollower(state.term(), null, "election lost", now);
      case PENDING -> {}
    }
  }
}
