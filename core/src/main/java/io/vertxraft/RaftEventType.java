package io.vertxraft;

import io.vertx.codegen.annotations.VertxGen;

/** The kinds of {@link RaftEvent}. */
@VertxGen
public enum RaftEventType {
  /**
   * The node has opened its storage and transport and participates in its group. In the {@linkplain
   * RaftNode#history() history}, the duration is the time since it was last known to be running.
   */
  STARTED,
  /**
   * The member's role or term changed. For a candidate, the details contain {@code planned}:
   * whether the previous leader initiated the election. For a leader they contain {@code votes}:
   * the other members that elected it.
   */
  ROLE_CHANGED,
  /**
   * The member learned of a leader, or lost it. If it lost another member as leader, the details
   * contain {@code connectionRefused}. A loss soon after a pause of this member has the pause's
   * duration in {@code pausedMs}, and the time since its end in {@code pauseAgeMs}. The details
   * also list the {@code voters} and, during joint consensus, the {@code outgoingVoters}.
   */
  LEADER_CHANGED,
  /** This leader has applied the first entry of its term and is serving. */
  LEADER_READY,
  /** This member has recovered its state and knows a leader; see {@link RaftNode#whenReady}. */
  READY,
  /** The leader's replication state for a follower changed. */
  FOLLOWER_CHANGED,
  /** A leadership transfer failed, and this member remains the leader. */
  TRANSFER_ENDED,
  /** A member has lost entries that it may have acknowledged. */
  DAMAGE_FOUND,
  /** This member has recovered all the entries that it had lost. */
  DAMAGE_HEALED,
  /** This member's disk space became low, or is sufficient again. */
  ROOM_CHANGED,
  /** A snapshot of this member's state is durable and verified. */
  SNAPSHOT_SAVED,
  /** A snapshot could not be saved, downloaded or read; the cause has the details. */
  SNAPSHOT_FAILED,
  /** This member started to download a snapshot from another member. */
  SNAPSHOT_DOWNLOADING,
  /** This member has installed a snapshot from another member. */
  SNAPSHOT_INSTALLED,
  /** A log prefix that a snapshot covers was deleted. */
  LOG_COMPACTED,
  /**
   * The membership changed, a member has a new storage directory, or a member counts toward quorums
   * again; the cause has the details.
   */
  MEMBERSHIP_CHANGED,
  /** A membership change is waiting, for example for a new member to catch up. */
  MEMBERSHIP_WAITS,
  /** This member has learned that it was removed from the group. */
  MEMBER_REMOVED,
  /** A {@link RaftAlarm} was raised; the cause gives the condition and the remedy. */
  ALARM_RAISED,
  /** A {@link RaftAlarm} was cleared. */
  ALARM_CLEARED,
  /** The member voted for the {@linkplain RaftEvent#getPeerId() peer}, which may be itself. */
  VOTED,
  /**
   * The member was paused. Details: {@code reason} (a {@link PauseReason}), {@code count} of
   * pauses, {@code longestMs}, and {@code spanMs}, the time since the first pause began.
   */
  PAUSED,
  /**
   * A stage's latency is several times its baseline. Details: {@code stage} (a {@link RaftStage}),
   * {@code tookMs} and {@code usualMs}.
   */
  STAGE_SLOW,
  /** A stage's latency is back to its baseline. Details as for {@link #STAGE_SLOW}. */
  STAGE_NORMAL,
  /**
   * A leader is known again, in the term {@code ledTerm}. Further details: the number of this
   * member's calls of {@link RaftNode#apply} that {@code waited} for a leader, ended as {@code
   * unknown}, or were {@code rejected}, where equal commands count once; and {@code ofClientsMin},
   * a lower bound of the other calls that were delayed or failed, such as those of sessions. Only
   * their clients, which retry, know their outcomes.
   */
  COMMANDS_DELAYED,
  /** Storage or the state machine failed. */
  FAULT,
  /** The node was closed. */
  STOPPED,
  /**
   * A {@linkplain RaftNode#setReadOnly request to this member} has turned the group's read-only
   * mode on or off. Details: {@code readOnly}, the new mode.
   */
  READ_ONLY_CHANGED,
  /**
   * An operator has corrected a row, or run a write. Only the console that was used lists it, and
   * no node emits it. The cause names the user, and the container or tag.
   */
  ROWS_CHANGED
}
