package io.vertxraft.protocol;

import static io.vertxraft.impl.text.Text.format;

/**
 * Thrown for intact data in a format that only a later release knows. Unlike corrupt data, it must
 * never be discarded or repaired. Decoders that throw {@link CorruptEntryException} give it as the
 * cause.
 */
public final class UnknownFormatException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  /** Creates the exception; {@code message} names the data and the unknown value. */
  public UnknownFormatException(String message) {
    super(message);
  }

  /**
   * Creates the exception for a version number.
   *
   * @param what the file or record, as the start of a sentence
   * @param version its version
   * @param newest the newest version that this release reads
   */
  public UnknownFormatException(String what, int version, int newest) {
    this(
        format("%s has format version %d, but this release reads up to %d", what, version, newest));
  }

  /** Throws the cause of a decoding failure if the data is not corrupt, but of a later release. */
  public static void rethrowCauseOf(RuntimeException failure) {
    if (failure.getCause() instanceof UnknownFormatException unknown) {
      throw unknown;
    }
  }
}
