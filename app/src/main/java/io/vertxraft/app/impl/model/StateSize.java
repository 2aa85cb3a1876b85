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
 */
final class StateSize {
  private static final String FULL = Rejected.Reason.STATE_FULL.name();

  /** Distinguishes the refusal from one of the application that has the same kind. */
  private static final Buffer MARK = Buffer.buffer("io.vertxraft");

  private final Replica<?> fork;
  private final StateAccount account;
  private long storedBytes;

  /** A fork has no events, so it counts those that the applied replica will retain. */
  private long eventBytes;

  StateSize(Replica<?> fork, long eventBytes, StateAccount account) {
    this.fork = fork;
    this.eventBytes = eventBytes;
    this.account = account;
    count(0);
  }

  /**
   * Checks the changes of the current call.
   *
   * @throws CommandRefusedException if they do not fit
   */
  void requireRoom(long emittedBytes) {
    long stored = fork.storedBytes() - storedBytes;
    long growth = stored + retained(emittedBytes) - eventBytes;
    String refusal = stored < 0 || growth == 0 ? null : account.refusal(growth);
    if (refusal != null) {
      throw new CommandRefusedException(FULL, refusal, MARK);
    }
  }

  /** Accepts the changes since the last count. */
  void count(long emittedBytes) {
    storedBytes = fork.storedBytes();
    eventBytes = retained(emittedBytes);
    account.changed(storedBytes + eventBytes);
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
