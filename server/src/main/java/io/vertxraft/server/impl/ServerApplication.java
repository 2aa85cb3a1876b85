package io.vertxraft.server.impl;

import io.vertxraft.StateMachine;
import io.vertxraft.server.impl.http.HostedGroups;
import io.vertxraft.server.impl.http.HttpApplication;
import java.io.IOException;
import java.nio.file.Path;

/** What distinguishes one kind of server from the others. */
public interface ServerApplication extends HttpApplication {
  /** Creates the state machine. Called once, unless there are {@link #groups()}. */
  StateMachine createStateMachine();

  /** Returns the groups to run on a host, or null to run the member of one group. */
  default HostedGroups groups() {
    return null;
  }

  /**
   * Checks the data directory, which may not exist yet, before the storage opens it. May block.
   *
   * @throws IllegalStateException with the reason and the remedy if it must not be used
   */
  default void prepare(Path dataDirectory) throws IOException {}

  /** Returns a warning with its remedy if a heap of this size is too small, otherwise null. */
  default String heapWarning(long heapBytesMax) {
    return null;
  }
}
