package io.vertxraft.testkit.impl.oracle;

import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.InstallSnapshot;
import io.vertxraft.protocol.Message;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Continued State (I34): after the loss of any minority, every committed entry is in a surviving
 * data member's state, or in a log that continues it. A quorum holds each entry (I7), so it
 * suffices that no minority includes all data voters that reach the start of a witness's log. A
 * fault that takes a data member's entries counts as part of that minority.
 */
final class ContinuedState implements DiskOracle {
  private final OracleContext context;
  private final PerNode<PerNode.LastSeen> starts = PerNode.numbers();
  private Configuration checked;

  ContinuedState(OracleContext context) {
    this.context = context;
  }

  @Override
  public String id() {
    return "I34";
  }

  @Override
  public void afterDiskStep(NodeProbe node) {
    if (node.isWitness() && starts.of(node).changesTo(startOf(node))) {
      check(node);
    }
    if (checked != context.configuration()) {
      checked = context.configuration();
      context.nodes().stream().filter(NodeProbe::isWitness).forEach(this::check);
    }
  }

  /** A restart may continue the log after the newest snapshot. */
  private static long startOf(NodeProbe witness) {
    return Math.max(witness.disk().log().firstIndex() - 1, witness.snapshots().newestIndex());
  }

  private void check(NodeProbe witness) {
    Configuration configuration = context.configuration();
    long start = startOf(witness);
    boolean hasLostEntries = witness.hasLostEntries() || witness.heldBefore() > 0;
    if (start == 0 || witness.isStranger() || hasLostEntries) {
      return;
    }
    long chain = context.ledger().chainHashAt(start);
    // The lost nodes are a minority of both halves of a joint configuration, so one half suffices.
    boolean survives =
        Stream.of(configuration.voters(), configuration.outgoing())
            .anyMatch(
                voters ->
                    !voters.isEmpty()
                        && holders(voters, start, chain).size() > (voters.size() - 1) / 2);
    if (configuration.isVoter(witness.nodeId()) && !survives) {
      throw context.violation(
          id(),
          "the log of the witness %s continues index %d, which in %s only %s can reach",
          witness.nodeId(),
          start,
          configuration,
          holders(configuration.members(), start, chain));
    }
  }

  private List<String> holders(Set<String> voters, long index, long chain) {
    return context.nodes().stream()
        .filter(node -> voters.contains(node.nodeId()) || node.hasLostEntries())
        .filter(node -> !node.isWitness() && context.isDurableOrLost(node, index, chain))
        .map(NodeProbe::nodeId)
        .toList();
  }

  /** A witness has no state, so it must not offer one. */
  @Override
  public void sent(NodeProbe from, String to, Message message) {
    if (from.isWitness() && message instanceof InstallSnapshot offer && !offer.isForWitness()) {
      throw context.violation(id(), "the witness %s offers its snapshot to %s", from.nodeId(), to);
    }
  }
}
