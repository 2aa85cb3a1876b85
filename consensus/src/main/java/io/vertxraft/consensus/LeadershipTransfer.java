package io.vertxraft.consensus;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.protocol.TimeoutNow;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Transfers leadership on request, or when the leader's disk is full or stalled or its state is
 * isolated. A witness transfers it as soon as a data voter has its log.
 */
final class LeadershipTransfer {
  private static final long NANOS_PER_MS = 1_000_000;

  /** A distant target needs one round trip for the last entries and one to start its election. */
  private static final int HOLD_ROUND_TRIPS = 3;

  /** A disk stands out from another if a write takes this many times as long. */
  private static final int SLOWER_FACTOR = 3;

  private final MemberState state;
  private final Map<String, Progress> followers;
  private final HeartbeatRounds rounds;
  private TransferProgress transfer;
  private String failedTarget;
  private long failedAt;

  LeadershipTransfer(MemberState state, Map<String, Progress> followers, HeartbeatRounds rounds) {
    this.state = state;
    this.followers = followers;
    this.rounds = rounds;
  }

  /** Starts a transfer; see {@link Leadership#transfer}. */
  String begin(String wanted, long now) {
    if (transfer != null) {
      return "a leadership transfer to " + transfer.target() + " is already in progress";
    }
    Progress target = wanted == null ? best(now) : followers.get(wanted);
    if (target == null) {
      return wanted == null
          ? "no other member is eligible to lead"
          : format("'%s' is not another member of the group", wanted);
    }
    String obstacle = obstacle(target, now);
    if (obstacle == null) {
      state.reached(Mark.TRANSFER_STARTED);
      start(target, now);
    }
    return obstacle;
  }

  private void start(Progress target, long now) {
    long deadline = now + state.settings().transferTimeoutNanos();
    transfer = new TransferProgress(target.nodeId(), state.log().lastIndex(), deadline);
  }

  /** Returns why a transfer to this follower would be refused, or null. */
  String obstacle(Progress target, long now) {
    String id = target.nodeId();
    return state.configuration().voters().contains(id)
        ? obstacleToLeading(id, now)
        : id + " does not vote";
  }

  /**
   * Returns why a member could not take over or keep the leadership as a voter, or null if it
   * could. Transfers and membership changes both decide by this.
   */
  String obstacleToLeading(String id, long now) {
    if (id.equals(state.nodeId())) {
      return state.eligibility().isFitToLead() ? null : id + " is giving up the leadership";
    }
    if (!followers.get(id).isServing()) {
      return "the state machine of " + id + " has failed or diverged";
    }
    return obstacleToElection(followers.get(id), now);
  }

  private String obstacleToElection(Progress target, long now) {
    String id = target.nodeId();
    if (state.witnesses().contains(id) || target.runsAs(true)) {
      return id + " is a witness";
    }
    if (state.eligibility().priorities().of(id) == 0) {
      return id + " has priority 0 and never leads";
    }
    if (target.isDamaged()) {
      return id + " has a corrupt log";
    }
    if (target.isDiskFull()) {
      return id + " has a full disk";
    }
    if (target.isLeaving(now)) {
      return id + " is being closed";
    }
    return target.contacted() && rounds.isAlive(id, now) ? null : id + " does not answer";
  }

  /**
   * Returns the best successor, or null. Members that replay their log come last, after those that
   * lag, draining nodes and the target of the last failed transfer. Then priority decides, then the
   * length of the log.
   */
  private Progress best(long now) {
    return best(each -> obstacle(each, now) == null, now);
  }

  private Progress best(Predicate<Progress> isEligible, long now) {
    Progress best = null;
    for (Progress follower : followers.values()) {
      if (isEligible.test(follower) && (best == null || isBetter(follower, best, now))) {
        best = follower;
      }
    }
    return best;
  }

  private boolean isBetter(Progress one, Progress other, long now) {
    if (handicap(one, now) != handicap(other, now)) {
      return handicap(one, now) < handicap(other, now);
    }
    int priority = state.eligibility().priorities().of(one.nodeId());
    int otherPriority = state.eligibility().priorities().of(other.nodeId());
    return priority != otherPriority
        ? priority > otherPriority
        : one.matchIndex() > other.matchIndex();
  }

  private int handicap(Progress follower, long now) {
    if (follower.isReplaying()) {
      return 4;
    }
    if (follower.lags(state.commitIndex(), state.settings().electionTimeoutNanos(), now)) {
      return 3;
    }
    if (state.quiescence().isDraining(follower.nodeId())) {
      return 2;
    }
    boolean failed = follower.nodeId().equals(failedTarget);
    return failed && now - failedAt < state.settings().electionTimeoutNanos() ? 1 : 0;
  }

  /** Returns the target of the transfer in progress, or null. */
  String target() {
    return transfer == null ? null : transfer.target();
  }

  boolean holdsProposals() {
    return transfer != null && transfer.isHolding();
  }

  /** Aborts a transfer that has timed out, or starts one if this leader is unfit to lead. */
  void tick(long now) {
    if (transfer != null && transfer.isOver(now)) {
      failedTarget = transfer.target();
      failedAt = now;
      end();
    } else if (transfer == null && state.eligibility().isDiskLow()) {
      transferAway(now);
    } else if (transfer == null && state.eligibility().isIsolated()) {
      begin(null, now);
    }
  }

  private void end() {
    String target = transfer.target();
    state.reached(Mark.TRANSFER_TIMED_OUT);
    end(
        transfer.isAsked()
            ? target + " was asked to campaign and was not elected in time"
            : target + " did not catch up in time");
  }

  private void end(String cause) {
    String target = transfer.target();
    transfer = null;
    state.effects().notice(new Effects.TransferEnded(target, cause));
  }

  /** Aborts the transfer if its target is closing or was removed. */
  void leaves(String peer) {
    if (peer.equals(target())) {
      end(peer + " is being closed");
    }
  }

  /**
   * Sends TimeoutNow once the target holds the whole log and all of it is committed. Commands that
   * are uncommitted when the leader steps down would have an unknown outcome.
   */
  void advance(long now) {
    if (transfer == null && state.witnesses().isLocal()) {
      leaveToDataVoter(now);
    }
    if (transfer == null) {
      return;
    }
    Progress target = followers.get(transfer.target());
    long held = target.matchIndex();
    long timeout = state.settings().electionTimeoutNanos();
    long latency = Math.min(timeout, Math.max(0, target.roundTripNanos()));
    long holdUntil = now + Math.max(timeout, HOLD_ROUND_TRIPS * latency);
    long last = state.log().lastIndex();
    // A witness has appended no command, and its quorum may need a member that lacks a snapshot.
    boolean isSettled = state.commitIndex() >= last || state.witnesses().isLocal();
    if (transfer.progressed(held, last, holdUntil, isSettled)) {
      askToCampaign(transfer.target());
    }
  }

  /**
   * Accepts a voter whose state machine has failed, because only a data member can skip an entry.
   */
  private void leaveToDataVoter(long now) {
    Progress best =
        best(
            each ->
                each.matchIndex() == state.log().lastIndex()
                    && state.configuration().voters().contains(each.nodeId())
                    && obstacleToElection(each, now) == null,
            now);
    if (best != null) {
      state.reached(Mark.WITNESS_HANDED_OVER);
      start(best, now);
    }
  }

  private void askToCampaign(String target) {
    // Voters will override their lease promises for this campaign.
    rounds.giveUpLease();
    state.effects().send(target, new TimeoutNow(state.term()));
  }

  /** Starts a transfer to the best follower, because this member should not lead. */
  void transferAway(long now) {
    if (transfer == null && !state.witnesses().isLocal() && begin(null, now) == null) {
      state.reached(Mark.MADE_WAY_FOR_ROOM);
    }
  }

  /**
   * Returns whether this leader must step down for its stalled storage. It stays while its possible
   * successors are about as slow, because an election would only add writes. Without a successor,
   * its own previous write is the measure.
   */
  boolean isDueForStall(long now) {
    Eligibility own = state.eligibility();
    if (!own.isStorageStalled(now)) {
      return false;
    }
    return own.isStorageStuck(now)
        || (best(now) == null
            ? isOutpacedBy(own.writes().latestNanos(), now)
            : faster(now) != null);
  }

  /** Returns the best successor whose disk is much faster than the stalled one, or null. */
  private Progress faster(long now) {
    return best(
        each -> obstacle(each, now) == null && isOutpacedBy(each.acks().nanos(now), now), now);
  }

  private boolean isOutpacedBy(long writeNanos, long now) {
    return state.eligibility().storageSilence(now) >= SLOWER_FACTOR * writeNanos;
  }

  /** Steps down immediately because storage has stalled, with or without a successor. */
  void fence(long now) {
    state.reached(Mark.STALLED_LEADER_FENCED);
    Progress next = faster(now);
    if (next != null) {
      askToCampaign(next.nodeId());
    }
    long stalledMs = state.eligibility().storageSilence(now) / NANOS_PER_MS;
    state.becomeFollower(
        state.term(), null, "storage has not finished a write for " + stalledMs + " ms", now);
  }
}
