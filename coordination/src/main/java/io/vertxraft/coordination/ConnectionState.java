package io.vertxraft.coordination;

import io.vertx.codegen.annotations.VertxGen;

/** What a node knows about its session with the group. */
@VertxGen
public enum ConnectionState {
  /** The node has had no session yet. */
  CONNECTING,
  /** The session is alive. */
  CONNECTED,
  /** The session may have ended, so what the node holds is invalid until the group confirms it. */
  SUSPENDED,
  /**
   * The session has ended with its locks and ephemeral entries. A node that is not closed opens
   * another.
   */
  LOST
}
