package io.vertxraft.impl.state;

/**
 * Implemented by a state machine that reports on its state. The member polls it from the node's
 * context, so the methods must be thread-safe and return at once.
 */
public interface ObservedState {
  /** Reports nothing. */
  ObservedState NONE = new ObservedState() {};

  /** A state machine that wraps the application's. */
  interface Wrapper {
    /** Returns the innermost state machine. */
    Object wrapped();
  }

  /** Returns the reports of a state machine, or {@link #NONE}. */
  static ObservedState of(Object stateMachine) {
    Object subject = stateMachine instanceof Wrapper wrapper ? wrapper.wrapped() : stateMachine;
    return subject instanceof ObservedState observed ? observed : NONE;
  }

  /** Returns the text of the alarm {@code DATA_NOT_SAVED}, or null if there is no reason for it. */
  default String loss() {
    return null;
  }
}
