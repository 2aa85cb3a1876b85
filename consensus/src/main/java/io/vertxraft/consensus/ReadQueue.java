package io.vertxraft.consensus;

import java.util.ArrayDeque;

/**
 * Reads that wait for a quorum to confirm the leadership (ReadIndex, thesis 6.4).
 *
 * <p>A read may use the commit index at its arrival once a quorum has answered a heartbeat round
 * that was sent later. Reads that arrive while a round is in flight share the next one. A round is
 * identified by its send time, which is unique within a term, and replies of other terms are
 * ignored, so a late reply cannot confirm a later read.
 */
final class ReadQueue {
  private record Waiting(long id, long index, long lastSentAt) {}

  private final ArrayDeque<Long> beforeOwnTerm = new ArrayDeque<>();
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

  /** Returns whether no read waits for a round. */
  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** Returns the number of reads that wait for a round or for the term's first commit. */
  int size() {
    return waiting.size() + beforeOwnTerm.size();
  }

  /**
   * Queues a read until the leader has committed an entry of its term, and so knows the commit
   * index (§8).
   */
  void addBeforeOwnTerm(long id) {
    beforeOwnTerm.add(id);
  }

  /**
   * Queues a read for the next round.
   *
   * @param index the commit index
   * @param lastSentAt identifies the latest round; only a later one confirms the read
   */
  void add(long id, long index, long lastSentAt) {
    waiting.add(new Waiting(id, index, lastSentAt));
  }

  /** Queues the reads that waited for the term's first commit for the next round. */
  void ownTermCommitted(long index, long lastSentAt) {
    while (!beforeOwnTerm.isEmpty()) {
      add(beforeOwnTerm.poll(), index, lastSentAt);
    }
  }

  /** Returns whether a read needs a round after the latest one, {@code lastSentAt}. */
  boolean needsRound(long lastSentAt) {
    return !waiting.isEmpty() && waiting.peekLast().lastSentAt() == lastSentAt;
  }

  /** Returns whether a read waits for the latest round, {@code lastSentAt}, or an earlier one. */
  boolean isRoundUnderWay(long lastSentAt) {
    return !waiting.isEmpty() && waiting.peek().lastSentAt() - lastSentAt < 0;
  }

  /** Grants the reads that arrived before round {@code sentAt}, which a quorum has answered. */
  void confirmed(long sentAt, Effects effects) {
    while (!waiting.isEmpty() && waiting.peek().lastSentAt() - sentAt < 0) {
      Waiting read = waiting.poll();
      effects.read(read.id(), read.index());
    }
  }

  /** Refuses all reads after a loss of leadership. */
  void refuseAll(Effects effects) {
    beforeOwnTerm.forEach(effects::refuseRead);
    waiting.forEach(read -> effects.refuseRead(read.id()));
    beforeOwnTerm.clear();
    waiting.clear();
  }
}
