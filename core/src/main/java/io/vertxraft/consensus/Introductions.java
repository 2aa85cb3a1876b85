package io.vertxraft.consensus;

import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Origin;
import java.util.Set;
import java.util.TreeSet;

/**
 * The startup handshake: what a node learns about itself from its peers. It detects a directory
 * that was restored from an older copy, which keeps its incarnation, provided that a peer which
 * remembers more answers within an election timeout. A lost disk needs no handshake, see {@link
 * Voters}.
 */
public final class Introductions {
  private final MemberState state;
  private final long startedAt;
  private long incarnation;
  private final Set<String> answers = new TreeSet<>();

  /** Whether enough others have been there to elect a leader. */
  private boolean hasCompany;

  /**
   * The last entry that this member is known to have confirmed: it votes for nobody who lacks it.
   */
  private long heldIndex;

  private long heldTerm;

  /**
   * The last entry that somebody alive knows to be committed, of whoever it is: a member that led
   * or followed before its disk was put back may have been needed for it.
   */
  private long committedIndex;

  private long committedTerm;

  /** Up to this term, this member may have voted, whatever its disk says. */
  private long spentTerm;

  /** The term in which it came out that entries are missing here; 0 for none. */
  private long lossTerm;

  Introductions(MemberState state, long incarnation, long now) {
    this.state = state;
    this.incarnation = incarnation;
    this.startedAt = now;
  }

  /** Before the first turn: messages do not say from which directory they come. */
  public void doWithoutIncarnations() {
    incarnation = 0;
  }

  /**
   * The incarnation of this member's directory; 0 if its storage has none, or messages do not carry
   * it.
   */
  public long incarnation() {
    return incarnation;
  }

  /**
   * Whether nobody has to be asked any more. A member that has nothing yet asks again and again: by
   * the time that its leader falls silent, it must know whether there is a group.
   */
  public boolean areOver(long now) {
    return incarnation == 0 || (isOver(now) && !isNew());
  }

  /** Whether all others have answered, or have had the time to. */
  public boolean isOver(long now) {
    return now - startedAt >= state.settings().electionTimeoutNanos() || haveAllAnswered();
  }

  private boolean haveAllAnswered() {
    return answers.size() >= state.configuration().members().size() - 1;
  }

  /** Whether another member has said what it knows of this one. */
  public boolean hasAnswered(String member) {
    return answers.contains(member);
  }

  /** Whether this member has nothing yet of what its group has committed. */
  public boolean isNew() {
    return state.log().lastIndex() == 0;
  }

  /** Takes the answer of a peer. */
  public void answered(String from, Origin origin, IntroductionReply reply, long now) {
    boolean wasOver = isOver(now);
    answers.add(from);
    state.bootstrap().heard(from, origin, reply.founded(), now);
    if (!wasOver) {
      learn(from, reply, now);
    }
    lookAround(now);
    state.stepped(Probe.Step.INTRODUCED);
  }

  /**
   * Has the member campaign soon, once, when enough others are there to elect a leader and nobody
   * is waited for who could know of one.
   */
  public void lookAround(long now) {
    boolean isEnough =
        Quorum.reached(
            state.configuration(), id -> id.equals(state.nodeId()) || answers.contains(id));
    if (!hasCompany && isEnough && isOver(now) && !state.bootstrap().isListening(now)) {
      hasCompany = true;
      state.role().onCompany(now);
    }
  }

  private void learn(String from, IntroductionReply reply, long now) {
    if (isNew() && reply.founded()) {
      // A copy from before its first entry may hide a promise to a leader.
      state.eligibility().promiseSilence(now);
    }
    spentTerm = Math.max(spentTerm, reply.term());
    if (reply.commitTerm() >= committedTerm && reply.commitIndex() >= committedIndex) {
      committedTerm = reply.commitTerm();
      committedIndex = reply.commitIndex();
    }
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

  /**
   * Whether this member's disk lacks what the group counts on it to have: it is a new one or an
   * older copy, and has not been given everything yet.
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

  /** Whether this member has confirmed entries that it does not have any more. */
  public boolean isBehind() {
    return !covers(state.log().lastTerm(), state.log().lastIndex(), heldTerm, heldIndex);
  }

  /** Returns whether this member may vote in a term: an older copy may hide a vote in it. */
  boolean mayVote(long term, long now) {
    return incarnation == 0 || (isOver(now) && term > spentTerm);
  }

  /**
   * Whether a log that ends with the given entry has all that this member has ever confirmed, and
   * all that was committed when it came up, as far as anybody has told it.
   */
  public boolean isCoveredBy(long lastLogTerm, long lastLogIndex) {
    return covers(lastLogTerm, lastLogIndex, heldTerm, heldIndex)
        && covers(lastLogTerm, lastLogIndex, committedTerm, committedIndex);
  }

  /** Returns whether the log has all that the peers have said it must have. */
  boolean hasAll() {
    return isCoveredBy(state.log().lastTerm(), state.log().lastIndex());
  }

  private static boolean covers(long lastTerm, long lastIndex, long term, long index) {
    return lastTerm > term || (lastTerm == term && lastIndex >= index);
  }

  /**
   * This member lacks what it has confirmed in this term. Nobody could say so when it came up, or
   * its disk was put back to before its first entry, and looks like a new one.
   */
  void lossFound() {
    if (lossTerm != state.term()) {
      state.reached(Mark.LOSS_FOUND_BY_HEARTBEAT);
      lossTerm = state.term();
    }
  }

  /**
   * What the leader is told: in the term in which the loss came out, its picture of this member is
   * void.
   */
  long lossTermFor(long term) {
    return term == lossTerm ? term : 0;
  }
}
