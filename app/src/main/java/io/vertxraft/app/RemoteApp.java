package io.vertxraft.app;

import io.vertx.core.Future;

/**
 * A connection to an application from a process that is not a member; see {@link RaftApp#connect}.
 * {@link AppGroups#session} returns one that closes only its session.
 */
public interface RemoteApp extends AppClient {
  /** Waits for the writes in flight, then closes the session and the connections. Idempotent. */
  Future<Void> close();
}
