package io.vertxraft.tools.verification.bugs;

/** A bug cannot be injected. The message gives the bug, the cause and the remedy. */
public final class PlantingException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates the exception. */
  public PlantingException(String message) {
    super(message);
  }

  /** Creates the exception with a cause. */
  public PlantingException(String message, Throwable cause) {
    super(message, cause);
  }
}
