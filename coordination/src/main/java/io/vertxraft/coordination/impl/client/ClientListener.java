package io.vertxraft.coordination.impl.client;

import io.vertxraft.coordination.impl.codec.Event;

/**
 * Observes a client. Called on the client's context, so it must not block or run application code.
 */
public interface ClientListener {
  /** The group has accepted the hello of a new session, which owns nothing yet. */
  default void sessionStarted() {}

  /** The session is past its deadline. It may have ended, or the group may still confirm it. */
  default void suspended() {}

  /** The group has confirmed a suspended session. */
  default void resumed() {}

  /** {@link CoordinationClient#hasTimeToStop()} has changed. */
  default void marginChanged() {}

  /**
   * The session has ended, with everything it owned. A new one follows unless the client closes.
   */
  default void sessionLost() {}

  /** After an interruption, the group has all revisions seen, but may have lost later entries. */
  default void reconnected() {}

  /** Another group has taken the place of the old one, so revisions may repeat. */
  default void groupReplaced() {}

  /**
   * The feed has started or has skipped events. It delivers every event after this revision; the
   * listener must read what it needs of the state. Follows each {@link #sessionStarted()}.
   */
  default void resync(long revision) {}

  /** The feed delivers an event. */
  default void event(Event event) {}
}
