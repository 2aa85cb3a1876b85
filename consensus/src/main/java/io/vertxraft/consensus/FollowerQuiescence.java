package io.vertxraft.consensus;

import io.vertxraft.protocol.Heartbeat;

/** A follower's part of {@link Quiescence}, for the leader of one term. */
final class FollowerQuiescence {
  private final MemberState state;
  private boolean hasRound;
  private long newestRound;
  private boolean isQuiescent;
  private long leaderEpoch;

  FollowerQuiescence(MemberState state) {
    this.state = state;
  }

  boolean isQuiescent() {
    return isQuiescent;
  }

  /**
   * Obeys the newest heartbeat, after its commit index has been processed. A delayed or duplicated
   * one changes nothing.
   *
   * @return whether the reply acknowledges a request for quiescence
   */
  boolean heard(String leader, Heartbeat message) {
    if (!hasRound || message.sentAtNanos() - newestRound > 0) {
      hasRound = true;
      newestRound = message.sentAtNanos();
      if (message.quiesceIndex() > 0 && accepts(leader, message.quiesceIndex())) {
        isQuiescent = true;
        leaderEpoch = state.quiescence().liveness().epoch(leader);
      } else {
        end(WakeCause.MESSAGE);
      }
    }
    return isQuiescent && message.sentAtNanos() == newestRound;
  }

  private boolean accepts(String leader, long index) {
    return state.quiescence().isAllowed()
        && state.quiescence().isUp(leader)
        && state.log().lastIndex() == index
        && state.commitIndex() == index
        && state.lossTerm() == 0;
  }

  /** Returns whether the leader's node is down or has restarted since the acknowledgement. */
  boolean isLost(String leader) {
    return !state.quiescence().isUp(leader)
        || state.quiescence().liveness().epoch(leader) != leaderEpoch;
  }

  void end(WakeCause cause) {
    if (isQuiescent) {
      isQuiescent = false;
      state.quiescence().woke(cause);
    }
  }
}
