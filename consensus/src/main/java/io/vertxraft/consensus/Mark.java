package io.vertxraft.consensus;

/**
 * Coverage points of the protocol. A batch of simulation runs that misses one has not tested that
 * case.
 */
public enum Mark {
  /** An election ended without a winner. */
  VOTE_SPLIT,
  /** A pre-vote was refused because a leader is alive. */
  PRE_VOTE_REFUSED_LEADER_ALIVE,
  /** A pre-vote was refused because the candidate's log is behind. */
  PRE_VOTE_REFUSED_LOG_BEHIND,
  /** A follower scheduled an early campaign because its leader crashed. */
  LEADER_GONE,
  /** A leader appeared to have crashed while a lease promise was in force. */
  GONE_BUT_OWED_SILENCE,
  /** A quorum answered a starting member before it heard a leader. */
  COMPANY_WITHOUT_LEADER,
  /** A leader that appeared to have crashed was heard again. */
  GONE_AND_HEARD_AGAIN,
  /** A leader's lease was activated. */
  LEASE_TAKEN_UP,
  /** A pre-vote found no majority. */
  PRE_VOTE_LOST,
  /** A vote was refused because it was already granted to another candidate. */
  VOTE_REFUSED_GIVEN,
  /** A vote was refused because the candidate's log is behind. */
  VOTE_REFUSED_LOG_BEHIND,
  /** A candidate repeated its request and received the same vote. */
  VOTE_REPEATED,
  /** A vote arrived at a member that no longer campaigns. */
  LATE_VOTE_IGNORED,
  /** A candidate found the leader of its term. */
  CANDIDATE_STEPPED_DOWN_TO_LEADER,
  /** A leader was deposed by a higher term. */
  LEADER_DEPOSED,
  /** A leader stepped down because no quorum answered. */
  CHECK_QUORUM_STEP_DOWN,
  /** A sole voter elected itself. */
  LONE_VOTER_ELECTED,
  /** A request of an earlier term was answered with the current one. */
  STALE_REQUEST_ANSWERED,
  /** A quorum holds an entry of an earlier term, which may not be committed by counting. */
  OLD_TERM_NOT_COMMITTED,
  /** A quorum of followers committed an entry before it was durable on the leader. */
  COMMITTED_BEFORE_OWN_DISK,
  /** The leader's own write completed the quorum for an entry. */
  COMMITTED_BY_OWN_DISK,
  /** A follower truncated entries that conflict with its leader's. */
  CONFLICT_TRUNCATED,
  /** A leader skipped back at least one whole term after a refusal. */
  CONFLICT_TERM_SKIPPED,
  /** A stale refusal was ignored. */
  STALE_REFUSAL_IGNORED,
  /** A follower received only entries that it already holds. */
  DUPLICATE_APPEND,
  /** A follower received entries of which it already holds some. */
  OVERLAPPING_APPEND,
  /** A follower refused entries that would leave a gap. */
  GAP_REFUSED,
  /** A follower's window of messages in flight was full. */
  WINDOW_FULL,
  /** Messages in flight were not acknowledged, and the leader probed again. */
  STUCK_FOLLOWER_PROBED,
  /** Entries for a follower were read from disk. */
  ENTRIES_LOADED,
  /** Loaded entries were discarded because the follower or term no longer needs them. */
  LOAD_DISCARDED,
  /** A heartbeat advanced a follower's commit index. */
  HEARTBEAT_COMMITTED,
  /** A follower learned of a commit before its own disk had the entry. */
  COMMIT_BEFORE_DURABLE,
  /** A member started with entries that it did not know to be committed. */
  RECOVERED_UNCOMMITTED,
  /** A command was refused because too many are in flight. */
  OVERLOADED,
  /** A command was forwarded to the leader. */
  FORWARDED,
  /** A forwarded command arrived after its leader had lost the leadership. */
  FORWARD_OUTLIVED_LEADER,
  /** A duplicate or reordered forwarded command was ignored. */
  FORWARD_REPEATED,
  /** The outcome of pending commands became unknown when leadership was lost. */
  LEADERSHIP_LOST_PENDING,
  /** A command's deadline passed before its outcome was known. */
  DEADLINE_PASSED,
  /** Entries to apply were read from disk. */
  APPLY_LOADED,
  /** A vote was refused because a leader may be alive. */
  VOTE_REFUSED_LEADER_ALIVE,
  /** A member delayed its campaign in favour of members with higher priority. */
  PRIORITY_WAITED,
  /** A leadership transfer started. */
  TRANSFER_STARTED,
  /** A member campaigned because its leader asked it to. */
  LEADERSHIP_TAKEN_OVER,
  /** A leadership transfer timed out, and the leader continued. */
  TRANSFER_TIMED_OUT,
  /** Commands were held back during a leadership transfer. */
  PROPOSALS_HELD,
  /** A leader stepped down because its storage stalled. */
  STALLED_LEADER_FENCED,
  /** A member with stalled storage did not campaign. */
  STALLED_DOES_NOT_CAMPAIGN,
  /** A leader with a full disk started a leadership transfer. */
  MADE_WAY_FOR_ROOM,
  /** A follower with a full disk did not accept entries. */
  NO_ROOM_FOR_ENTRIES,
  /** A quorum confirmed the leadership for pending reads. */
  READ_CONFIRMED,
  /** A read waited for the leader's first committed entry. */
  READ_WAITED_FOR_OWN_TERM,
  /** Reads were refused because the leadership was lost. */
  READ_LOST_LEADER,
  /** A read was answered under the lease. */
  LEASE_READ,
  /** A lease read fell back to ReadIndex because the lease was not valid. */
  LEASE_NOT_VALID,
  /** A lease expired or was invalidated between its check and the reply to a read. */
  LEASE_ENDED_DURING_READ,
  /** A member requested a read index from the leader. */
  READ_FORWARDED,
  /** A bounded-staleness read was served locally. */
  BOUNDED_READ,
  /** A read was refused because the member was still replaying its log. */
  READ_REFUSED_RECOVERING,
  /** A follower's clock exceeded the drift bound. */
  CLOCK_SUSPECTED,
  /** A leader stepped down because a follower lost entries that it acknowledged in this term. */
  DAMAGE_ENDS_TERM,
  /** A member's corrupt log was repaired. */
  HEALED,
  /** The storage failed and the member stopped. */
  STORAGE_FAILED,
  /** The log was compacted. */
  LOG_COMPACTED,
  /** A leader offered a snapshot to a follower. */
  SNAPSHOT_OFFERED,
  /** A leader had no snapshot to offer, or wanted a newer one. */
  SNAPSHOT_WANTED,
  /** A snapshot was offered to a member that needs none. */
  SNAPSHOT_OFFER_NEEDLESS,
  /** A fetched snapshot was no longer needed. */
  SNAPSHOT_NEEDLESS,
  /** An installed snapshot replaced a shorter log. */
  SNAPSHOT_REPLACED_LOG,
  /** An installed snapshot replaced a longer, conflicting log. */
  SNAPSHOT_OVER_CONFLICT,
  /** The entries after an installed snapshot were kept. */
  SNAPSHOT_KEPT_SUFFIX,
  /** The leader had compacted its log past a snapshot by the time it was installed. */
  SNAPSHOT_TOO_OLD_WHEN_INSTALLED,
  /** A snapshot was of a later term than the member that fetched it. */
  SNAPSHOT_OF_LATER_TERM,
  /** A follower received entries from before the start of its log. */
  APPEND_BELOW_LOG,
  /** The startup handshake revealed that a member lacks entries that it acknowledged. */
  OLDER_COPY_FOUND,
  /** A heartbeat revealed that a member lacks entries that it acknowledged. */
  LOSS_FOUND_BY_HEARTBEAT,
  /** An empty member refused to vote for an empty candidate, because the group already exists. */
  SECOND_FOUNDING_REFUSED,
  /** A reply was ignored because its incarnation is not that of the member. */
  OTHER_DIRECTORY_IGNORED,
  /** A leader recorded that a new directory has replaced a member's lost one. */
  DIRECTORY_REPLACED,
  /** A replacement directory caught up and was reinstated. */
  DIRECTORY_TAKEN_IN,
  /** A group of an earlier version was assigned an identity. */
  OLD_GROUP_IDENTIFIED,
  /** A leader started a requested membership change. */
  MEMBERSHIP_CHANGE_BEGUN,
  /** A new member caught up and assumed its requested role. */
  MEMBER_TAKEN_IN,
  /** A membership change completed. */
  MEMBERSHIP_CHANGED,
  /** A membership change was aborted, for example because a new member was silent. */
  MEMBERSHIP_CHANGE_GIVEN_UP,
  /** A membership change was cancelled. */
  MEMBERSHIP_CHANGE_CANCELLED,
  /** A leader that is being removed started a leadership transfer. */
  REMOVED_LEADER_HANDED_OVER,
  /** A voter campaigned because its removal may be uncommitted. */
  REMOVED_VOTER_CAMPAIGNED,
  /** A learner campaigned because a candidate with an older log requested its vote. */
  LEARNER_CAMPAIGNED,
  /** A leader adopted the higher term of a non-voter and campaigned immediately. */
  TERM_OF_LEARNER_TAKEN_OVER,
  /** A witness that leads has found a data voter with its whole log. */
  WITNESS_HANDED_OVER,
  /** A witness that lacks compacted entries is told where its log continues. */
  WITNESS_START_OFFERED,
  /** A witness that is full has stored an entry that changes the members or opens a term. */
  WITNESS_RESERVE_USED,
  /** A leader learned that an entry of its chain of evaluations had no effect. */
  EVALUATION_CHAIN_BROKEN,
  /** A leader queued a retry without evaluating it, because its chain has the command. */
  DUPLICATE_NOT_EVALUATED,
  /** A batch of evaluations ended during a leadership transfer, and waits. */
  SLICE_HELD,
  /** A leader rejected a queued command, because its term had ended. */
  EVALUATION_ABANDONED,
  /** A retry waits for the outcome of its earlier attempt, instead of joining the backlog. */
  RETRY_JOINED
}
