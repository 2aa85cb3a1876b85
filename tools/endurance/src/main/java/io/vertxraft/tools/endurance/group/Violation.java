package io.vertxraft.tools.endurance.group;

/** The group violated a guarantee, which ends the run. */
public final class Violation extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates a violation whose message names the member and the guarantee. */
  public Violation(String message) {
    super(message);
  }
}
