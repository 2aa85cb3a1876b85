package io.vertxraft.consensus;

/**
 * Decision points at which two behaviours are both correct. The simulator picks the unusual one at
 * random to provoke rare interleavings.
 */
public enum Choice {
  /** AppendEntries carries a single entry. */
  APPEND_ONE_ENTRY,
  /** A leader sends nothing more to a follower in this turn. */
  PAUSE_PIPELINE,
  /** A leader sends heartbeats before they are due. */
  EARLY_HEARTBEAT,
  /** A leader steps down although a quorum is reachable. */
  STEP_DOWN,
  /** A leader offers a snapshot to a follower to which it could send entries. */
  OFFER_SNAPSHOT,
  /** A leader requests a new snapshot although it has one to offer. */
  RENEW_SNAPSHOT,
  /** A leader probes a follower's log position again. */
  PROBE_ANEW,
  /** An election timeout takes its minimum value, so that elections collide. */
  SHORT_ELECTION_TIMEOUT,
  /** A follower treats its leader as crashed right after a heartbeat. */
  TAKE_LEADER_FOR_GONE,
  /** A pre-vote is refused although it could be granted. */
  REFUSE_PRE_VOTE,
  /** Durable entries are evicted from the cache immediately. */
  EVICT_ENTRIES,
  /** An apply batch contains a single entry. */
  APPLY_ONE_ENTRY,
  /** A command is appended in a separate turn. */
  SPLIT_PROPOSALS,
  /** A leader uses ReadIndex for a read although its lease is valid. */
  DISTRUST_LEASE
}
