package io.vertxraft.consensus;

import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.LogEntry;
import java.util.function.Consumer;

/** Selects the entries that a follower with a low disk stores, for the leader of one term. */
final class FollowerReserve {
  private final MemberState state;

  /** The last entry for the {@link DiskReserve} that the leader has sent; 0 for none. */
  private long reserveIndex;

  FollowerReserve(MemberState state) {
    this.state = state;
  }

  /** Notes the entries that the reserve is for, even if the message is refused. */
  void note(AppendEntries message) {
    if (state.eligibility().usesReserve()) {
      for (LogEntry entry : message.entries()) {
        if (DiskReserve.isFor(entry)) {
          reserveIndex = Math.max(reserveIndex, entry.index());
        }
      }
    }
  }

  /** Returns whether the disk is too low for the new entries of a message. */
  boolean limits(AppendEntries message) {
    return state.eligibility().isDiskLow() && message.lastIndex() > state.log().lastIndex();
  }

  /**
   * Passes on the entries that the reserve is for, and the uncommitted commands before them. A
   * quorum holds the committed ones, so no data member has to catch up within its reserve. A
   * witness does, because it may be all that is left for a quorum.
   */
  void select(AppendEntries message, Consumer<LogEntry> append) {
    state.reached(Mark.NO_ROOM_FOR_ENTRIES);
    long bytesLeft = state.eligibility().reserve().appendBytesMax();
    for (LogEntry entry : message.entries()) {
      boolean isHeld = entry.index() <= state.log().lastIndex();
      boolean isNeeded =
          isHeld
              || state.witnesses().isLocal()
              || entry.index() > message.leaderCommit()
              || DiskReserve.isFor(entry);
      bytesLeft -= isHeld ? 0 : entry.encodedBytes();
      if (entry.index() > reserveIndex || !isNeeded || bytesLeft < 0) {
        return;
      }
      if (state.witnesses().isLocal() && !isHeld) {
        state.reached(Mark.WITNESS_RESERVE_USED);
      }
      append.accept(entry);
    }
  }
}
