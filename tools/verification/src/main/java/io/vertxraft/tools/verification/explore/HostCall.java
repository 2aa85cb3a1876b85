package io.vertxraft.tools.verification.explore;

import java.util.List;

/** A message between hosts, which may delete or create a replica. */
sealed interface HostCall {
  /**
   * The newest configuration that a replica knows to be committed.
   *
   * @param leaderTerm the term that the replica leads with a committed entry of its own, or 0
   */
  record Proof(long leaderTerm, long index, List<String> members) implements HostCall {}

  /** A leader's request for a replica that its committed configuration lists. */
  record Join(long admission) implements HostCall {}

  /** The answer of a node that has the tombstone of a destroyed group. */
  record Destroyed() implements HostCall {}
}
