package io.vertxraft;

import io.vertx.core.VertxException;

/**
 * A value could not be encoded or decoded. The message states which value, where it failed, and
 * whether the command was applied.
 */
// Not sealed, because the application API has a subclass in its own package.
public class CodecException extends VertxException {
  private static final long serialVersionUID = 1L;

  private final boolean applied;

  /**
   * Creates the exception.
   *
   * @param message describes the failed conversion
   * @param applied see {@link #isApplied()}
   * @param cause the codec's exception, or null if the codec failed elsewhere
   */
  public CodecException(String message, boolean applied, Throwable cause) {
    super(message, cause, true);
    this.applied = applied;
  }

  /** Returns whether the state machine has applied the command. If not, it never will. */
  public boolean isApplied() {
    return applied;
  }
}
