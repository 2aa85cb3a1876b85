package io.vertxraft.tools.benchmark.member;

/** A member process failed. The message names the process and the cause. */
public final class MemberFailure extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Creates a failure with its description. */
  public MemberFailure(String message) {
    super(message);
  }
}
