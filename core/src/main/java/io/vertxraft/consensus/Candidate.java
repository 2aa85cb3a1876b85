package io.vertxraft.consensus;

import io.vertxraft.protocol.VoteReply;
import io.vertxraft.protocol.VoteRequest;
import java.util.Map;
import java.util.TreeMap;

/**
 * Campaigns in a term of its own (§5.2).
 *
 * <p>Its own vote counts only once it is durable: a lone voter that led before would, after a
 * crash, lead the same term again with another log.
 */
final class Candidate extends Role {
  private final Map<String, Boolean> votes = new TreeMap<>();
  private long deadline;
  private long ownVoteSeq;

  Candidate(MemberState state, long now) {
    super(state);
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
      count(state.nodeId(), true, now);
    }
  }

  @Override
  void onVoteReply(String from, VoteReply reply, long now) {
    if (state.countsSender(from)) {
      if (!reply.granted()) {
        refused(now);
      }
      count(from, reply.granted(), now);
    }
  }

  /** The votes may be split. Silence alone says nothing: disks and network may be slow. */
  private void refused(long now) {
    if (state.waits().isPrompt()) {
      deadline = now + Math.min(deadline - now, state.waits().forNextCampaign());
    }
  }

  private void count(String voter, boolean granted, long now) {
    // A refusal may answer an older request and arrive late; a vote of this term stays given.
    votes.merge(voter, granted, Boolean::logicalOr);
    switch (Quorum.tally(state.configuration(), votes)) {
      case WON -> state.becomeLeader(now);
      case LOST -> state.becomeFollower(state.term(), null, "election lost", now);
      case PENDING -> {}
    }
  }
}
