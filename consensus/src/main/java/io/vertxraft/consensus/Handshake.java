package io.vertxraft.consensus;

import io.vertxraft.consensus.format.EarlierHistories;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.IntroductionRequest;
import io.vertxraft.protocol.LogHistory;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Origin;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The startup handshake, in which a node queries its peers to detect lost state. It detects a
 * directory that was restored from an older copy, which keeps its incarnation, provided that a peer
 * with newer knowledge answers within an election timeout. {@link StrictRestart} does without that
 * condition. A lost disk needs no handshake, see {@link Voters}.
 */
public final class Handshake {
  private final MemberState state;
  private final StrictRestart strict;
  private final long startedAt;
  private long incarnation;
  private final Set<String> answers = new TreeSet<>();

  /** Whether the directory has never been used, so that no peer can know more of it. */
  private boolean isSkipped;

  /** Whether a quorum has answered and the early campaign has been scheduled. */
  private boolean isQuorumReachable;

  /**
   * The last entry that this member is known to have acknowledged. It refuses candidates that lack
   * it.
   */
  private long heldIndex;

  private long heldTerm;

  /** The most up-to-date log of a voter that has answered, and until when it is preferred. */
  private LogHistory longest = LogHistory.UNKNOWN;

  private long preferredUntil;

  /** This member may have voted in any term up to this one, even if its disk records no vote. */
  private long spentTerm;

  /** The term in which lost entries were detected; 0 for none. */
  private long lossTerm;

  Handshake(MemberState state, long incarnation, long now) {
    this.state = state;
    this.strict = new StrictRestart(state);
    this.incarnation = incarnation;
    this.startedAt = now;
  }

  /**
   * Disables incarnations, for a transport that does not carry them. Call before the first turn.
   */
  public void doWithoutIncarnations() {
    incarnation = 0;
  }

  /** Returns the strict check, which is off unless it is required. */
  public StrictRestart strict() {
    return strict;
  }

  /** Ends the handshake of a replica that has just been created. Call before the first turn. */
  public void skip() {
    isSkipped = true;
  }

  /** Returns whether the handshake was {@linkplain #skip skipped}. */
  public boolean isSkipped() {
    return isSkipped;
  }

  /**
   * Returns the incarnation of this member's directory; 0 if storage or transport do not support
   * incarnations.
   */
  public long incarnation() {
    return incarnation;
  }

  /**
   * Returns whether the node can stop querying its peers. A node without an entry keeps querying,
   * because it must know whether a group exists by the time its election timeout expires.
   */
  public boolean areOver(long now) {
    return incarnation == 0 || (isOver(now) && !state.bootstrap().awaitsFirstEntry());
  }

  /** Returns whether all peers have answered, or an election timeout has passed since startup. */
  public boolean isOver(long now) {
    return isSkipped
        || now - startedAt >= state.settings().electionTimeoutNanos()
        || haveAllAnswered();
  }

  private boolean haveAllAnswered() {
    return answers.size() >= state.configuration().members().size() - 1;
  }

  /** Returns whether the given peer has answered the handshake. */
  public boolean hasAnswered(String member) {
    return answers.contains(member);
  }

  /** Returns whether the log is empty. */
  public boolean isNew() {
    return state.log().lastIndex() == 0;
  }

  /** Returns the request for a peer. */
  public IntroductionRequest request(long requestId, String peer, boolean founded) {
    return new IntroductionRequest(
        requestId,
        founded,
        0,
        state.histories().conflictsWith(peer),
        MembershipEntry.UNKNOWN,
        List.of(),
        state.histories().own(),
        strict.minTerm(),
        (!strict.isPending() && strict.awaited().contains(peer))
            || state.histories().neededToLead().contains(peer));
  }

  /** Processes a peer's request. */
  public void requested(String from, Origin origin, IntroductionRequest request, long now) {
    if (request.history().isKnown()) {
      state.histories().compare(from, origin, request.history(), now);
    }
    if (request.awaitsEntries() && state.leaderId() == null) {
      state.eligibility().neededToLead();
    }
    if (request.minTerm() > state.term() && !state.histories().conflictsWith(from)) {
      state.becomeFollower(
          request.minTerm(), null, from + " has restarted while a voter is silent", now);
    }
    state.stepped(Probe.Step.INTRODUCED);
  }

  /** Returns whether a request may be answered now. Otherwise its sender repeats it. */
  public boolean mayAnswer(IntroductionRequest request) {
    return request.minTerm() == 0 || state.isTermDurable();
  }

  /** Processes a peer's reply to a request of the {@linkplain StrictRestart#round first round}. */
  public void answered(String from, Origin origin, IntroductionReply reply, long now) {
    answered(from, origin, reply, 0, now);
  }

  /** Processes a peer's reply. One that shows another history has no other effect. */
  public void answered(String from, Origin origin, IntroductionReply reply, int round, long now) {
    state
        .histories()
        .compare(from, origin, EarlierHistories.of(reply), reply.leads() ? reply.term() : 0, now);
    if (state.histories().conflictsWith(from)) {
      return;
    }
    boolean wasOver = isOver(now) && !strict.isPending();
    strict.answered(from, reply, round);
    // A learner may have outlived a rollback of the voters, or have been promoted and elected.
    boolean speaksForGroup = reply.leads() || state.configuration().isVoter(from);
    if (answers.add(from) && origin.groupId() != 0 && speaksForGroup) {
      state.catchUp().peerHasCommitted(reply.commitIndex(), reply.term());
    }
    state.bootstrap().heard(from, origin, reply.founded(), now);
    if (!wasOver) {
      learn(from, reply, now);
    }
    lookAround(now);
    state.stepped(Probe.Step.INTRODUCED);
  }

  /**
   * Advances the strict check, and schedules one early campaign, once a quorum has answered and the
   * handshake is over.
   */
  public void lookAround(long now) {
    strict.advance(isOver(now), now);
    boolean isEnough =
        !strict.isPending()
            && Quorum.reached(
                state.configuration(), id -> id.equals(state.nodeId()) || answers.contains(id));
    if (!isQuorumReachable && isEnough && isOver(now)) {
      isQuorumReachable = true;
      state.role().onQuorumReachable(now);
    }
  }

  private void learn(String from, IntroductionReply reply, long now) {
    if (isNew() && reply.founded()) {
      // A copy from before the first entry may hide a lease promise.
      state.eligibility().promiseLease(now);
    }
    spentTerm = Math.max(spentTerm, reply.term());
    prefer(from, reply, now);
    if (reply.term() > state.term()) {
      state.becomeFollower(reply.term(), null, "that term is known at " + from, now);
    }
    boolean more =
        reply.heldTerm() > heldTerm
            || (reply.heldTerm() == heldTerm && reply.heldIndex() > heldIndex);
    if (more) {
      heldTerm = reply.heldTerm();
      heldIndex = reply.heldIndex();
      if (isBehind() && !isNew()) {
        state.reached(Mark.OLDER_COPY_FOUND);
        lossTerm = Math.max(state.term(), reply.term());
        state.effects().notice(new Effects.OlderCopyFound(from, heldIndex));
      }
    }
  }

  private void prefer(String from, IntroductionReply reply, long now) {
    LogHistory theirs = reply.history();
    Priorities priorities = state.eligibility().priorities();
    if (reply.counts()
        && priorities.of(from) > 0
        && state.histories().isComparable(theirs)
        && covers(theirs.lastTerm(), theirs.lastIndex(), longest.lastTerm(), longest.lastIndex())) {
      long levels = state.configuration().voters().stream().map(priorities::of).distinct().count();
      longest = theirs;
      preferredUntil = now + 2 * (levels + 1) * state.settings().electionTimeoutNanos();
    }
  }

  /**
   * Returns whether a log is as up to date as those of the voters that have answered, or these have
   * had their time to campaign. Their entries beyond a stale commit mark may be acknowledged ones
   * that this member has lost.
   */
  boolean isPreferred(long lastLogTerm, long lastLogIndex, long now) {
    return covers(lastLogTerm, lastLogIndex, longest.lastTerm(), longest.lastIndex())
        || now - preferredUntil >= 0;
  }

  /**
   * Returns whether this member's directory lacks entries that the group expects it to hold: it is
   * a replacement or an older copy, and has not caught up yet.
   */
  public boolean hasForgotten() {
    MembershipEntry newest = state.log().memberships().inForce();
    MembershipEntry.Member self = newest.member(state.nodeId());
    boolean isCountedOn =
        newest.isKnown()
            ? self != null && !self.isLeaving() && self.arrival() != MembershipEntry.Arrival.NEW
            : state.configuration().isMember(state.nodeId());
    if (incarnation == 0 || !isCountedOn) {
      return false;
    }
    boolean isOtherDirectory =
        self != null
            && (self.arrival() == MembershipEntry.Arrival.REPLACED
                || (self.incarnation() != MembershipEntry.Member.ABSENT
                    && !self.matches(incarnation)));
    return isOtherDirectory || isBehind() || (isNew() && state.bootstrap().knowsOfGroup());
  }

  /** Returns whether this member has acknowledged entries that it no longer holds. */
  public boolean isBehind() {
    return !covers(state.log().lastTerm(), state.log().lastIndex(), heldTerm, heldIndex);
  }

  /** Returns whether this member may vote in a term: an older copy may hide a vote in it. */
  boolean mayVote(long term, long now) {
    return incarnation == 0 || (isOver(now) && term > spentTerm);
  }

  /**
   * Returns whether a log that ends with the given entry covers the entries that this member may
   * have acknowledged, according to its peers.
   */
  public boolean isCoveredBy(long lastLogTerm, long lastLogIndex) {
    return covers(lastLogTerm, lastLogIndex, heldTerm, heldIndex)
        && strict.isCoveredBy(lastLogTerm, lastLogIndex);
  }

  /** Returns whether the local log covers the entries that peers reported. */
  boolean hasAll() {
    return isCoveredBy(state.log().lastTerm(), state.log().lastIndex())
        && state.histories().holdsAll();
  }

  static boolean covers(long lastTerm, long lastIndex, long term, long index) {
    return lastTerm > term || (lastTerm == term && lastIndex >= index);
  }

  /**
   * Returns {@code term} if a loss was detected in it, else 0. It informs the leader that this
   * member's acknowledgements of that term are invalid.
   */
  long lossTermFor(long term) {
    return term == lossTerm ? term : 0;
  }
}
