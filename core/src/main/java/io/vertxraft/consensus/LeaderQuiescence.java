package io.vertxraft.consensus;

import io.vertxraft.protocol.HeartbeatReply;
import java.util.Map;
import java.util.TreeMap;

/**
 * The leader's part of {@link Quiescence}. An idle leader flags its heartbeats until every live
 * follower has acknowledged one, and then stops sending them.
 */
final class LeaderQuiescence {
  private final MemberState state;
  private final Leader leader;
  private final Map<String, Progress> followers;

  /** The followers that have acknowledged the current request, with their nodes' epochs. */
  private final Map<String, Long> acknowledged = new TreeMap<>();

  private long activeAt;
  private long activeIndex;

  /** The last index for which quiescence is requested or reached; 0 if it is not. */
  private long index;

  /** The send time of the last round before the request. */
  private long requestedAfter;

  private boolean isQuiescent;

  LeaderQuiescence(MemberState state, Leader leader, Map<String, Progress> followers, long now) {
    this.state = state;
    this.leader = leader;
    this.followers = followers;
    this.activeAt = now;
  }

  boolean isQuiescent() {
    return isQuiescent;
  }

  /** Makes or withdraws the request; called before each periodic round. */
  void tick(long now) {
    long last = state.log().lastIndex();
    if (last != activeIndex) {
      activeIndex = last;
      activeAt = now;
    }
    boolean isDue = now - activeAt >= state.quiescence().afterNanos();
    if (!isDue || !isSettled() || !areFollowersSettled(now)) {
      request(0);
    } else if (index == 0) {
      request(last);
    } else {
      enterIfAcknowledged(now);
    }
  }

  private void request(long newIndex) {
    if (newIndex != index) {
      index = newIndex;
      requestedAfter = leader.rounds().requestQuiescence(newIndex);
      acknowledged.clear();
    }
  }

  /** Returns whether this leader has nothing left to do. */
  private boolean isSettled() {
    long last = state.log().lastIndex();
    return state.quiescence().isAllowed()
        && state.appliedIndex() == last
        && state.log().durableIndex() == last
        && state.voters().countsSelf()
        && state.eligibility().isFitToLead()
        && !leader.rounds().hasReads()
        && !isChanging();
  }

  private boolean isChanging() {
    return leader.transfer().target() != null
        || state.log().memberships().inForce().isChanging()
        || leader.membership().moves().isPending();
  }

  private boolean areFollowersSettled(long now) {
    return isQuorumUp()
        && followers.values().stream().allMatch(each -> isDead(each, now) || isCaughtUp(each));
  }

  private boolean isDead(Progress follower, long now) {
    return state.quiescence().liveness().state(follower.nodeId()) == NodeLiveness.State.DOWN
        && !leader.rounds().isAlive(follower.nodeId(), now);
  }

  private boolean isCaughtUp(Progress follower) {
    return state.quiescence().isUp(follower.nodeId())
        && follower.isHosted()
        && follower.countedIndex() == state.log().lastIndex();
  }

  private boolean isQuorumUp() {
    return state
            .voters()
            .reachedValue(1, followers, each -> state.quiescence().isUp(each.nodeId()) ? 1 : 0)
        > 0;
  }

  /** Records a heartbeat reply, after the rounds have counted it. */
  void answered(Progress follower, HeartbeatReply reply, long now) {
    if (isQuiescent) {
      // The reply to a round that was still in flight has renewed the lease.
      promiseOwnVote(now);
    }
    boolean isNewest = reply.sentAtNanos() == follower.lastContact();
    if (index == 0 || !isNewest || reply.sentAtNanos() - requestedAfter <= 0) {
      return;
    }
    if ((reply.features() & HeartbeatReply.QUIESCENT) != 0) {
      acknowledged.putIfAbsent(
          follower.nodeId(), state.quiescence().liveness().epoch(follower.nodeId()));
      enterIfAcknowledged(now);
    } else if (isQuiescent) {
      wake(WakeCause.MESSAGE, now);
    } else {
      acknowledged.remove(follower.nodeId());
    }
  }

  private void enterIfAcknowledged(long now) {
    boolean isComplete =
        followers.values().stream().allMatch(each -> isDead(each, now) || sleeps(each));
    if (isComplete && isQuorumUp() && !isQuiescent) {
      isQuiescent = true;
      promiseOwnVote(now);
    }
  }

  /** This leader may step down as soon as pings fail, but its own vote is part of its lease. */
  private void promiseOwnVote(long now) {
    LeaseState lease = leader.rounds().lease(now);
    if (lease.kind() == LeaseState.Kind.VALID) {
      state.eligibility().promiseSilenceUntil(lease.untilNanos());
    }
  }

  /** Returns whether a follower has acknowledged the request, and its process still runs. */
  private boolean sleeps(Progress follower) {
    return state.quiescence().isUp(follower.nodeId()) && isSameProcess(follower.nodeId());
  }

  private boolean isSameProcess(String nodeId) {
    Long epoch = acknowledged.get(nodeId);
    return epoch != null && epoch == state.quiescence().liveness().epoch(nodeId);
  }

  /** Withdraws the request if the turn has given this leader work. */
  void turnEnded(long now) {
    if (index != 0 && index != state.log().lastIndex()) {
      wake(WakeCause.COMMAND, now);
    } else if (index != 0 && (isChanging() || !state.eligibility().isFitToLead())) {
      wake(isChanging() ? WakeCause.ADMINISTRATION : WakeCause.FAULT, now);
    }
  }

  void livenessChanged(long now) {
    if (!isQuorumUp()) {
      state.quiescence().woke(WakeCause.QUORUM_LOST);
      state.becomeFollower(state.term(), null, "the nodes of a quorum do not answer pings", now);
    } else if (followers.values().stream().anyMatch(this::needsHeartbeat)) {
      wake(WakeCause.FOLLOWER_RETURNED, now);
    }
  }

  private boolean needsHeartbeat(Progress follower) {
    return state.quiescence().liveness().state(follower.nodeId()) != NodeLiveness.State.DOWN
        && !sleeps(follower);
  }

  void refreshContacts(long now) {
    for (Progress follower : followers.values()) {
      if (isSameProcess(follower.nodeId())) {
        follower.presumeAlive(now - state.quiescence().liveness().silence(follower.nodeId(), now));
      }
    }
  }

  void wake(WakeCause cause, long now) {
    activeAt = now;
    if (!isQuiescent) {
      request(0);
      return;
    }
    isQuiescent = false;
    state.quiescence().woke(cause);
    for (Progress follower : followers.values()) {
      // A measurement across the idle period would average a recent drift away.
      follower.distrustClock();
      if (state.quiescence().isUp(follower.nodeId())) {
        follower.presumeAlive(now);
      }
    }
    request(0);
    leader.resume(now);
  }
}
