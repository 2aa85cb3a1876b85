package io.vertxraft.consensus;

/**
 * The state of a leader lease at one instant.
 *
 * @param kind whether the lease is valid, or why not
 * @param term the term that the lease belongs to
 * @param untilNanos expiry of a valid lease, on the member's monotonic clock
 */
public record LeaseState(Kind kind, long term, long untilNanos) {
  /** The validity of a lease. */
  public enum Kind {
    /** No other member can lead until the lease expires. */
    VALID,
    /** This member is not the leader, or no quorum has answered recently. */
    EXPIRED,
    /**
     * This member leads, but has not applied an entry of its term or has not verified the clock
     * rates of a quorum.
     */
    NOT_READY,
    /**
     * This member leads, but its lease has not been used. The others may therefore elect a new
     * leader as soon as they detect its crash.
     */
    UNUSED,
    /** This member has asked another to campaign, and has no lease for the rest of this term. */
    DISABLED
  }
}
