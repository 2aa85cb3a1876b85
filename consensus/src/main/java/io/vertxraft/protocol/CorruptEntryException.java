package io.vertxraft.protocol;

/**
 * Thrown when an encoded entry has an invalid format, length or checksum. If a later release has
 * written the entry, the cause is an {@link UnknownFormatException}.
 */
public final class CorruptEntryException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates the exception; {@code message} names the offending field and its value. */
  public CorruptEntryException(String message) {
    super(message);
  }

  /** Creates the exception for an intact entry that a later release has written. */
  CorruptEntryException(String message, UnknownFormatException cause) {
    super(message, cause);
  }
}
