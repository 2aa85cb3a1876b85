package io.vertxraft.impl.quorum;

/**
 * The verdict on one member.
 *
 * @param voter whether it votes in the configuration in force
 * @param detail the connection error, failure or shortage behind the condition, or null
 * @param silenceMs the time since any reporting member heard from it; -1 if none has
 */
public record MemberVerdict(
    String nodeId, boolean voter, MemberCondition condition, String detail, long silenceMs) {

  /** Returns whether the member counts for the quorum now. */
  public boolean counts() {
    return voter && condition == MemberCondition.UP;
  }
}
