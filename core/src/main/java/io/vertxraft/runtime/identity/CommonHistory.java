package io.vertxraft.runtime.identity;

import io.vertxraft.consensus.LogView;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.TermStart;
import java.util.List;

/**
 * Finds the common prefix of a peer's log and the local one. Logs of the same history are identical
 * up to the last entry that both have of a shared term.
 */
final class CommonHistory {
  /** The logs have no term in common. */
  static final long NOTHING = 0;

  /** The logs share a term, but it starts at different indexes. */
  static final long CONTRADICTED = -1;

  private CommonHistory() {}

  /**
   * Returns the index of the last entry that both logs have of a shared term, considering only the
   * terms listed in the reply, or {@link #NOTHING} or {@link #CONTRADICTED}.
   */
  static long lastIndex(LogView log, IntroductionReply answer) {
    List<TermStart> theirs = answer.terms();
    for (int i = theirs.size() - 1; i >= 0; i--) {
      TermStart start = theirs.get(i);
      long last = log.lastIndexWithTermAtMost(start.term(), log.durableIndex());
      if (last >= log.firstIndex() && log.termAt(last) == start.term()) {
        if (log.termStartAt(last).contradicts(start)) {
          return CONTRADICTED;
        }
        return i == theirs.size() - 1
            ? Math.min(last, Math.max(answer.sample().lastIndex(), start.firstIndex()))
            : Math.min(last, theirs.get(i + 1).firstIndex() - 1);
      }
    }
    return NOTHING;
  }

  /**
   * Returns whether the local log lacks the peer's last committed entry, although leader
   * completeness requires it there. That holds only for leaders from the term in which the entry
   * was committed, which may be later than its own term (figure 8), but not than the peer's.
   */
  static boolean lacksCommitted(LogView log, IntroductionReply answer) {
    long index = answer.commitIndex();
    return answer.commitTerm() > 0
        && log.lastTerm() > answer.commitTerm()
        && log.lastTerm() >= answer.term()
        && index >= log.firstIndex()
        && (index > log.lastIndex() || log.termAt(index) != answer.commitTerm());
  }

  /**
   * Returns whether the peer cannot have the local committed entries, even if compaction has left
   * no entries to compare. Along the committed entries of one history, terms never decrease. And a
   * leader holds every commit of an earlier term before its first entry, and knows of every commit
   * of its own term.
   *
   * @param commitIndex the local commit index before the request was sent
   * @param term the local term, which is at least that in which the index was committed
   */
  static boolean contradictsCommitted(
      LogView log, long commitIndex, long term, IntroductionReply answer) {
    long theirs = answer.commitIndex();
    if (answer.commitTerm() == 0 || !log.contains(commitIndex)) {
      return false;
    }
    if (theirs > commitIndex) {
      return answer.commitTerm() < log.termAt(commitIndex);
    }
    boolean hasBegun =
        answer.commitTerm() == answer.term()
            || answer.terms().stream()
                .anyMatch(
                    start -> start.term() == answer.term() && start.firstIndex() <= commitIndex);
    boolean knowsAll = answer.leads() && answer.term() >= term && hasBegun;
    return (knowsAll && theirs < commitIndex)
        || (log.contains(theirs)
            ? answer.commitTerm() != log.termAt(theirs)
            : answer.commitTerm() > log.termAt(log.firstIndex() - 1));
  }
}
