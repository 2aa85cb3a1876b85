package io.vertxraft.consensus;

import io.vertxraft.protocol.Heartbeat;

/** Detects that a follower has lost entries, and ends its repair, for the leader of one term. */
final class LogRepair {
  private final MemberState state;

  /**
   * The first index that the leader has required of a corrupt log; 0 for none. It covers all that
   * this member can have applied in this group.
   */
  private long requiredIndex;

  LogRepair(MemberState state) {
    this.state = state;
  }

  /** The leader never sends a commit index beyond this member's acknowledgements in this term. */
  boolean isLossShownBy(Heartbeat message) {
    LogView log = state.log();
    long index = message.commitIndex();
    boolean isLost =
        index > log.lastIndex()
            || (message.commitTermId() != 0
                && log.lineage().contradicts(index, message.commitTerm(), message.commitTermId()));
    if (isLost) {
      state.reached(Mark.LOSS_FOUND_BY_HEARTBEAT);
    }
    return isLost;
  }

  /** Ends the repair once the log durably holds what a leader of a later term requires. */
  void advance(Heartbeat message, long verifiedIndex) {
    requiredIndex = requiredIndex == 0 ? message.healIndex() : requiredIndex;
    Eligibility eligibility = state.eligibility();
    if (requiredIndex <= 0
        || !eligibility.isDamaged()
        || state.term() <= eligibility.damagedTerm()) {
      return;
    }
    long keptIndex = state.catchUp().keptIndex();
    if (requiredIndex < keptIndex) {
      state.effects().notice(new Effects.StateAhead(keptIndex, requiredIndex));
    } else if (Math.min(verifiedIndex, state.log().durableIndex()) >= requiredIndex) {
      state.reached(Mark.HEALED);
      eligibility.repaired();
      state.effects().notice(new Effects.Healed(requiredIndex));
    }
  }
}
