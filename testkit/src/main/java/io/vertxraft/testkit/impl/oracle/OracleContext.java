package io.vertxraft.testkit.impl.oracle;

import io.vertxraft.protocol.Configuration;
import io.vertxraft.testkit.impl.LogChain;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The state that all oracles of a run share. */
public interface OracleContext {
  /** All nodes, running or not, always in the same order. */
  List<NodeProbe> nodes();

  /** Returns the configuration in force. */
  Configuration configuration();

  /** Virtual time; 0 where there is none. */
  default long nowNanos() {
    return 0;
  }

  /** Returns the record of committed entries. */
  CommitLedger ledger();

  /** A violation that carries seed and time of this run. */
  Violation violation(String oracleId, String format, Object... arguments);

  /**
   * Returns whether a quorum of the current configuration durably holds the log up to {@code
   * index}, including the disks of crashed nodes. A disk that lost the entry by corruption or was
   * replaced still counts, because its node abstains from elections until it has the entry again. A
   * corrupt snapshot is excused until the disk has received another one.
   */
  default boolean isDurableOnQuorum(long index, long chainHash) {
    return isDurableOnQuorum(configuration(), index, chainHash);
  }

  /**
   * Returns whether a quorum of the given configuration durably holds the log up to {@code index}.
   */
  default boolean isDurableOnQuorum(Configuration configuration, long index, long chainHash) {
    return isQuorum(configuration, node -> isDurableOrLost(node, index, chainHash));
  }

  /** Returns whether a node's disk holds the log up to {@code index}, or a fault has taken it. */
  default boolean isDurableOrLost(NodeProbe node, long index, long chainHash) {
    return isDurable(node, index, chainHash) || hasLost(node, index);
  }

  /** Records that this configuration has committed an entry and is now in force. */
  default void decidedBy(Configuration newConfiguration) {}

  /**
   * Returns whether a node's disk holds the log up to {@code index}, as entries or as a snapshot.
   */
  default boolean isDurable(NodeProbe node, long index, long chainHash) {
    return !node.isStranger()
        && (node.disk().contains(index, chainHash)
            || (index <= node.snapshots().newestIndex()
                && (index == ledger().gapAhead() || isCommitted(index, chainHash))));
  }

  /** Returns whether the log up to {@code index} is known to be committed. */
  default boolean isCommitted(long index, long chainHash) {
    CommitLedger ledger = ledger();
    return index <= ledger.lastIndex() && ledger.chainHashAt(index) == chainHash;
  }

  /**
   * Returns whether a log holds the committed entries up to {@code index}, or starts after them.
   */
  default boolean coversCommitted(LogChain log, long index) {
    long at = Math.max(index, log.firstIndex() - 1);
    return at <= log.lastIndex() && isCommitted(at, log.chainHashAt(at));
  }

  private static boolean hasLost(NodeProbe node, long index) {
    return node.isStranger()
        || index <= node.heldBefore()
        || (node.hasLostEntries() && node.disk().lastIndex() < index)
        || (node.snapshots().isDamaged() && index < node.disk().log().firstIndex());
  }

  /**
   * Returns whether the nodes that satisfy a predicate are a quorum of the current configuration.
   */
  default boolean isQuorum(Predicate<NodeProbe> isTrue) {
    return isQuorum(configuration(), isTrue);
  }

  /** Returns whether the nodes that satisfy a predicate are a quorum of the given configuration. */
  default boolean isQuorum(Configuration configuration, Predicate<NodeProbe> isTrue) {
    return isMajority(configuration.voters(), isTrue)
        && (!configuration.isJoint() || isMajority(configuration.outgoing(), isTrue));
  }

  private boolean isMajority(Set<String> voters, Predicate<NodeProbe> isTrue) {
    int count = 0;
    List<NodeProbe> nodes = nodes();
    for (int i = 0; i < nodes.size(); i++) {
      NodeProbe node = nodes.get(i);
      if (isTrue.test(node) && voters.contains(node.nodeId())) {
        count++;
      }
    }
    return count > voters.size() / 2;
  }
}
