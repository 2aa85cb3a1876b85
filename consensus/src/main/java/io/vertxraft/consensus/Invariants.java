package io.vertxraft.consensus;

import static io.vertxraft.impl.text.Text.format;

/**
 * Safety invariants that a member checks locally after each event, also in production. A violation
 * stops the member before it can harm the group.
 */
final class Invariants {
  private Invariants() {}

  static void check(MemberState state) {
    LogView log = state.log();
    indexesAreOrdered(state, log);
    if (state.role() instanceof Leader leader) {
      leaderIsConsistent(state, log, leader);
    }
  }

  /** Checks applied ≤ commit ≤ last, durable ≤ last, and the bounds of the log. */
  private static void indexesAreOrdered(MemberState state, LogView log) {
    if (state.appliedIndex() > state.commitIndex()) {
      fail(state, "applied beyond the commit index " + state.commitIndex(), state.appliedIndex());
    }
    if (state.commitIndex() > log.lastIndex()) {
      fail(state, "committed beyond the last index " + log.lastIndex(), state.commitIndex());
    }
    if (state.commitIndex() < log.firstIndex() - 1) {
      fail(state, "uncommitted entries were compacted, before", log.firstIndex());
    }
    if (log.lastTerm() > state.term()) {
      fail(state, "the log ends with an entry of a later term", log.lastTerm());
    }
    if (log.durableIndex() > log.lastIndex()) {
      fail(state, "durable beyond the last index " + log.lastIndex(), log.durableIndex());
    }
  }

  /**
   * Checks that a leader voted for itself, has a log that ends in its term, and has valid next
   * indexes (§5.3).
   */
  private static void leaderIsConsistent(MemberState state, LogView log, Leader leader) {
    if (!state.nodeId().equals(state.votedFor())) {
      fail(state, "leader did not vote for itself but for " + state.votedFor(), state.term());
    }
    if (log.lastTerm() != state.term() || log.lastIndex() < leader.firstOwnIndex()) {
      fail(state, "leader's log does not end with an entry of its term", log.lastTerm());
    }
    for (Progress follower : leader.followers()) {
      if (follower.nextIndex() <= follower.matchIndex()
          || follower.nextIndex() > log.lastIndex() + 1) {
        fail(state, "next index of " + follower.nodeId() + " out of range", follower.nextIndex());
      }
    }
  }

  static void fail(MemberState state, String rule, long value) {
    throw new InvariantViolation(
        format(
            "%s (%d) at %s, %s of term %d, log %d..%d, commit %d",
            rule,
            value,
            state.nodeId(),
            state.role().kind(),
            state.term(),
            state.log().firstIndex(),
            state.log().lastIndex(),
            state.commitIndex()));
  }
}
