package io.vertxraft.impl.state;

/**
 * Implemented by a state machine that runs its due timers before any further command. They wait
 * while the group is read-only.
 */
public interface TimedState {
  /** Timers that one thread fires while any other looks at them; the values may be out of date. */
  interface Timers {
    /** Returns the log time at which the next timer is due, or {@link Long#MAX_VALUE}. */
    long nextDueMs();

    /** Returns how many timers are known to be due at a log time. */
    long dueAt(long timeMs);

    /** Returns the number of fired timers, which starts again when the state is replaced. */
    long fired();
  }

  /** Returns the timers for which this member's commands wait; may be called on any thread. */
  Timers timers();

  /**
   * Returns whether a leader calls other systems or removes data without a command, so that a copy
   * of the group must start read-only. The result must be a constant.
   */
  default boolean actsByItself() {
    return false;
  }
}
