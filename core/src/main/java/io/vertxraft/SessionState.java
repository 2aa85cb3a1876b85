package io.vertxraft;

import io.vertx.codegen.annotations.VertxGen;

/** What a client knows about its {@link RaftSession}. */
@VertxGen
public enum SessionState {
  /** The session is certainly alive: {@link RaftSession#remainingMs()} is positive. */
  CONNECTED,
  /**
   * The session may have expired, so its locks must not be relied on. It becomes {@link #CONNECTED}
   * or {@link #EXPIRED} when the group answers again.
   */
  SUSPENDED,
  /** The session has expired or was closed. This state is final. */
  EXPIRED
}
