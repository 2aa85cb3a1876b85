package io.vertxraft.runtime.host.link;

import io.vertx.core.Future;
import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.Probe;
import io.vertxraft.runtime.context.StateMachineContext;
import io.vertxraft.spi.RaftScheduler;
import java.util.List;

/** The contexts on which a host runs. The simulator replaces them. */
public interface HostContexts {
  /** Returns the context of the host's own components. */
  RaftScheduler host();

  /** Returns the fixed set of contexts that the replicas share. */
  List<RaftScheduler> loops();

  /**
   * Returns a context for the state machine of a replica. Called on the host's context.
   *
   * @param loop the index of the replica's context in {@link #loops()}
   */
  StateMachineContext stateMachine(int loop, RaftOptions options);

  /** Returns the test hook for a new replica. */
  default Probe probe(String groupId) {
    return Probe.NONE;
  }

  /** Releases the contexts, after all replicas are closed. */
  default Future<Void> close() {
    return Future.succeededFuture();
  }
}
