package io.vertxraft;

import io.vertx.codegen.annotations.VertxGen;

/** The response to a new session when the session table is full. */
@VertxGen
public enum OverflowPolicy {
  /**
   * Ends the session that is closest to its expiry, before its deadline and without its knowledge.
   * Use it only if sessions own no resources, such as locks.
   */
  EVICT,
  /** Rejects the new session with {@link RaftException.Rejected.Reason#SESSIONS_FULL}. */
  REJECT
}
