package io.vertxraft.testkit.impl.oracle;

import io.vertxraft.protocol.Configuration;

/**
 * A precondition of Election Safety (I1, §5.2): a leader has the votes of a majority in its term.
 * Two leaders appear only by rare coincidence, whereas missing votes show immediately.
 */
public final class ElectedByMajority implements Oracle {
  private final OracleContext context;
  private final OneVotePerTerm votes;

  /** The newest term in which a node was found to be elected. The members may change after that. */
  private final PerNode<PerNode.LastSeen> terms = PerNode.numbers();

  /**
   * Creates the oracle for a run.
   *
   * @param votes all votes of the run; must look at each step before this rule does
   */
  public ElectedByMajority(OracleContext context, OneVotePerTerm votes) {
    this.context = context;
    this.votes = votes;
  }

  @Override
  public String id() {
    return "I1";
  }

  @Override
  public void afterStep(NodeProbe node) {
    if (!node.isLeader() || !terms.of(node).changesTo(node.term())) {
      return;
    }
    String leader = node.nodeId();
    long term = node.term();
    Configuration own = node.electorate();
    Configuration electorate = own == null ? context.configuration() : own;
    if (!context.isQuorum(electorate, voter -> leader.equals(votes.of(voter.nodeId(), term)))) {
      throw context.violation(
          id(), "%s leads term %d without the votes of a majority of %s", leader, term, electorate);
    }
  }
}
