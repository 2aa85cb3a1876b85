package io.vertxraft.app;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.CodecException;

/**
 * Fails an event stream at an event that the reader cannot decode, such as one with an enum
 * constant of a later release. All earlier events have been delivered. To skip the event, pass
 * {@link #revision()} to {@link AppClient#events(Class, long)}.
 *
 * <p>{@link #isApplied()} is false, because the failure concerns no write of the reader.
 */
public final class EventCodecException extends CodecException {
  private static final long serialVersionUID = 1L;

  private final long revision;

  /**
   * Creates the exception.
   *
   * @param revision see {@link #revision()}
   * @param failure names the event and the reason
   */
  public EventCodecException(long revision, CodecException failure) {
    super(
        format(
            "at revision %d, %s; read it with the release that emitted it, or skip it with"
                + " events(type, %1$d)",
            revision, failure.getMessage()),
        false,
        failure.getCause());
    this.revision = revision;
  }

  /** Returns the revision of the event that cannot be decoded. */
  public long revision() {
    return revision;
  }
}
