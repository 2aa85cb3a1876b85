package io.vertxraft.protocol;

/**
 * The persistent state of a member apart from its log (figure 2).
 *
 * @param term latest term that the member has seen, 0 before the first
 * @param votedFor the candidate that this member voted for in {@code term}, or null
 */
public record HardState(long term, String votedFor) {
  /** The state of a member that has never taken part in an election. */
  public static final HardState INITIAL = new HardState(0, null);
}
