package io.vertxraft.consensus;

import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import java.util.Map;

/**
 * A leader's proof that it still leads: rounds of heartbeats and their answers. Check quorum, the
 * lease and reads all live on it, and all count an answer from the time its question was sent.
 */
final class HeartbeatRounds {
  private final MemberState state;
  private final Map<String, Progress> followers;
  private final long firstOwnIndex;
  private final long startedAt;
  private final Lease lease;
  private final ReadQueue reads = new ReadQueue();

  /** Send time of the newest round, which names it: strictly increasing. */
  private long lastSentAt;

  HeartbeatRounds(
      MemberState state, Map<String, Progress> followers, long firstOwnIndex, long now) {
    this.state = state;
    this.followers = followers;
    this.firstOwnIndex = firstOwnIndex;
    this.startedAt = now;
    this.lastSentAt = now - 1;
    this.lease = new Lease(state.settings());
    if (state.isLoneVoter() || state.leadership().usesLease()) {
      // Later than the rounds of earlier leaderships, before the first one of this.
      lease.begin(-1);
    }
    if (state.isLoneVoter()) {
      renewLease(now);
    }
  }

  /** Starts a round of heartbeats. */
  void sendRound(long now) {
    lastSentAt = Math.max(now, lastSentAt + 1);
    for (Progress follower : followers.values()) {
      // Never beyond what the follower is known to hold: it may still have other entries there.
      long held = Math.min(state.commitIndex(), follower.matchIndex());
      // Of entries that are gone the term is not known; they tell the follower nothing new either.
      long commit = state.log().contains(held) ? held : 0;
      follower.commitTold(commit, lastSentAt);
      state
          .effects()
          .send(
              follower.nodeId(),
              new Heartbeat(
                  state.term(),
                  commit,
                  commit == 0 ? 0 : state.log().termAt(commit),
                  lastSentAt,
                  follower.isDamaged() ? healIndex() : 0,
                  lease.isInUse()));
    }
    confirmReads();
  }

  /**
   * Whoever holds the log up to here holds all that earlier leaders committed, and all that this
   * one has committed by counting it; 0 while this leader does not know the commit index itself.
   */
  private long healIndex() {
    return state.commitIndex() >= firstOwnIndex ? state.commitIndex() : 0;
  }

  /** A follower has answered a round. */
  void answered(Progress follower, HeartbeatReply reply, long now) {
    if (reply.sentAtNanos() - lastSentAt > 0) {
      return;
    }
    boolean wasSuspect = follower.isClockSuspect();
    follower.heard(reply.sentAtNanos(), reply.clockNanos(), reply.promiseNanos(), now);
    if (!wasSuspect && follower.isClockSuspect()) {
      state.reached(Mark.CLOCK_SUSPECTED);
    }
    renewLease(now);
    confirmReads();
  }

  /** Check quorum. */
  boolean quorumIsAlive(long now) {
    return state
            .voters()
            .reachedValue(1, followers, follower -> isAlive(follower.nodeId(), now) ? 1 : 0)
        > 0;
  }

  /** Whether a member has answered what was sent within an election timeout. */
  boolean isAlive(String id, long now) {
    return id.equals(state.nodeId())
        || now - followers.get(id).lastContact() < state.settings().electionTimeoutNanos();
  }

  /**
   * Nanoseconds since the newest round that a quorum has answered was sent; -1 if none was, or if
   * the clock may have stood still since.
   */
  long quorumContactAge(long now) {
    long since = answeredSince();
    return since < 0 || lease.isVoid(since) ? -1 : now - startedAt - since;
  }

  /** When the newest round that a quorum has answered was sent, counted from the election. */
  private long answeredSince() {
    return state
        .voters()
        .reachedValue(
            lastSentAt - startedAt, followers, follower -> follower.contactSince(startedAt));
  }

  // --- reads ------------------------------------------------------------------------------------

  void read(long id, boolean byLease, long now) {
    if (byLease && lease(now).kind() == LeaseState.Kind.VALID) {
      state.reached(Mark.LEASE_READ);
      state.effects().read(id, state.commitIndex());
    } else if (state.commitIndex() < firstOwnIndex) {
      state.reached(Mark.READ_WAITED_FOR_OWN_TERM);
      reads.addBeforeOwnTerm(id);
    } else {
      if (byLease) {
        state.reached(Mark.LEASE_NOT_VALID);
      }
      reads.add(id, state.commitIndex(), lastSentAt);
    }
  }

  void committed() {
    if (state.commitIndex() >= firstOwnIndex) {
      reads.ownTermCommitted(state.commitIndex(), lastSentAt);
    }
  }

  /** Starts a round if reads wait for one; those that come while it is under way share the next. */
  void startRoundForReads(long now) {
    if (reads.needsRound(lastSentAt) && !reads.isRoundUnderWay(lastSentAt)) {
      sendRound(now);
    }
  }

  private void confirmReads() {
    if (reads.isEmpty()) {
      return;
    }
    long since = answeredSince();
    if (since >= 0) {
      int before = reads.size();
      reads.confirmed(startedAt + since, state.effects());
      if (reads.size() < before) {
        state.reached(Mark.READ_CONFIRMED);
      }
    }
  }

  void refuseReads() {
    if (reads.size() > 0) {
      state.reached(Mark.READ_LOST_LEADER);
    }
    reads.refuseAll(state.effects());
  }

  // --- lease ------------------------------------------------------------------------------------

  /** Computes the lease from the promises of the voters that count now. */
  void renewLease(long now) {
    lease.renew(state.voters(), followers, startedAt, now);
  }

  /** Somebody relies on the lease from now on: it begins with the next round. */
  void useLease() {
    if (!lease.isInUse()) {
      state.reached(Mark.LEASE_TAKEN_UP);
      lease.begin(lastSentAt - startedAt);
    }
  }

  LeaseState lease(long now) {
    if (state.isLoneVoter()) {
      // Nobody else can lead; but a process that stood still should look at the clock again.
      renewLease(now);
    }
    LeaseState.Kind kind;
    if (lease.isGivenUp()) {
      kind = LeaseState.Kind.DISABLED;
    } else if (!lease.isInUse()) {
      kind = LeaseState.Kind.UNUSED;
    } else if (!state.isReady() || !lease.isHeld()) {
      kind = LeaseState.Kind.NOT_READY;
    } else {
      kind = lease.isValid(now) ? LeaseState.Kind.VALID : LeaseState.Kind.EXPIRED;
    }
    return new LeaseState(kind, state.term(), lease.until());
  }

  /**
   * This member's clock may have stood still while those of the others went on, and their promises
   * ran out: only rounds that are sent from now on count.
   */
  void clockStoodStill() {
    if (!state.isLoneVoter()) {
      lease.clockStoodStill(lastSentAt - startedAt);
      followers.values().forEach(Progress::clockStoodStill);
    }
  }

  /** From now on another member may be elected at any time in spite of promises. */
  void giveUpLease() {
    lease.giveUp();
  }
}
