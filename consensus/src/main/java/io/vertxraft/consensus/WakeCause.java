package io.vertxraft.consensus;

/** The reasons for which a quiescent member restarts its timers. */
public enum WakeCause {
  COMMAND,
  /** A read that is not local, or a request for the lease. */
  READ,
  ADMINISTRATION,
  FAULT,
  /** A Raft message or a startup handshake. */
  MESSAGE,
  /** The leader's node is down or has restarted. */
  LEADER_LOST,
  /** The leader's quorum is down. */
  QUORUM_LOST,
  /** A follower's node has restarted or returned. */
  FOLLOWER_RETURNED,
  /** The hosts disagree about who leads the group. */
  LEADER_MISMATCH
}
