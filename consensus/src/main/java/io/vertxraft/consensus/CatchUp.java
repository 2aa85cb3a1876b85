package io.vertxraft.consensus;

/**
 * Knows when a member that has started has applied everything that was committed before.
 *
 * <p>Invariant: the targets are fixed at first contacts, and none follows the commit index. A
 * member under steady load would never reach a target that moves.
 */
final class CatchUp {
  private final MemberState state;

  /** The first commit index that a leader has confirmed in its own term; 0 until then. */
  private long recoveryIndex;

  /** The highest index that a peer has named as committed at its first contact; or 0. */
  private long peerIndex;

  /** The term in which the peer has named that index. */
  private long peerTerm;

  /** The last index in the state machine's own durable state at the start; or 0. */
  private long keptIndex;

  /** Whether the state machine has work left for the end of the replay. */
  private boolean isRehearsalPending;

  CatchUp(MemberState state) {
    this.state = state;
  }

  /** See {@link RaftCore#isReplayedAt}. */
  boolean isReplayedAt(long index) {
    LogView log = state.log();
    // An entry of a later term follows all earlier commits that have survived a rollback.
    return recoveryIndex > 0
        && index >= Math.max(recoveryIndex, keptIndex)
        && (index >= peerIndex || (log.contains(index) && log.termAt(index) > peerTerm));
  }

  /** Called when a leader has confirmed the commit index. */
  void committed() {
    if (recoveryIndex == 0 && state.hasCommitted()) {
      recoveryIndex = state.commitIndex();
    }
  }

  /**
   * Records a peer's commit index, which unlike a heartbeat's may be beyond this log. Call only at
   * the first contact.
   */
  void peerHasCommitted(long index, long term) {
    if (!state.isRecovered() && index > peerIndex) {
      peerIndex = index;
      peerTerm = term;
    }
  }

  /** See {@link RaftCore#stateIncludes}. */
  void stateIncludes(long index) {
    keptIndex = index;
  }

  /** See {@link RaftCore#rehearsalPending}. */
  void rehearsalPending(boolean isPending) {
    isRehearsalPending = isPending;
  }

  /** A witness has no state, and never rehearses. */
  boolean awaitsRehearsal() {
    return isRehearsalPending && !state.witnesses().isLocal();
  }

  long keptIndex() {
    return keptIndex;
  }
}
