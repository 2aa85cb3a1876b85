package io.vertxraft.coordination.sim;

/** The invariants of the coordination simulation. The testkit checks those of Raft as well. */
enum Rule {
  /** At most one client trusts a lock, an election, a singleton or a job; tokens rise strictly. */
  EXCLUSION,
  /** A caller that has timed out or has released owns nothing once its unlock is answered. */
  TIMEOUT,
  /** No session ends whose keep-alives arrive. */
  SESSION,
  /** A state listener sees a legal sequence, which agrees with the validity of the grants. */
  LISTENER,
  /** A watcher's view is the state at its revision. */
  VIEW,
  /** No registration is left after its removal. */
  REGISTRATION,
  /** Replacing the voters ends no session. */
  REPLACEMENT,
  /** An entry expires at its TTL, neither earlier nor later. */
  TTL,
  /** Each due time of a job is done once. */
  JOB,
  /** A node that stops gives its work the stop timeout, and no interrupted run counts as done. */
  STOP,
  /** Equal logs give equal replies and snapshots, also after a snapshot is restored. */
  REPLICAS,
  /** The histories of locks and map entries are linearizable. */
  LINEARIZABILITY,
  /** After the voters have lost data, no node keeps a grant or a stale watch, and tokens rise. */
  HISTORY,
  /** After the last fault, all clients are served again. */
  LIVENESS
}
