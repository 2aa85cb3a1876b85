package io.vertxraft.testkit.impl.oracle;

/**
 * Durable State Behind Log: a durable state machine receives only entries that are on its
 * member's own disk. Otherwise it could restart with a state that is ahead of the log.
 */
public final class KeptState implements Oracle {
  private final OracleContext context;

  /** Creates the oracle for a run. */
  public KeptState(OracleContext context) {
    this.context = context;
  }

  @Override
  public String id() {
    return "R-13";
  }

  @Override
  public void applied(NodeProbe node, long index, long term, long payloadHash, long stateHash) {
    if (node.keepsState() && index > node.disk().lastIndex()) {
      throw context.violation(
          id(),
          "the durable state machine of %s received entry %d, but the log on disk ends at %d",
          node.nodeId(),
          index,
          node.disk().lastIndex());
    }
  }
}
