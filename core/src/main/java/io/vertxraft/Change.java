package io.vertxraft;

import io.vertx.core.buffer.Buffer;
import java.util.Objects;

/**
 * An event that a state machine reports to watches; see {@link StateMachine#changes}.
 *
 * @param index the log index of the command that caused the event
 * @param data the event, in the application's format; must not be modified
 */
public record Change(long index, Buffer data) {
  /** Checks that the data is present. */
  public Change {
    Objects.requireNonNull(data, "data");
  }

  /** Returns the index and size, without the content. */
  @Override
  public String toString() {
    return "Change[" + data.length() + "B at " + index + "]";
  }
}
