package io.vertxraft.server.impl;

import io.vertxraft.StateMachine;
import io.vertxraft.server.impl.http.HttpApplication;

/** What distinguishes one kind of server from the others. */
public interface ServerApplication extends HttpApplication {
  /** Creates the state machine. Called once. */
  StateMachine createStateMachine();

  /** Returns a warning with its remedy if a heap of this size is too small, otherwise null. */
  default String heapWarning(long heapBytesMax) {
    return null;
  }
}
