package io.vertxraft.testkit.impl.oracle;

/**
 * A precondition of Durable Before Send: the entries up to a member's durable index are on
 * its disk. A leader counts itself by that index, and entries are evicted from memory by it.
 */
public final class DurableKnown implements Oracle {
  private final OracleContext context;
  private final PerNode<PerNode.LastSeen> seen = PerNode.numbers();

  /** Creates the oracle for a run. */
  public DurableKnown(OracleContext context) {
    this.context = context;
  }

  @Override
  public String id() {
    return "R-16";
  }

  @Override
  public void afterTurn(NodeProbe node) {
    long index = node.durableIndex();
    if (!seen.of(node).changesTo(index)) {
      return;
    }
    if (index > node.log().lastIndex()
        || !context.isDurable(node, index, node.log().chainHashAt(index))) {
      throw context.violation(
          id(),
          "%s considers its log durable up to index %d, but its disk, which ends at %d,"
              + " does not hold that entry",
          node.nodeId(),
          index,
          node.disk().lastIndex());
    }
  }
}
