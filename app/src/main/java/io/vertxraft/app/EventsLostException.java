package io.vertxraft.app;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.VertxException;

/**
 * Fails an event stream that cannot continue without a gap. Reload the state with {@link
 * AppClient#readWithRevision} and resume from its revision.
 */
public final class EventsLostException extends VertxException {
  private static final long serialVersionUID = 1L;

  private final long afterRevision;
  private final long lostRevision;

  /** Creates the exception; see {@link #afterRevision()} and {@link #lostRevision()}. */
  public EventsLostException(long afterRevision, long lostRevision) {
    super(
        format(
            "the reader is at revision %d, but the events up to revision %d are no longer retained:"
                + " reload the state with readWithRevision and resume from its revision, or raise"
                + " RaftModel.retainEventBytes",
            afterRevision, lostRevision),
        true);
    this.afterRevision = afterRevision;
    this.lostRevision = lostRevision;
  }

  /** Returns the revision up to which the reader has all events. */
  public long afterRevision() {
    return afterRevision;
  }

  /** Returns the revision of the newest event that was dropped. */
  public long lostRevision() {
    return lostRevision;
  }
}
