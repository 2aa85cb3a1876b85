package io.vertxraft;

import io.vertx.core.VertxException;

/**
 * The result of {@link StateMachine#saveSnapshot} while a snapshot would do harm, for example
 * because members that are not upgraded yet could not load it. The member retries later, and raises
 * no alarm.
 */
public final class SnapshotPostponedException extends VertxException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception whose message says what the snapshot waits for. */
  public SnapshotPostponedException(String message) {
    super(message, true);
  }
}
