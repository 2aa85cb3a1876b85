package io.vertxraft.impl.calls;

import io.vertxraft.RaftClient;

/** A client that closes its own session when that is idle. Thread-safe. */
public interface IdleSessions {
  /** Returns a client of the same group whose session stays open until the client is closed. */
  RaftClient keepingSession();
}
