package io.vertxraft.testkit.impl.oracle;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.testkit.impl.LogChain;

/**
 * Commit Safety (I7): the commit index never decreases between restarts; committed entries are
 * durable on a quorum of disks and identical everywhere; and a leader commits only entries of its
 * own term by counting replicas (§5.4.2). Fills the {@link CommitLedger}.
 */
public final class CommitSafety implements Oracle {
  private final OracleContext context;
  private final PerNode<Mark> marks = new PerNode<>(Mark::new);

  /** Creates the oracle for a run. */
  public CommitSafety(OracleContext context) {
    this.context = context;
  }

  private static final class Mark {
    int life;
    long commitIndex;
  }

  @Override
  public String id() {
    return "I7";
  }

  /** A gap is final once the survivor's log durably continues after it. */
  @Override
  public void afterStep(NodeProbe node) {
    long gapEnd = context.ledger().gapAhead();
    if (gapEnd > 0 && node.disk().log().firstIndex() == gapEnd + 1) {
      context.ledger().skipTo(gapEnd, node.disk().log().termAt(gapEnd));
    }
  }

  @Override
  public void afterTurn(NodeProbe node) {
    Mark mark = marks.of(node);
    long commit = node.commitIndex();
    if (mark.life != node.life()) {
      mark.life = node.life();
      mark.commitIndex = 0;
    }
    if (commit > node.log().lastIndex()) {
      throw failed(node, "is beyond the end of its log at " + node.log().lastIndex());
    }
    if (commit == mark.commitIndex) {
      return;
    }
    if (commit < mark.commitIndex) {
      throw failed(node, "decreased from " + mark.commitIndex);
    }
    compareWithLedger(node, commit);
    mark.commitIndex = commit;
  }

  /** A leader that appends a tick at the end of a turn is not between turns before it applies. */
  @Override
  public void applied(NodeProbe node, long index, long term, long payloadHash, long stateHash) {
    if (index > context.ledger().lastIndex() && node.isRunning()) {
      afterTurn(node);
    }
  }

  private void compareWithLedger(NodeProbe node, long commit) {
    CommitLedger ledger = context.ledger();
    LogChain log = node.log();
    if (commit == ledger.gapAhead()) {
      return;
    }
    long common = Math.min(commit, ledger.lastIndex());
    if (common < log.firstIndex() - 1) {
      throw failed(
          node,
          format(
              "belongs to a log that starts at %d, but the group has only committed up to %d",
              log.firstIndex(), ledger.lastIndex()));
    }
    if (log.chainHashAt(common) != ledger.chainHashAt(common)) {
      throw failed(
          node,
          "covers entries that differ from those committed earlier, at or below index " + common);
    }
    if (commit <= ledger.lastIndex()) {
      return;
    }
    if (node.configuration() != null) {
      context.decidedBy(node.configuration());
    }
    if (!context.isDurableOnQuorum(commit, log.chainHashAt(commit))) {
      throw failed(node, "is not durable on a quorum of " + context.configuration());
    }
    if (node.isLeader() && log.termAt(commit) != node.term()) {
      throw failed(node, "was reached by counting an entry of term " + log.termAt(commit));
    }
    ledger.extend(log, commit, node.term());
  }

  private Violation failed(NodeProbe node, String how) {
    return context.violation(
        id(),
        "commit index %d of %s (term %d%s) %s",
        node.commitIndex(),
        node.nodeId(),
        node.term(),
        node.isLeader() ? ", leader" : "",
        how);
  }
}
