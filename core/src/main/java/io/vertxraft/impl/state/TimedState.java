package io.vertxraft.impl.state;

/** Implemented by a state machine that runs its due timers before any further command. */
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
}
