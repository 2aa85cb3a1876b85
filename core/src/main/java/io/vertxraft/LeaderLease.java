package io.vertxraft;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.json.JsonObject;

/**
 * The state of a member's leader lease at the time of the call.
 *
 * <p>While the lease is {@link State#VALID}, no other member can have been elected, provided that
 * clock drift stays within {@link RaftOptions#getClockDriftMaxPercent()}. Check the lease again
 * after acting on it, because the process may have paused in between. If both checks are valid and
 * have the same epoch, the lease was valid throughout.
 *
 * <p>Leases are activated on first use, by {@link RaftNode#leaderLease()} or a lease read. A leader
 * then reports {@link State#NOT_READY} for about one round trip. Until leases are in use, the other
 * members may replace a crashed leader immediately. Leases lapse ten election timeouts after their
 * last use, or later if the application asks for them less often than that.
 */
@DataObject
@JsonGen(publicConverter = false)
public class LeaderLease {
  /** The states of a lease. */
  public enum State {
    /**
     * No other member has become leader, and none can for {@link LeaderLease#getRemainingMicros()}
     * unless this member gives up the leadership. A transfer, a graceful shutdown or a step-down
     * ends the lease early, so check it again after acting on it.
     */
    VALID,
    /** The member is not the leader, or no quorum has responded recently. */
    EXPIRED,
    /**
     * The member is the leader, but has not yet applied an entry of its term, has not yet measured
     * the clock rates of a quorum, or has only now been asked for a lease.
     */
    NOT_READY,
    /** The member has started a leadership transfer and continues to lead without a lease. */
    DISABLED
  }

  private State state = State.EXPIRED;
  private long epoch;
  private long remainingMicros;
  private boolean inUse = true;

  /** Creates an expired lease. */
  public LeaderLease() {}

  /** Copies a lease. */
  public LeaderLease(LeaderLease other) {
    this(other.toJson());
  }

  /** Reads the JSON form. */
  public LeaderLease(JsonObject json) {
    LeaderLeaseConverter.fromJson(json, this);
  }

  /** Returns the JSON form. */
  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    LeaderLeaseConverter.toJson(this, json);
    return json;
  }

  /** Returns the state of the lease. */
  public State getState() {
    return state;
  }

  /** Sets {@link #getState()}. */
  public LeaderLease setState(State state) {
    this.state = state;
    return this;
  }

  /** Returns whether the lease is valid. */
  public boolean valid() {
    return state == State.VALID;
  }

  /** Returns the term of the leadership that the lease belongs to. */
  public long getEpoch() {
    return epoch;
  }

  /** Sets {@link #getEpoch()}. */
  public LeaderLease setEpoch(long epoch) {
    this.epoch = epoch;
    return this;
  }

  /**
   * Returns the microseconds until the lease expires unless it is renewed; 0 if it is not valid.
   */
  public long getRemainingMicros() {
    return remainingMicros;
  }

  /** Sets {@link #getRemainingMicros()}. */
  public LeaderLease setRemainingMicros(long remainingMicros) {
    this.remainingMicros = remainingMicros;
    return this;
  }

  /**
   * Returns whether this member's leases are in use. While they are not, a crashed leader is
   * replaced immediately.
   */
  public boolean isInUse() {
    return inUse;
  }

  /** Sets {@link #isInUse()}. */
  public LeaderLease setInUse(boolean inUse) {
    this.inUse = inUse;
    return this;
  }

  @Override
  public String toString() {
    return toJson().encode();
  }
}
