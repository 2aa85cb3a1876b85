package io.vertxraft.testkit.impl.oracle;

import io.vertxraft.protocol.Configuration;
import io.vertxraft.testkit.impl.DiskImage;
import io.vertxraft.testkit.impl.LogChain;
import io.vertxraft.testkit.impl.snapshot.SnapshotShelf;
import java.util.List;

/**
 * The oracles' view of one node. Every call is cheap and has no side effects. A node has one probe
 * for the whole run, across restarts.
 */
public interface NodeProbe {
  /** Returns the node's id. */
  String nodeId();

  /** Returns the node's incarnation number, starting at 1. */
  int life();

  /**
   * Returns whether the node is up and has recovered. The following methods, up to {@link #log},
   * require that.
   */
  boolean isRunning();

  /** Returns the node's term. */
  long term();

  /** Returns the candidate that the node voted for in its term, or null. */
  String votedFor();

  /** Returns whether the node considers itself the leader of its term. */
  boolean isLeader();

  /** Returns the node's commit index. */
  long commitIndex();

  /** Returns the node's current configuration, or null for the run's fixed one. */
  default Configuration configuration() {
    return null;
  }

  /** Returns the configuration that elected a leader, or null for the run's fixed one. */
  default Configuration electorate() {
    return null;
  }

  /**
   * Returns whether the node has a foreign directory, which exempts it from the group's invariants.
   */
  default boolean isStranger() {
    return false;
  }

  /** Returns whether the node is a stranger that may bootstrap and lead a second group. */
  default boolean isOfSecondGroup() {
    return false;
  }

  /** Returns whether the node began its present life as a stranger, unobserved by the oracles. */
  default boolean hasRejoined() {
    return false;
  }

  /**
   * Returns the index of the last entry in the node's log, even if it is not submitted to storage
   * yet.
   */
  long lastIndex();

  /** Returns the term of that entry. */
  long lastTerm();

  /**
   * Returns the node's log as submitted to storage. It lags behind {@link #lastIndex()} only during
   * a turn.
   */
  LogChain log();

  /** Returns the durable content of the node's disk, even if the node is down. */
  DiskImage disk();

  /** Returns the snapshots on the node's disk; none by default. Needs no running node. */
  default SnapshotShelf snapshots() {
    return SnapshotShelf.EMPTY;
  }

  /**
   * Returns the term of the lease that serves reads at the node now, 0 if none does; needs a
   * running node.
   */
  default long validLeaseTerm() {
    return 0;
  }

  /**
   * Returns how many disks the node has had. A new disk has no record of earlier votes and
   * acknowledgements.
   */
  default int disks() {
    return 1;
  }

  /** Returns whether corruption has destroyed entries that were durable on the node's disk. */
  default boolean hasLostEntries() {
    return false;
  }

  /**
   * Returns the last index that others may assume the node holds, after its disk was rolled back; 0
   * if it was not.
   */
  default long heldBefore() {
    return 0;
  }

  /** Returns whether the node runs as a witness, and so has no state. */
  default boolean isWitness() {
    return false;
  }

  /** Returns whether the node's state machine is durable. */
  default boolean keepsState() {
    return false;
  }

  /** Returns whether the node is low on disk space and therefore accepts no entries. */
  default boolean isShortOfRoom() {
    return false;
  }

  /** Returns whether the node's disk has a budget, for which it may keep a single snapshot. */
  default boolean hasDiskBudget() {
    return false;
  }

  /** Returns whether the link from this node to another is intact. */
  default boolean reaches(String nodeId) {
    return true;
  }

  /** Returns the index up to which the node considers its log durable. */
  default long durableIndex() {
    return 0;
  }

  /** Returns a leader's match index for a follower; 0 if it is unknown. */
  default long matchIndex(String follower) {
    return 0;
  }

  /** Sum of {@link #matchIndex} over all nodes. */
  default long matchSum(List<NodeProbe> nodes) {
    long sum = 0;
    for (int i = 0; i < nodes.size(); i++) {
      sum += matchIndex(nodes.get(i).nodeId());
    }
    return sum;
  }

  /** Returns a description of a configured limit that the node exceeds, or null. */
  default String exceededBound() {
    return null;
  }

  /**
   * Returns whether no turn is in progress, so that the node's whole log is submitted to storage.
   */
  default boolean isBetweenTurns() {
    return isRunning() && lastIndex() == log().lastIndex() && lastTerm() == log().lastTerm();
  }
}
