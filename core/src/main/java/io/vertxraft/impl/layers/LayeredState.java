package io.vertxraft.impl.layers;

import java.util.concurrent.Executor;

/**
 * Implemented by a state machine that can move its state to files. The member calls these methods
 * before the first command or snapshot.
 */
public interface LayeredState {
  /** The state machine's context. Its tasks run one at a time and in order. */
  interface Context extends Executor {
    /**
     * Has all later tasks run on a thread that may wait for a disk. Called on this context, before
     * the state has its first file. Idempotent.
     */
    void allowBlocking();
  }

  /** Sets the files of the state, if the storage has any. */
  void storeIn(StateFiles files);

  /** Sets the context on which all calls of the state machine run. */
  void runOn(Context context);
}
