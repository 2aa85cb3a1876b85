package io.vertxraft.consensus;

import io.vertxraft.protocol.RaftMessage;

/**
 * A test hook that observes a member and makes its {@link Choice}s. Production uses {@link #NONE}.
 *
 * <p>Called on the member's context. Implementations may read the member's state, but must not
 * change it.
 */
public interface Probe {
  /** Ignores all events and always chooses the usual behaviour. */
  Probe NONE = new Probe() {};

  /** Records that a coverage point was reached. */
  default void reached(Mark mark) {}

  /** Returns whether the member takes the unusual one of two correct behaviours. */
  default boolean chooses(Choice choice) {
    return false;
  }

  /**
   * Observes the core after it has processed one event.
   *
   * @param step the kind of event
   * @param from the sender of the message, else null
   * @param message the message received, else null
   * @param core the member; read-only
   */
  default void stepped(Step step, String from, RaftMessage message, RaftCore core) {}

  /** Observes the effects at the end of a turn. */
  default void turnEnded(RaftCore core, Effects effects) {}

  /**
   * Observes a fatal failure of the member. Returns true if the probe has handled it; otherwise it
   * is logged as an error.
   */
  default boolean failed(Throwable cause) {
    return false;
  }

  /** The events of a {@link RaftCore}. */
  enum Step {
    /** The member has started. */
    START,
    /** Time has passed. */
    TICK,
    /** A message has arrived. */
    RECEIVE,
    /** Commands were proposed. */
    PROPOSE,
    /** Writes have become durable. */
    PERSISTED,
    /** Entries have been applied. */
    APPLIED,
    /** Entries have been read. */
    LOADED,
    /** The log was compacted. */
    COMPACTED,
    /** Another member's snapshot was installed. */
    INSTALLED,
    /** A handshake or a bootstrap permit has arrived, either of which may raise the term. */
    INTRODUCED
  }
}
