package io.vertxraft.testkit.impl.sim;

/**
 * Coverage marks for corner cases of the simulated environment. A batch that never reaches a mark
 * has not tested that case; see {@link SimLoop#count}.
 */
public enum WorldMark {
  /** Recovery truncated a torn batch. */
  TORN_BATCH_CUT,
  /** Recovery truncated a complete batch because an earlier one was lost by write reordering. */
  LATER_BATCH_SURVIVED_EARLIER_LOST,
  /** A batch that was not synced did not survive. */
  UNSYNCED_LOST,
  /** A batch that was not synced survived. */
  UNSYNCED_KEPT,
  /** A start found writes in the page cache that the disk perhaps did not have. */
  PAGE_CACHE_WRITTEN_AGAIN,
  /** A process was killed during an fsync. */
  KILLED_IN_SYNC,
  /** A sync failed. */
  SYNC_FAILED,
  /** A disk was rolled back to an older copy. */
  OLDER_COPY_MOUNTED,
  /** A member with an older copy learned what it had lost, and no other member can compensate. */
  OLDER_COPY_TOLD,
  /** A member got a copy of another member's disk. */
  DISK_OF_ANOTHER_MEMBER_MOUNTED,
  /** A member got the disk of its namesake in another group of the same name. */
  DISK_OF_ANOTHER_GROUP_MOUNTED,
  /** A leader's disk was rolled back, and only others knew what it had committed. */
  OLDER_COPY_OF_LEADER_MOUNTED,
  /** A member got its disk from a forked copy of the group. */
  DISK_OF_ANOTHER_HISTORY_MOUNTED,
  /** A write or an open failed for lack of space. */
  DISK_FULL_REFUSED,
  /** A checksum exposed a corrupt entry during a read or an open. */
  DAMAGE_DETECTED,
  /** The power failed during a snapshot step. */
  CRASH_INSIDE_SNAPSHOT,
  /** A corrupt snapshot was detected when it was opened. */
  SNAPSHOT_DAMAGE_DETECTED,
  /** A step of a snapshot failed on a disk. */
  SNAPSHOT_STEP_FAILED,
  /** A step of a snapshot never ended. */
  SNAPSHOT_STEP_HUNG,
  /** The power failed before a snapshot's rename was durable, and the rename survived. */
  SNAPSHOT_NAME_KEPT,
  /** The power failed before a snapshot's rename was durable, and the rename was lost. */
  SNAPSHOT_NAME_LOST,
  /** A power cut left a beginning of a snapshot that was being received. */
  SNAPSHOT_DRAFT_LEFT,
  /** A power cut lost a snapshot that a disk had reported as synced. */
  SNAPSHOT_SYNC_LOST,
  /** A received snapshot began with what an earlier draft, or another snapshot, had of it. */
  SNAPSHOT_DRAFT_RESUMED,
  /** The power failed inside a storage call, in the middle of a node's turn. */
  CRASH_INSIDE_STORAGE_CALL,
  /** A copy of a message arrived long after the message. */
  LATE_REPLAY_DELIVERED,
  /** Such a copy reached another life of the receiver than the one the message was sent to. */
  LATE_REPLAY_TO_ANOTHER_LIFE,
  /** A connection broke, and what was in flight on it was lost. */
  CONNECTION_RESET,
  /** A message arrived a second time. */
  DUPLICATE_DELIVERED,
  /** A message arrived after one that was sent later on the same lane of the same link. */
  REORDERED,
  /** A message was held back by a clogged link. */
  CLOGGED,
  /** A message waited because others used up the bandwidth. */
  BANDWIDTH_QUEUED,
  /** A process was paused for a second or longer. */
  FROZEN_FOR_A_SECOND,
  /** A machine was suspended, and its monotonic clock paused. */
  CLOCK_STOOD_STILL,
  /** A wall clock was set back. */
  WALL_CLOCK_SET_BACK,
  /** A monotonic clock changed its rate while its node was running. */
  CLOCK_RATE_CHANGED,
  /** A command of a stream over a session was answered. */
  STREAM_ANSWERED,
  /** A durable state machine started with its persisted state. */
  STATE_KEPT_BY_ITSELF,
  /** A member stopped at an entry that only a newer version knows. */
  STOPPED_AT_NEWER_ENTRY,
  /** A state machine failed on a command that no member can apply. */
  STATE_MACHINE_FAILED,
  /** The group decided to skip such a command. */
  ENTRY_SKIPPED,
  /** A fault struck when an empty node had just heard from its group. */
  FAULT_AT_FIRST_CONTACT,
  /** A fault struck during the first election of a group. */
  FAULT_DURING_BOOTSTRAP,
  /** A fault struck while a node that had lost its disk held part of the log. */
  FAULT_DURING_REFILL,
  /** A fault struck while a node was fetching a snapshot. */
  FAULT_DURING_SNAPSHOT_INSTALL,
  /** A fault struck when a learner was about to be promoted. */
  FAULT_BEFORE_PROMOTION,
  /** A fault struck while the leader was in a joint configuration. */
  FAULT_IN_JOINT_PHASE,
  /** A voter lost its disk. */
  VOTER_LOST_DISK,
  /** The only initial member lost its disk after the group had grown. */
  SOLE_FOUNDER_LOST_DISK,
  /** An empty node started with bootstrap NEVER. */
  EMPTY_START_WITH_NEVER,
  /** A majority of the initial members was empty, in AUTO, while their group existed. */
  EMPTY_MAJORITY_IN_AUTO,
  /** All initial members were empty, and one with AUTO began a second bootstrap. */
  SECOND_BOOTSTRAP_REQUESTED,
  /** Liveness was not demanded, because less than a majority of the voters still counted. */
  QUORUM_LOST_FOR_GOOD,
  /** A node started with another election timeout than a running node. */
  UNEQUAL_ELECTION_TIMEOUTS,
  /** A node restarted with a shorter election timeout than before. */
  ELECTION_TIMEOUT_SHORTENED,
  /** A message from the leader of another group reached a member that followed its own leader. */
  FOREIGN_LEADER_HEARD,
  /** A non-member forwarded a command and a membership change to the leader. */
  NON_MEMBER_FORWARDED,
  /** A membership change with a distant member ended under load. */
  CHANGED_WITH_DISTANT_MEMBER,
  /** A membership change ended under load while a voter's disk was full. */
  CHANGED_WITH_FULL_DISK,
  /** A membership change that named a node that never started, or an unknown id, ended. */
  CHANGED_WITH_WRONG_NODE,
  /** An online backup was read to its end. */
  BACKUP_COMPLETED,
  /** A group that was restored from a backup committed its first entry. */
  RESTORED,
  /** That entry marked a member as absent. */
  RESTORED_WITH_LATE_MEMBER,
  /** A member of a restored group started with an empty disk. */
  DISK_LOST_AFTER_RESTORE,
  /** The survivor of a forced recovery skipped its indexes. */
  FORCED_RECOVERY_SKIPPED,
  /** Such a survivor restarted before it had begun to save the snapshot of its gap. */
  RESTARTED_BEFORE_GAP,
  /** Such a survivor restarted after it had begun that snapshot, and before its log was reset. */
  RESTARTED_IN_GAP,
  /** A restored or force-recovered group was itself restored or force-recovered. */
  SUCCESSOR_SUCCEEDED,
  /** A command was rejected in read-only mode. */
  REJECTED_READ_ONLY,
  /** A malformed command was rejected. */
  REJECTED_INVALID,
  /** A command was rejected because the group's application version was too low. */
  REJECTED_FOR_VERSION,
  /** A command was rejected because its expected term had ended. */
  REJECTED_FOR_TERM,
  /** A command that needs the raised application version was applied. */
  APPLIED_IN_NEW_VERSION,
  /** A command with an expected term was applied. */
  APPLIED_IN_EXPECTED_TERM,
  /** A running member changed its options. */
  RECONFIGURED,
  /** An election that an operator had triggered succeeded. */
  ELECTION_TRIGGERED,
  /** A replica check on demand was answered. */
  REPLICAS_CHECKED,
  /** A group that had applied commands switched to a newer format version. */
  UPGRADE_FINALIZED,
  /** A member with a diverged state isolated itself. */
  ISOLATED,
  /** An isolated member was repaired. */
  ISOLATED_MEMBER_REPAIRED,
  /** A member of a second group was fenced. */
  FENCED,
  /** A fenced member discarded its log and returned to its group. */
  FENCED_MEMBER_REJOINED,
  /** A leader's append window was full. */
  APPEND_WINDOW_FULL,
  /** The state machine of a member failed while that member waited for its vote. */
  NEWCOMER_FAILED,
  /** A member restarted from a snapshot that a member with a later last term lacks. */
  FIGURE_EIGHT,
  /** Slow members were restarted, and their leadership was transferred, under load. */
  SERVED_UNDER_LOAD,
  /** A leader chose a successor while one follower replayed its log. */
  TRANSFERRED_DURING_REPLAY,
  /** An evaluated entry had no effect because of its base. */
  STALE_ENTRY_COMMITTED,
  /** An entry without a base or effects was committed. */
  VOID_ENTRY_COMMITTED,
  /** An evaluated entry with only a reply took effect. */
  REFUSAL_COMMITTED,
  /** An evaluated entry with several commands took effect. */
  SEVERAL_EVALUATED,
  /** The effects of a timer were committed. */
  TIMER_EVALUATED,
  /** An evaluated entry took effect in a group that had applied commands without an evaluation. */
  EVALUATED_AFTER_SWITCH;

  static final WorldMark[] ALL = values();
}
