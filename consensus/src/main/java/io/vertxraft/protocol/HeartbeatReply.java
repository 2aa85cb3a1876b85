package io.vertxraft.protocol;

/**
 * The reply to a {@link Heartbeat}: the sender accepts the receiver as leader of {@code term}. It
 * makes no claim about the sender's log and needs no fsync, because a quorum's durable votes
 * already exclude another leader in the same term.
 *
 * @param term the follower's term
 * @param sentAtNanos the heartbeat's send time on the leader's clock
 * @param clockNanos the follower's monotonic clock, from which the leader measures drift
 * @param damagedTerm the term in which the follower found that it lacks entries that it may have
 *     acknowledged, or 0. Such a follower must not be counted. It can be repaired only in a later
 *     term, which distinguishes its new acknowledgements from the old ones
 * @param features the follower's conditions, such as {@link #DISK_FULL}, its format version, and
 *     the {@link #applicationVersion()} in the upper 16 bits. New capabilities get no flag
 * @param windowBytes the limit on unacknowledged bytes that a follower with a slow disk requests; 0
 *     for none
 * @param promiseNanos how long, on its own clock, the follower votes for no other candidate after a
 *     heartbeat whose lease is in use; 0 if it is not stated
 * @param protocolLevel the follower's {@link #PROTOCOL_LEVEL}, which rises with each capability
 *     that the protocol gains; 0 if it is not stated
 */
public record HeartbeatReply(
    long term,
    long sentAtNanos,
    long clockNanos,
    long damagedTerm,
    int features,
    long windowBytes,
    long promiseNanos,
    int protocolLevel)
    implements Message.Immediate {
  /** The protocol level of this release. */
  public static final int PROTOCOL_LEVEL = 4;

  // The bits 0, 1 and 13 of the features are reserved.

  /** The follower belongs to a host, so it supports quiescence and the destruction of its group. */
  public static final int HOSTED = 1 << 2;

  /** The follower has accepted this heartbeat's {@link Heartbeat#quiesceIndex()}. */
  public static final int QUIESCENT = 1 << 10;

  /** The follower's disk is too full to accept entries. */
  public static final int DISK_FULL = 1 << 8;

  /** The follower's state machine has failed or diverged, so it should not become the leader. */
  public static final int NOT_SERVING = 1 << 9;

  /** The follower has not yet applied the entries before its newest committed configuration. */
  public static final int APPLYING = 1 << 11;

  /** The follower has not yet replayed its log and prepared its state, or is loading a snapshot. */
  public static final int RECOVERING = 1 << 12;

  /**
   * Despite {@link #DISK_FULL}, the follower stores the entries that change the members or end the
   * group.
   */
  public static final int USES_RESERVE = 1 << 14;

  /**
   * The follower runs as a witness. It also sets {@link #NOT_SERVING}, so that a leader without
   * witnesses does not promote it as a data member.
   */
  public static final int WITNESS = 1 << 15;

  /** Position of the four bits of the format version in the features. */
  public static final int FORMAT_VERSION_SHIFT = 3;

  /** Position of the application version in the features. */
  public static final int APPLICATION_VERSION_SHIFT = 16;

  /** Creates the reply of a follower that announces no protocol level. */
  public HeartbeatReply(
      long term,
      long sentAtNanos,
      long clockNanos,
      long damagedTerm,
      int features,
      long windowBytes,
      long promiseNanos) {
    this(term, sentAtNanos, clockNanos, damagedTerm, features, windowBytes, promiseNanos, 0);
  }

  /** Creates the reply of a follower that does not state the length of its promise. */
  public HeartbeatReply(
      long term,
      long sentAtNanos,
      long clockNanos,
      long damagedTerm,
      int features,
      long windowBytes) {
    this(term, sentAtNanos, clockNanos, damagedTerm, features, windowBytes, 0);
  }

  /** Creates the reply of a follower that requests no window limit. */
  public HeartbeatReply(
      long term, long sentAtNanos, long clockNanos, long damagedTerm, int features) {
    this(term, sentAtNanos, clockNanos, damagedTerm, features, 0);
  }

  /** Creates a reply without features. */
  public HeartbeatReply(long term, long sentAtNanos, long clockNanos, long damagedTerm) {
    this(term, sentAtNanos, clockNanos, damagedTerm, 0);
  }

  /** Returns the newest application version that the follower supports. */
  public int applicationVersion() {
    return features >>> APPLICATION_VERSION_SHIFT;
  }
}
