package io.vertxraft.impl.state;

/** Marks the state machine with which a node runs as a witness. */
public interface WitnessState {
  /** Returns whether a state machine has this mark, also inside a wrapper. */
  static boolean marks(Object stateMachine) {
    return Wrapped.find(stateMachine, WitnessState.class) != null;
  }
}
