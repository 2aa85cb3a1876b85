package io.vertxraft.impl.state;

/** Implemented by a state machine that counts the bytes of its state on the heap. */
public interface CountedState {
  /** Sets the account that it keeps up to date; called before the first command or snapshot. */
  void countIn(StateAccount account);

  /**
   * Returns whether it counts all of its state; otherwise the newest snapshot stands for the rest.
   * May be called on any thread.
   */
  boolean countsAll();
}
