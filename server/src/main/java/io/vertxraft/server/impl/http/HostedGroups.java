package io.vertxraft.server.impl.http;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.RaftHost;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.backup.ClusterDescription;
import java.util.Map;

/** The groups of an application that runs on a {@link RaftHost}. */
public interface HostedGroups {
  /** Creates the state machine of a replica. Called on any thread. */
  StateMachine createStateMachine(String groupId);

  /**
   * Starts the application's own work, on the HTTP context, whose timers end with the server.
   *
   * @return fails, with the reason and the remedy, if this node must not keep running
   */
  default Future<Void> run(Vertx vertx, RaftHost host) {
    return Future.succeededFuture();
  }

  /** Returns the host attributes from which a backup takes its {@link ClusterDescription}. */
  default Map<String, String> description() {
    return Map.of(ClusterDescription.PROGRAM, "AppGroups");
  }

  /** Returns why data requests cannot be served yet, or null. Called on the HTTP context. */
  default String whyNotReady() {
    return null;
  }
}
