package io.vertxraft.impl.state;

import io.vertx.core.buffer.Buffer;

/**
 * A state machine through whose sessions the clients find each other. In a copy of its group, none
 * joins them until each inherited session has ended or has been renewed in the copy, so that its
 * clients never find those of the original.
 */
public interface PresenceState {
  /** Returns whether a command makes its session one of those clients; on any thread. */
  boolean joins(Buffer command);
}
