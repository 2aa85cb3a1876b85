package io.vertxraft;

import java.util.List;

/** The result of {@link StateMachine#changes}: a page of events, nothing yet, or a gap. */
public final class Changes {
  /** No event matches, up to the last applied command. */
  public static final Changes NONE = new Changes(List.of(), false, false);

  /** Some of the requested events are no longer available. The watch receives the state instead. */
  public static final Changes GONE = new Changes(List.of(), false, true);

  private final List<Change> events;
  private final boolean partial;
  private final boolean gone;

  private Changes(List<Change> events, boolean partial, boolean gone) {
    this.events = List.copyOf(events);
    this.partial = partial;
    this.gone = gone;
  }

  /**
   * Returns a page that holds all matching events up to the last applied command.
   *
   * @param events in log order, possibly none
   */
  public static Changes of(List<Change> events) {
    return events.isEmpty() ? NONE : new Changes(events, false, false);
  }

  /**
   * Returns a page that ends early because of its size. The watch continues at the index after the
   * last event's, so the page must hold all matching events of that index.
   *
   * @param events in log order, at least one
   * @throws IllegalArgumentException if there is no event
   */
  public static Changes partial(List<Change> events) {
    if (events.isEmpty()) {
      throw new IllegalArgumentException(
          "a partial page has no events: include those of the first index even if they exceed"
              + " bytesMax");
    }
    return new Changes(events, true, false);
  }

  /** Returns the events in log order. */
  public List<Change> events() {
    return events;
  }

  /** Returns whether further events may already follow this page. */
  public boolean isPartial() {
    return partial;
  }

  /** Returns whether this is {@link #GONE}. */
  public boolean isGone() {
    return gone;
  }

  @Override
  public String toString() {
    return gone
        ? "Changes[gone]"
        : "Changes[" + events.size() + (partial ? " events, partial]" : " events]");
  }
}
