package io.vertxraft.impl.state;

/** Marks the state machine with which a node runs as a witness. */
public interface WitnessState {
  /** Returns whether a state machine has this mark, also inside the library's own wrapper. */
  static boolean marks(Object stateMachine) {
    return ObservedState.Wrapper.unwrap(stateMachine) instanceof WitnessState;
  }
}
