package io.vertxraft.impl.rows;

/**
 * A key or value is beyond what a row can hold, which a caller's input can cause in a correct
 * handler. The message quotes no data.
 */
public final class InvalidData extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  /** Creates the exception. */
  public InvalidData(String message) {
    super(message);
  }

  /** Returns a failure with a longer message, which is of this class if the original one is. */
  public static IllegalArgumentException reworded(
      RuntimeException original, String message, Throwable cause) {
    return original instanceof InvalidData
        ? new InvalidData(message)
        : new IllegalArgumentException(message, cause);
  }
}
