package io.vertxraft.consensus;

import io.vertxraft.protocol.PreVoteReply;
import io.vertxraft.protocol.PreVoteRequest;

/**
 * Asks whether an election could be won, without touching anybody's term (thesis 9.6). A member
 * that was cut off comes back without deposing a leader that works.
 */
final class PreCandidate extends Role {
  private final Ballots ballots;
  private long deadline;

  /** Whether the members campaign one after the other. */
  private boolean takesTurns;

  /** Whether another one that asks at the same time goes first. */
  private boolean givesWay;

  PreCandidate(MemberState state, long now) {
    super(state);
    this.ballots = new Ballots(state);
    this.takesTurns = state.waits().isPrompt();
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

  /** Asks all other voters; a lone voter needs nobody's consent. */
  void start(long now) {
    LogView log = state.log();
    PreVoteRequest request = new PreVoteRequest(state.term() + 1, log.lastIndex(), log.lastTerm());
    state.forEachOtherVoter(voter -> state.effects().send(voter, request));
    count(state.nodeId(), state.introductions().incarnation(), true, now);
  }

  @Override
  void tick(long now) {
    if (now - deadline >= 0) {
      state.reached(Mark.PRE_VOTE_LOST);
      state.becomePreCandidate("pre-vote found no majority, trying again", now);
    }
  }

  /** Who was not there yet has not heard the question. */
  @Override
  void onCompany(long now) {
    takesTurns = true;
    deadline = Math.min(deadline - now, turnInCompany(now) - now) + now;
  }

  /**
   * Where a question takes longer than a turn, two ask at once and grant each other. If both went
   * on, they would split the votes.
   */
  @Override
  void preVoteGranted(String rival, long now) {
    if (takesTurns) {
      givesWay |= goesFirst(rival);
      long wait = givesWay ? state.waits().forRival() : state.waits().prompt();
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
    if (!givesWay && reply.campaignTerm() == state.term() + 1) {
      count(from, state.senderIncarnation(), reply.granted(), now);
    }
  }

  private void count(String voter, long incarnation, boolean granted, long now) {
    if (ballots.add(voter, incarnation, granted) == Quorum.Tally.WON) {
      state.becomeCandidate(false, "pre-vote won", now);
    }
  }
}
