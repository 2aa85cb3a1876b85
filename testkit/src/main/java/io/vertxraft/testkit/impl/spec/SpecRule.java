package io.vertxraft.testkit.impl.spec;

/**
 * The rules a trace must keep, each with its place: § is a section of the extended Raft paper, the
 * thesis is Ongaro's.
 */
public enum SpecRule {
  /** A member does something only between a start and a stop. */
  LIFE_CYCLE("trace", "a member acts only between start and stop, and its life number increases"),
  /** The group is the same for all. */
  SAME_VOTERS("§6", "all members know the same voters"),
  /** The members change step by step. */
  ONE_CHANGE_AT_A_TIME(
      "§6, thesis 4.3",
      "membership changes only after the previous change and an entry of the"
          + " current term are committed"),
  /** No two majorities without a common member. */
  QUORUMS_OVERLAP(
      "§6",
      "voters change by joint consensus or one at a time, so that any two" + " majorities overlap"),
  /** A start is the start of a follower. */
  STARTS_AS_FOLLOWER("§5.2", "a member starts as a follower that knows no leader"),
  /** Acknowledged state survives a restart. */
  PROMISES_KEPT(
      "figure 2, persistent state", "a restart recovers every acknowledged term, vote and entry"),
  /** Nothing comes from nowhere. */
  RECOVERS_WHAT_WAS_WRITTEN(
      "figure 2, persistent state", "a restart recovers what was written, in the order of writing"),
  /** A promise leaves when it is durable. */
  DURABLE_BEFORE_SENT(
      "figure 2, persistent state",
      "a vote or acknowledgement is sent only after its state is durable"),
  /** A turn's write holds a turn's changes. */
  WRITE_COMPLETE(
      "figure 2, persistent state", "a turn writes exactly what changed in term, vote and log"),
  /** State that is reported as durable is on disk. */
  DURABLE_INDEX(
      "figure 2, persistent state", "only writes that the storage acknowledged are durable"),

  /** Terms grow. */
  TERM_NEVER_BACK("§5.1", "a term never decreases"),
  /** Terms grow for a reason. */
  TERM_EXPLAINED("§5.1", "a term increases only by a candidacy or a message of that term"),
  /** A higher term ends every role. */
  UPDATE_TERM("§5.1", "a message of a higher term makes its receiver a follower of that term"),
  /** A lower term has no effect. */
  DROP_STALE("§5.1", "a message of a lower term changes nothing"),
  /** Roles change for a reason. */
  ROLE_EXPLAINED("§5.2, figure 4", "a role changes only along the arrows of figure 4"),
  /** The leader's name is known from the leader. */
  LEADER_HINT("§5.2", "a member recognizes only a leader that contacted it in the current term"),
  /** A candidate votes for itself. */
  CANDIDATE_VOTES_FOR_ITSELF("§5.2", "a candidate votes for itself"),
  /** Candidature follows a won pre-vote. */
  PRE_VOTE_QUORUM("thesis 9.6", "a pre-candidate campaigns only with a quorum of pre-votes"),
  /** Pre-votes have no effect on the voter. */
  PRE_VOTE_CHANGES_NOTHING("thesis 9.6", "a pre-vote request changes nothing at the voter"),
  /** Pre-votes are votes that could be given. */
  PRE_VOTE_GRANTED("thesis 9.6", "a pre-vote is granted only where a vote could be"),
  /** One vote per term. */
  VOTE_ONCE("§5.2", "a member votes at most once in a term"),
  /** Votes are given on request. */
  VOTE_ON_REQUEST(
      "§5.2", "a vote is granted only to a requesting candidate or to the member itself"),
  /** The election restriction. */
  VOTE_UP_TO_DATE("§5.4.1", "a vote is given only to a log at least as up to date"),
  /** Leaders are elected. */
  VOTE_QUORUM("§5.2", "a candidate leads only with the votes of a quorum"),
  /** Election Safety. */
  ONE_LEADER("§5.2", "a term has at most one leader"),
  /** Leader Completeness. */
  LEADER_COMPLETENESS("§5.4.3", "a leader holds everything committed in earlier terms"),
  /** The no-op. */
  NO_OP("§8", "a new leader appends an entry of its term at once"),
  /** Hearing a leader. */
  FOLLOWS_LEADER("§5.2", "a member that hears from the leader of its term follows that leader"),

  /** Leader Append-Only. */
  LEADER_APPEND_ONLY("§5.3", "a leader only appends to its log"),
  /** Logs change for a reason. */
  LOG_EXPLAINED("§5.3", "a log changes only by a leader's entries"),
  /** The consistency check. */
  CONSISTENCY_CHECK("§5.3", "entries that fail the consistency check change nothing"),
  /** The repair of conflicts. */
  CONFLICT_REPAIR(
      "§5.3",
      "accepted entries replace conflicting entries and add missing ones, and"
          + " change nothing else"),
  /** Committed entries stay. */
  COMMITTED_STAYS("§5.4", "a committed entry is never removed"),
  /** Log Matching. */
  LOG_MATCHING(
      "§5.3", "entries with the same index and term are identical, and so are all earlier entries"),
  /** The report is consistent. */
  STATE_MATCHES_LOG("trace", "the reported indexes are those of the log"),

  /** The commit index grows. */
  COMMIT_NEVER_BACK("§5.3", "a commit index never decreases between restarts"),
  /** Figure 8. */
  COMMIT_OWN_TERM("§5.4.2", "a leader commits by counting only entries of its own term"),
  /** Durable on a quorum. */
  COMMIT_QUORUM("§5.3", "a leader commits only what a quorum acknowledged as durable"),
  /** The follower's entitlement. */
  FOLLOWER_COMMIT(
      "§5.3",
      "a follower commits only entries that a leader reported as committed and that"
          + " match its log"),
  /** State Machine Safety. */
  COMMITTED_SAME("§5.4.3", "all members commit the same entries"),
  /** Only what is committed is applied. */
  APPLY_COMMITTED("§5.3", "only committed entries are applied, and each once"),

  /** The network invents nothing. */
  RECEIVED_WAS_SENT("§2", "every received message was sent by that member with that content"),
  /** Pre-vote requests are true. */
  SENT_PRE_VOTE_REQUEST(
      "thesis 9.6", "a pre-vote request carries the next term and the sender's last log position"),
  /** Vote requests are true. */
  SENT_VOTE_REQUEST("§5.2", "a vote request carries the candidate's term and last log position"),
  /** Leaders replicate. */
  SENT_BY_LEADER("§5.2", "only a leader sends entries and heartbeats"),
  /** Entries sent are the leader's. */
  SENT_ENTRIES("§5.3", "entries are sent as they are in the leader's log"),
  /** Commit indexes sent are true. */
  SENT_COMMIT(
      "§5.3",
      "a leader announces only committed indexes, and in a heartbeat only those"
          + " that the follower holds"),
  /** Replies carry the sender's term. */
  REPLY_TERM("§5.1", "a reply carries the member's own term"),
  /** A granted vote matches the voter's state. */
  REPLY_VOTE("§5.2", "a vote reply matches the recorded vote"),
  /** Acceptances are true. */
  REPLY_MATCH("§5.3", "entries are accepted as far as the log is known to equal the leader's"),
  /** Refusals are true. */
  REPLY_REFUSED(
      "§5.3", "entries of the current term are rejected only if they fail the consistency check"),
  /** Echoes are true. */
  REPLY_HEARTBEAT("thesis 6.4.1", "a heartbeat's reply echoes a heartbeat that was received");

  private final String section;
  private final String sentence;

  SpecRule(String section, String sentence) {
    this.section = section;
    this.sentence = sentence;
  }

  /** Where the rule is from: a section of the paper, of the thesis, or of the trace itself. */
  public String section() {
    return section;
  }

  /** Returns the rule, in one sentence. */
  public String sentence() {
    return sentence;
  }
}
