package io.vertxraft.testkit.impl.oracle;

/**
 * Bounded Resources (I14): a node's queues and in-flight data stay within the configured limits.
 */
public final class Bounds implements Oracle {
  private final OracleContext context;

  /** Creates the oracle for a run. */
  public Bounds(OracleContext context) {
    this.context = context;
  }

  @Override
  public String id() {
    return "I14";
  }

  @Override
  public void afterTurn(NodeProbe node) {
    String exceeded = node.exceededBound();
    if (exceeded != null) {
      throw context.violation(id(), "%s exceeds a configured limit: %s", node.nodeId(), exceeded);
    }
  }
}
