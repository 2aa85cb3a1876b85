package io.vertxraft.consensus;

import io.vertxraft.protocol.HeartbeatReply;
import java.util.Map;
import java.util.TreeMap;

/**
 * The leader's part of {@link Quiescence}. An idle leader flags its heartbeats until every live
 * follower has acknowledged one, and then stops sending them.
 */
final class LeaderQuiescence {
  /** How long a leader stays awake after an event that is no sign of further use, in heartbeats. */
  private static final int BRIEF_HEARTBEATS = 2;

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
    this.activeIndex = state.log().lastIndex() + 1;
    this.activeAt = state.leadership().usesLease(now) ? now : brieflyActiveAt(now);
  }

  /** Elections and restarts wake thousands of groups at once, which must not all stay awake. */
  private long brieflyActiveAt(long now) {
    long brief = BRIEF_HEARTBEATS * state.settings().heartbeatNanos();
    return now - Math.max(0, state.quiescence().afterNanos() - brief);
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
    return isAway(follower)
        && (!follower.contacted()
            || now - follower.lastContact() >= state.settings().electionTimeoutNanos());
  }

  /** Returns whether the follower's node will be reported again before its replica is needed. */
  private boolean isAway(Progress follower) {
    NodeLiveness nodes = state.quiescence().liveness();
    return nodes.state(follower.nodeId()) == NodeLiveness.State.DOWN
        || nodes.isRestarting(follower.nodeId());
  }

  /** Only the reply to a heartbeat reports the end of a replay. */
  private boolean isCaughtUp(Progress follower) {
    return state.quiescence().isUp(follower.nodeId())
        && follower.isHosted()
        && !follower.isReplaying()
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
      state.eligibility().promiseLeaseUntil(lease.untilNanos());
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
    return !isAway(follower) && !sleeps(follower);
  }

  void refreshContacts(long now) {
    for (Progress follower : followers.values()) {
      if (isSameProcess(follower.nodeId())) {
        follower.presumeAlive(now - state.quiescence().liveness().silence(follower.nodeId(), now));
      }
    }
  }

  void wake(WakeCause cause, long now) {
    long at = cause == WakeCause.COMMAND || cause == WakeCause.READ ? now : brieflyActiveAt(now);
    activeAt = at - activeAt > 0 ? at : activeAt;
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
