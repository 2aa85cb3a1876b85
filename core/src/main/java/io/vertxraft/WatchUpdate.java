package io.vertxraft;

import io.vertx.core.buffer.Buffer;
import java.util.Objects;

/**
 * An item of {@link RaftNode#watch}.
 *
 * <p>The position of a waiting watch advances with the log, so other events do not push it out of
 * the state machine's buffer. After each batch, one task calls {@code StateMachine.changes} once
 * per distinct query that is waiting. At most {@code watchesMax} watches wait on a member.
 *
 * @param kind what the item holds
 * @param index the log index of the event, or the last one that the state or progress covers. It
 *     never decreases, and the events of one log entry share it
 * @param data the state or the event; null for progress. Other watches may share it, so it must not
 *     be modified
 * @param currentIndex the log index up to which the reader has received everything, including this
 *     item. It is below {@code index} while more events of that index follow. A watch from {@code
 *     currentIndex + 1} misses nothing
 */
public record WatchUpdate(Kind kind, long index, Buffer data, long currentIndex) {
  /** The kinds of item. */
  public enum Kind {
    /**
     * The result of {@link StateMachine#query}, which replaces the reader's state. Unless it is the
     * first item, events were missed.
     */
    STATE,
    /** An event from {@link StateMachine#changes}. */
    EVENT,
    /** The log has advanced without a matching event. */
    PROGRESS
  }

  /** Checks that exactly the states and events have data. */
  public WatchUpdate {
    Objects.requireNonNull(kind, "kind");
    if ((data == null) != (kind == Kind.PROGRESS)) {
      throw new IllegalArgumentException("states and events must have data, and progress must not");
    }
  }

  /** Returns whether this item holds a replacement state. */
  public boolean isState() {
    return kind == Kind.STATE;
  }

  /** Returns whether this item holds an event. */
  public boolean isEvent() {
    return kind == Kind.EVENT;
  }

  /** Returns the kind and index, without the content. */
  @Override
  public String toString() {
    return "WatchUpdate[" + kind + " at " + index + "]";
  }
}
