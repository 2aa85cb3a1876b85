package io.vertxraft.testkit.impl.oracle;

/**
 * I5, Leader Completeness (§5.4): a new leader has every entry that was committed in an earlier
 * term.
 */
public final class LeaderCompleteness implements Oracle {
  private final OracleContext context;
  private final PerNode<PerNode.LastSeen> checkedTerms = PerNode.numbers();

  /** Creates the oracle for a run. */
  public LeaderCompleteness(OracleContext context) {
    this.context = context;
  }

  @Override
  public String id() {
    return "I5";
  }

  @Override
  public void afterTurn(NodeProbe node) {
    if (!node.isLeader()) {
      return;
    }
    if (!checkedTerms.of(node).changesTo(node.term())) {
      return;
    }
    long committed = context.ledger().lastIndexCommittedBefore(node.term());
    if (!context.coversCommitted(node.log(), committed)) {
      throw context.violation(
          id(),
          "%s leads term %d with a log %d..%d that lacks committed entries up to %d",
          node.nodeId(),
          node.term(),
          node.log().firstIndex(),
          node.lastIndex(),
          committed);
    }
  }
}
