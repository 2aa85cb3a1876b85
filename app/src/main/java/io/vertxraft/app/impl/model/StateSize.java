package io.vertxraft.app.impl.model;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.impl.state.StateAccount;

/**
 * The counted size of a leader's fork, which no call may grow beyond the limit. Confined to the
 * state machine's context.
 *
 * <p>A call that frees rows or timers always passes, whatever it emits. Otherwise a full state
 * could refuse the deletion that is its remedy. The retention of the model bounds the events.
 *
 * <p>The heap limits what cannot move to files, and the volumes limit the total. Changing or
 * removing a row in a file takes heap until the next flush, and may use the reserve.
 */
final class StateSize {
  /**
   * The size up to which a transaction may grow the state.
   *
   * @param excess the share of the limit by which it may exceed that
   * @param copyBytes what it frees only because a stored result is applied
   * @param creditBytes what is not counted, because applying the other stored results frees it
   */
  record Room(double excess, long copyBytes, long creditBytes) {
    static final Room LIMIT = new Room(0, 0, 0);

    /** For the results of tasks, so that a state that is full of tasks can drain. */
    static final Room RESERVE = new Room(1.0 / 16, 0, 0);

    /** For an operator's retries, which must leave room for their results. */
    static final Room HALF_RESERVE = new Room(RESERVE.excess / 2, 0, 0);

    /** For records whose number the concurrency bounds, or that add at most a few digits. */
    static final Room UNLIMITED = new Room(Double.POSITIVE_INFINITY, 0, 0);

    /** Storing the results that wait for room must neither make room nor take it from them. */
    static Room ofStoredResult(long bytes, int waitingMax) {
      return new Room(RESERVE.excess, bytes, bytes * waitingMax);
    }
  }

  private static final String FULL = Rejected.Reason.STATE_FULL.name();

  /** Distinguishes the refusal from one of the application that has the same kind. */
  private static final Buffer MARK = Buffer.buffer("io.vertxraft");

  private final Replica<?> fork;
  private final StateAccount account;
  private final Freezes freezes;
  private long storedBytes;
  private long totalBytes;

  /** A fork has no events, so it counts those that the applied replica will retain. */
  private long eventBytes;

  StateSize(Replica<?> fork, long eventBytes, Freezes freezes) {
    this.fork = fork;
    this.eventBytes = eventBytes;
    this.freezes = freezes;
    this.account = freezes.account();
    fork.managed().limitRemovals(batchBytes());
    count(0);
  }

  /**
   * Checks the changes of the current call.
   *
   * @param exemptBytes the part of its growth that does not count
   * @throws CommandRefusedException if they do not fit
   */
  void require(Room room, long exemptBytes, long emittedBytes) {
    CommandRefusedException refusal = refusal(room, -exemptBytes, emittedBytes);
    if (refusal != null) {
      throw refusal;
    }
  }

  /** Returns why the current call cannot store so many further bytes, or null. */
  CommandRefusedException refusal(Room room, long furtherBytes) {
    return refusal(room, furtherBytes, 0);
  }

  private CommandRefusedException refusal(Room room, long furtherBytes, long emittedBytes) {
    if (Double.isInfinite(room.excess())) {
      return null;
    }
    long stored = fork.storedBytes() - storedBytes + furtherBytes + room.copyBytes();
    long total = fork.totalBytes() - totalBytes + furtherBytes + room.copyBytes();
    long growth = stored + retained(emittedBytes) - eventBytes;
    double excess = stored > 0 && total <= 0 ? Room.RESERVE.excess() : room.excess();
    String problem =
        stored < 0 || growth == 0 ? null : heapRefusal(growth - room.creditBytes(), excess, stored);
    if (problem == null && total > 0) {
      problem = account.totalRefusal(total - room.creditBytes(), room.excess());
    }
    return problem == null ? null : new CommandRefusedException(FULL, problem, MARK);
  }

  /** A freeze can come only between batches, so what it will free counts as room already. */
  private String heapRefusal(long growth, double excess, long ownBytes) {
    String problem = account.refusal(growth, excess);
    if (problem == null) {
      return null;
    }
    int formatVersion = fork.revisions().formatVersion();
    long freeable = freezes.freeableBytes(fork.managed(), formatVersion) - ownBytes;
    return freeable > 0
            && account.refusal(growth - Math.min(freeable, batchBytes()), excess) == null
        ? null
        : problem + freezes.remedy(formatVersion);
  }

  private long batchBytes() {
    return Layering.batchBytes(Long.MAX_VALUE, account);
  }

  Freezes freezes() {
    return freezes;
  }

  /** Accepts the changes since the last count. */
  void count(long emittedBytes) {
    storedBytes = fork.storedBytes();
    eventBytes = retained(emittedBytes);
    totalBytes = fork.totalBytes();
    account.changed(storedBytes + eventBytes);
    account.total(totalBytes + eventBytes);
  }

  private long retained(long emittedBytes) {
    return Math.min(eventBytes + emittedBytes, fork.model().retainEventBytes());
  }

  static boolean isFull(Throwable cause) {
    return cause instanceof CommandRefusedException refusal
        && refusal.kind().equals(FULL)
        && refusal.detail().equals(MARK);
  }
}
