package io.vertxraft.consensus;

/** Thrown when the state violates a safety invariant, which is a bug. The member must stop. */
public final class InvariantViolation extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  /** Creates the exception; {@code message} names the rule and the values. */
  public InvariantViolation(String message) {
    super(message);
  }
}
