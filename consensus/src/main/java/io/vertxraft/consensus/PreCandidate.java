package io.vertxraft.consensus;

import io.vertxraft.protocol.PreVoteReply;
import io.vertxraft.protocol.PreVoteRequest;

/**
 * The pre-candidate role: tests whether an election could be won, without changing any term
 * (pre-vote, thesis 9.6). A member that rejoins after a partition therefore does not depose a
 * healthy leader.
 */
final class PreCandidate extends Role {
  private final Ballots ballots;
  private long deadline;

  /** Whether members campaign in sequence, see {@link CampaignOrder}. */
  private boolean campaignsInOrder;

  /** Whether this member yields to a concurrent pre-candidate. */
  private boolean yields;

  PreCandidate(MemberState state, long now) {
    super(state);
    this.ballots = new Ballots(state);
    this.campaignsInOrder = state.waits().campaignsEarly();
    this.deadline = now + state.waits().forNextCampaign();
  }

  @Override
  RoleKind kind() {
    return RoleKind.PRE_CANDIDATE;
  }

  @Override
  long deadline() {
    return deadline;
  }

  /** Requests pre-votes from all other voters. A sole voter wins immediately. */
  void start(long now) {
    LogView log = state.log();
    PreVoteRequest request =
        new PreVoteRequest(state.term() + 1, log.lastIndex(), log.lastTerm(), log.lineage());
    state.forEachOtherVoter(voter -> state.effects().send(voter, request));
    count(state.nodeId(), state.handshake().incarnation(), true, now);
  }

  @Override
  void tick(long now) {
    if (now - deadline >= 0) {
      state.reached(Mark.PRE_VOTE_LOST);
      state.waits().preVoteFailed();
      state.becomePreCandidate("pre-vote found no majority, trying again", now);
    }
  }

  /** Retries early, because peers that have just started missed the request. */
  @Override
  void onQuorumReachable(long now) {
    campaignsInOrder = true;
    deadline = Math.min(deadline - now, firstCampaignAt(now) - now) + now;
  }

  /**
   * Yields to a rival that precedes this member. If a round trip is longer than the interval
   * between campaigns, two pre-candidates grant each other's requests, and would split the vote if
   * both continued.
   */
  @Override
  void preVoteGranted(String rival, long now) {
    if (campaignsInOrder) {
      yields |= goesFirst(rival);
      long wait = yields ? state.waits().forRival() : state.waits().earlyWait();
      deadline = now + Math.max(deadline - now, wait);
    }
  }

  private boolean goesFirst(String rival) {
    Priorities priorities = state.eligibility().priorities();
    int preference = Integer.compare(priorities.of(rival), priorities.of(state.nodeId()));
    return preference == 0 ? campaignOrder().isBefore(rival, state.nodeId()) : preference > 0;
  }

  @Override
  void onPreVoteReply(String from, PreVoteReply reply, long now) {
    if (!yields && reply.campaignTerm() == state.term() + 1) {
      count(from, state.senderIncarnation(), reply.granted(), now);
    }
  }

  private void count(String voter, long incarnation, boolean granted, long now) {
    if (ballots.add(voter, incarnation, granted) == Quorum.Tally.WON) {
      Candidate.campaign(state, false, "pre-vote won", now);
    }
  }
}
