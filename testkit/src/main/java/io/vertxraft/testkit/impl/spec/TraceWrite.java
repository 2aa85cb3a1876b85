package io.vertxraft.testkit.impl.spec;

import java.util.List;

/**
 * A write a member hands to its storage at the end of a turn.
 *
 * @param seq number of the write, growing within a life
 * @param hardState term and vote to store, or null if neither changed
 * @param truncateFrom first index to remove; 0 if none
 * @param entries the entries to add after that
 */
public record TraceWrite(
    long seq, HardState hardState, long truncateFrom, List<TraceEntry> entries) {

  /** Creates the write; the list is copied. */
  public TraceWrite {
    entries = List.copyOf(entries);
  }

  /**
   * A member's durable term and vote.
   *
   * @param term its term
   * @param votedFor its vote in that term, or null
   */
  public record HardState(long term, String votedFor) {}
}
