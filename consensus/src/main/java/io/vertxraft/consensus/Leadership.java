package io.vertxraft.consensus;

import java.util.List;

/**
 * Leader operations other than appending: reads, the lease, leadership transfer and membership
 * changes. All may also be called on a member that is not the leader. Like those of {@link
 * RaftCore}, the calls belong to a turn.
 */
public final class Leadership {
  private final MemberState state;

  /** Null until the lease is first used. */
  private LeaseDemand demand;

  Leadership(MemberState state) {
    this.state = state;
  }

  /**
   * Requests the index that a read must wait for (ReadIndex, thesis 6.4). {@link Effects#reads}
   * delivers the result in this turn or a later one.
   *
   * @param id identifies the read in the result
   * @param byLease whether a valid lease suffices to confirm leadership
   */
  public void read(long id, boolean byLease, long now) {
    if (byLease) {
      demand().read(now);
    }
    if (state.role() instanceof Leader leader) {
      state.quiescence().wake(WakeCause.READ, now);
      if (byLease) {
        leader.rounds().useLease();
      }
      leader.rounds().read(id, byLease, now);
    } else {
      state.effects().refuseRead(id);
    }
  }

  /**
   * Starts a leadership transfer (thesis 3.10). It ends with a new leader or with {@link
   * Effects.TransferEnded}.
   *
   * @param target the new leader, or null for the best successor
   * @return the reason for a refusal, or null if the transfer has started
   */
  public String transfer(String target, long now) {
    wakeLeader(now);
    return state.role() instanceof Leader leader
        ? leader.transfer().begin(target, now)
        : state.nodeId() + " does not lead";
  }

  /** Returns why this leader would refuse a transfer to one of its followers, or null. */
  public String transferObstacle(Progress follower, long now) {
    return state.role() instanceof Leader leader ? leader.transfer().obstacle(follower, now) : null;
  }

  private void wakeLeader(long now) {
    if (state.isLeader()) {
      state.quiescence().wake(WakeCause.ADMINISTRATION, now);
    }
  }

  /**
   * Records that this member is closing: it no longer campaigns, but leads until it is replaced.
   */
  public void leave() {
    state.eligibility().leave();
  }

  /** Records that the state machine has failed, so this member campaigns after all others. */
  public void withoutState() {
    state.eligibility().withoutState();
  }

  /**
   * Sets whether this member is isolated because its state may have diverged. An isolated member
   * campaigns after all others, and transfers the leadership whenever it has it.
   */
  public void isolated(boolean isIsolated) {
    state.eligibility().isolated(isIsolated);
  }

  /**
   * Steps down and campaigns immediately for a term that begins with the given entry. Such entries
   * can later be found by inspecting only the first entry of each term. Does nothing if this member
   * is not the leader. The entry is dropped if another member becomes the leader first.
   *
   * @param opening an array from {@link io.vertxraft.protocol.EntryCodec#allocate}, with type and
   *     payload in place
   */
  public void beginTermWith(byte[] opening, long now) {
    if (state.isLeader()) {
      state.campaignAgain(opening, now);
      // Reported as a tick, so that a probe sees an ordinary step-down.
      state.stepped(Probe.Step.TICK);
    }
  }

  /**
   * Starts a membership change, which any later leader continues.
   *
   * @param dryRun whether to only validate the request and return its plan
   * @return null if this member is not the leader
   */
  public MembershipRequest.Answer changeMembers(
      MembershipRequest request, boolean dryRun, long now) {
    wakeLeader(now);
    return state.role() instanceof Leader leader
        ? leader.changeMembers(request, dryRun, now)
        : null;
  }

  /**
   * Cancels the membership change in progress.
   *
   * @return null if this member is not the leader
   */
  public MembershipRequest.Answer cancelChange(long now) {
    return state.role() instanceof Leader leader ? leader.cancelChange(now) : null;
  }

  /** Describes the condition that the membership change waits for; null if none is known. */
  public String membersWaitFor() {
    return state.role() instanceof Leader leader ? leader.membership().waitsFor() : null;
  }

  /**
   * Reports a member's new address. A leader records it with the next configuration entry, or in a
   * separate entry, which each member causes at most once a minute.
   */
  public void found(String member, String host, int port) {
    if (state.role() instanceof Leader leader) {
      leader.membership().moves().found(member, host, port);
    }
  }

  /**
   * Reports the address of a directory that is not the member's yet. A leader records it only with
   * the entry that binds the member to that directory.
   */
  public void foundDirectory(String member, long incarnation, String host, int port) {
    if (state.role() instanceof Leader leader) {
      leader.membership().moves().foundDirectory(member, incarnation, host, port);
    }
  }

  /** Records that a peer has announced its shutdown. */
  public void leaves(String peer, long now) {
    if (state.role() instanceof Leader leader) {
      leader.leaves(peer, now);
    }
  }

  /** Returns false if this member leads and too many voters are closing to commit entries. */
  public boolean canCommit(long now) {
    return !(state.role() instanceof Leader leader) || leader.canCommit(now);
  }

  /**
   * Activates the lease for the terms that this member leads, until it has not been used for a
   * while. Without it a leader requests no promises, and can be replaced as soon as its crash is
   * detected.
   */
  public void useLease(long now) {
    demand().polled(now);
    if (state.role() instanceof Leader leader) {
      boolean isNews = leader.rounds().useLease();
      if (isNews && !leader.isQuiescent()) {
        leader.rounds().sendRound(now);
      }
      state.quiescence().wake(WakeCause.READ, now);
    }
  }

  private LeaseDemand demand() {
    if (demand == null) {
      demand = new LeaseDemand(state.settings());
    }
    return demand;
  }

  /** Returns whether the lease has been used recently. */
  boolean usesLease(long now) {
    return demand != null && demand.isPresent(now);
  }

  /** Invalidates the current lease, because the local clock was suspended. */
  void clockStoodStill() {
    if (state.role() instanceof Leader leader) {
      leader.rounds().clockStoodStill();
    }
  }

  /** Returns the current state of the leader lease. */
  public LeaseState lease(long now) {
    return state.role() instanceof Leader leader
        ? leader.rounds().lease(now)
        : new LeaseState(LeaseState.Kind.EXPIRED, state.term(), 0);
  }

  /**
   * Returns an upper bound on the nanoseconds since a quorum confirmed this leader, which bounds
   * the staleness of its commit index; -1 if this member is not the leader or has no confirmation
   * yet.
   */
  public long quorumContactAge(long now) {
    return state.role() instanceof Leader leader && state.isReady()
        ? leader.rounds().quorumContactAge(now)
        : -1;
  }

  /**
   * Returns whether this leader holds back commands, for a leadership transfer or until it has
   * {@linkplain Snapshots#gapEnd skipped indexes}.
   */
  public boolean holdsProposals() {
    return holdsForTransfer() || (state.isLeader() && state.snapshots().gapEnd() > 0);
  }

  private boolean holdsForTransfer() {
    return state.role() instanceof Leader leader && leader.transfer().holdsProposals();
  }

  /** Changes the election timeout. Waits that have already begun keep their length. */
  public void changeElectionTimeout(long nanos, long now) {
    LeaseState lease = lease(now);
    if (lease.kind() == LeaseState.Kind.VALID) {
      // With a shorter timeout, this leader may step down before a lease that it has reported ends.
      state.eligibility().promiseLeaseUntil(lease.untilNanos());
    }
    state.settings().electionTimeout().change(nanos);
  }

  /**
   * Starts a pre-vote without waiting for the election timeout or for members of higher priority.
   * Does nothing unless this member is a follower without a leader. Lease promises still apply.
   */
  public void campaign(long now) {
    if (state.role() instanceof Follower follower && follower.leaderId() == null) {
      follower.campaignNow(now);
    }
  }

  /** Returns whether this member is a ready leader that can append entries of its own now. */
  public boolean mayAppend() {
    return state.isReady() && !holdsForTransfer() && !state.eligibility().isDiskLow();
  }

  /**
   * Returns a witness that accepts no more commands although this leader needs it for a quorum;
   * otherwise null.
   */
  public String fullWitness(long now) {
    return state.role() instanceof Leader leader && state.log().memberships().hasWitness()
        ? leader.fullWitness(now)
        : null;
  }

  /** Returns the target of the leadership transfer in progress, or null. */
  public String transferTarget() {
    return state.role() instanceof Leader leader ? leader.transfer().target() : null;
  }

  /** Returns the followers that are silent, corrupt or too slow; empty unless this member leads. */
  public List<String> laggingFollowers(long now) {
    if (!(state.role() instanceof Leader leader)) {
      return List.of();
    }
    state.quiescence().refreshContacts(now);
    long timeout = state.settings().electionTimeoutNanos();
    return leader.followers().stream()
        .filter(
            follower ->
                follower.isDamaged()
                    || follower.state() == Progress.State.SNAPSHOT
                    || follower.lags(state.commitIndex(), timeout, now)
                    || !leader.rounds().isAlive(follower.nodeId(), now))
        .map(Progress::nodeId)
        .toList();
  }

  /** Returns the followers that are {@linkplain Progress#isReplaying replaying}. */
  public List<String> replayingFollowers() {
    return state.role() instanceof Leader leader
        ? leader.followers().stream().filter(Progress::isReplaying).map(Progress::nodeId).toList()
        : List.of();
  }
}
