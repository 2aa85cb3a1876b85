package io.vertxraft.consensus;

import java.util.Map;
import java.util.TreeMap;

/**
 * The last entry that each peer acknowledged to this member in a term that it led. The startup
 * handshake reports it to the peer, which can then detect lost entries.
 */
final class HeldEntries {
  /** No acknowledgement is known. */
  static final Held NONE = new Held(0, 0, 0);

  /**
   * The last entry that a member's directory is known to hold.
   *
   * @param incarnation identifies the directory
   */
  record Held(long incarnation, long term, long index) {}

  private final Map<String, Held> held = new TreeMap<>();

  /**
   * Records the followers' match indexes. Must be called before the leader's state is discarded.
   */
  void note(Leader leader, LogView log) {
    for (Progress follower : leader.followers()) {
      long index = follower.matchIndex();
      if (index > 0 && log.contains(index)) {
        held.put(follower.nodeId(), new Held(follower.incarnation(), log.termAt(index), index));
      }
    }
  }

  /** Returns the last entry that the given directory acknowledged, or {@link #NONE}. */
  Held of(String member, long incarnation) {
    Held last = held.getOrDefault(member, NONE);
    return last.incarnation == incarnation ? last : NONE;
  }
}
