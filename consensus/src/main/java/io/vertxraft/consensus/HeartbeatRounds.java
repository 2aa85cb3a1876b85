package io.vertxraft.consensus;

import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import java.util.Map;

/**
 * Confirms leadership by rounds of heartbeats, for check quorum, the lease and ReadIndex. All three
 * count a reply from the time at which its heartbeat was sent.
 */
final class HeartbeatRounds {
  private final MemberState state;
  private final Map<String, Progress> followers;
  private final long firstOwnIndex;
  private final long startedAt;
  private final Lease lease;
  private final ReadQueue reads = new ReadQueue();

  /** Send time of the latest round. It increases strictly, and so identifies the round. */
  private long lastSentAt;

  /** See {@link Heartbeat#quiesceIndex()}. */
  private long quiesceIndex;

  HeartbeatRounds(
      MemberState state, Map<String, Progress> followers, long firstOwnIndex, long now) {
    this.state = state;
    this.followers = followers;
    this.firstOwnIndex = firstOwnIndex;
    this.startedAt = now;
    this.lastSentAt = now - 1;
    this.lease = new Lease(state.settings());
    if (state.isLoneVoter() || state.leadership().usesLease(now)) {
      // -1 lies after the rounds of earlier terms and before the first round of this term.
      lease.begin(-1);
    }
    if (state.isLoneVoter()) {
      renewLease(now);
    }
  }

  /** Starts a round of heartbeats. */
  void sendRound(long now) {
    lastSentAt = Math.max(now, lastSentAt + 1);
    long safeIndex = state.witnesses().safeIndex(followers);
    for (Progress follower : followers.values()) {
      // Cap at the match index: beyond it, the follower may have conflicting entries.
      long held = Math.min(state.commitIndex(), follower.matchIndex());
      // The term of a compacted entry is unknown, and its commit is no news to the follower.
      // Another directory would report the entries of its predecessor as lost.
      long commit = state.log().contains(held) && !follower.isSuperseded() ? held : 0;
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
                  lease.isInUse(),
                  quiesceIndex,
                  state.log().lineage().idAt(commit),
                  safeIndex > 0 && state.witnesses().contains(follower.nodeId()) ? safeIndex : 0));
    }
    confirmReads();
  }

  /**
   * Returns the index up to which a corrupt follower must hold the log to count again. It covers
   * the commits of earlier leaders and any that counted this follower. Returns 0 until an entry of
   * this term is committed.
   */
  private long healIndex() {
    return state.commitIndex() >= firstOwnIndex ? state.commitIndex() : 0;
  }

  /** Sets what later rounds request, and returns the send time of the latest round. */
  long requestQuiescence(long index) {
    quiesceIndex = index;
    return lastSentAt;
  }

  boolean hasReads() {
    return reads.size() > 0;
  }

  /** Records a heartbeat reply. */
  void answered(Progress follower, HeartbeatReply reply, long now) {
    if (reply.sentAtNanos() - lastSentAt > 0) {
      return;
    }
    boolean wasSuspect = follower.isClockSuspect();
    follower.heard(reply, now);
    if (!wasSuspect && follower.isClockSuspect()) {
      state.reached(Mark.CLOCK_SUSPECTED);
    }
    if (state.quiescence().hasOtherTiming(follower.nodeId())) {
      follower.distrustClock();
    }
    renewLease(now);
    confirmReads();
  }

  /** Returns whether a quorum has answered within an election timeout (check quorum). */
  boolean quorumIsAlive(long now) {
    return state
            .voters()
            .reachedValue(1, followers, follower -> isAlive(follower.nodeId(), now) ? 1 : 0)
        > 0;
  }

  /**
   * Returns whether a member was {@linkplain Progress#lastSeen seen} within an election timeout.
   */
  boolean isAlive(String id, long now) {
    return id.equals(state.nodeId())
        || now - followers.get(id).lastSeen() < state.settings().electionTimeoutNanos();
  }

  /**
   * Returns the nanoseconds since the sending of the latest round that a quorum answered; -1 if
   * there is none, or if the clock may have been suspended since.
   */
  long quorumContactAge(long now) {
    long since = answeredSince();
    return since < 0 || lease.isVoid(since) ? -1 : now - startedAt - since;
  }

  /** Returns the send time of the latest round that a quorum answered, relative to the election. */
  private long answeredSince() {
    return state
        .voters()
        .reachedValue(
            lastSentAt - startedAt, followers, follower -> follower.contactSince(startedAt));
  }

  // --- reads ------------------------------------------------------------------------------------

  void read(long id, boolean byLease, long now) {
    if (state.witnesses().isLocal()) {
      state.effects().refuseRead(id);
    } else if (byLease && lease(now).kind() == LeaseState.Kind.VALID) {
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

  /** Starts a round if reads need one. Reads that arrive while it is in flight share the next. */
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

  /** Activates the lease, starting with the next round; returns false if it is active already. */
  boolean useLease() {
    if (lease.isInUse()) {
      return false;
    }
    state.reached(Mark.LEASE_TAKEN_UP);
    lease.begin(lastSentAt - startedAt);
    return true;
  }

  /** Stops requesting promises if the lease is no longer used. Those already made run out. */
  void lapseLease(long now) {
    if (lease.isInUse() && !state.leadership().usesLease(now) && !state.isLoneVoter()) {
      if (lease.isValid(now)) {
        // The application may have read this lease, and the leader's own vote is part of it.
        state.eligibility().promiseLeaseUntil(lease.until());
      }
      lease.lapse();
    }
  }

  LeaseState lease(long now) {
    if (state.isLoneVoter()) {
      // No other member can lead, and no replies renew the lease, so renew it here.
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
   * Invalidates all rounds sent so far. The local clock may have been suspended while the
   * followers' promises expired.
   */
  void clockStoodStill() {
    if (!state.isLoneVoter()) {
      lease.clockStoodStill(lastSentAt - startedAt);
      followers.values().forEach(Progress::clockStoodStill);
    }
  }

  /**
   * Disables the lease for this term, because another member may now be elected despite promises.
   */
  void giveUpLease() {
    lease.giveUp();
  }
}
