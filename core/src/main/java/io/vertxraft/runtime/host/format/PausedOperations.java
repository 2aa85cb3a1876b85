package io.vertxraft.runtime.host.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.DrainReport;
import io.vertxraft.DrainReport.Kind;
import io.vertxraft.DrainReport.Step;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.runtime.host.model.Intent;
import io.vertxraft.runtime.host.model.Roster;
import io.vertxraft.runtime.host.reconciliation.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The decommissions and the rebalance that an earlier release has stored on this node, because the
 * registry did not record them. Nothing runs them. They stay stored and reported until the registry
 * takes them over or an operator cancels them. Confined to the host's context.
 */
public final class PausedOperations {
  private static final String PROBLEM =
      "it is paused until the registry records it: run 'raftctl finalize-upgrade', and repeat it";

  private final String nodeId;
  private final Set<String> decommissions;
  private boolean rebalances;

  /** Reads the section of the host's record that has its operations. */
  public PausedOperations(String nodeId, JsonObject stored) {
    this.nodeId = nodeId;
    this.decommissions = new TreeSet<>(JsonLists.strings(stored.getJsonArray("decommission")));
    this.rebalances = stored.getBoolean("rebalance", false);
  }

  /** Returns the nodes whose decommission is paused. */
  public Set<String> decommissions() {
    return new TreeSet<>(decommissions);
  }

  public boolean rebalances() {
    return rebalances;
  }

  /**
   * Reports the operations. A node keeps its own decommission stored after that has finished.
   *
   * @param hasLeft whether the decommission of this node has finished
   */
  public List<DrainReport> reports(boolean hasLeft) {
    List<DrainReport> reports = new ArrayList<>();
    for (String id : decommissions) {
      reports.add(
          hasLeft && id.equals(nodeId)
              ? new DrainReport(Kind.DECOMMISSION, id, false, true, 0, 0, List.of())
              : report(Kind.DECOMMISSION, id));
    }
    if (rebalances) {
      reports.add(report(Kind.REBALANCE, nodeId));
    }
    return reports;
  }

  private static DrainReport report(Kind kind, String subject) {
    Step step = new Step(Operation.ALL, subject, null, PROBLEM);
    return new DrainReport(kind, subject, false, false, 0, 1, List.of(step));
  }

  /** Cancels the rebalance, or the decommission of a node. */
  public void cancel(Kind kind, String subject) {
    if (kind == Kind.REBALANCE) {
      rebalances = false;
    } else {
      decommissions.remove(subject);
    }
  }

  /**
   * Ends the operations on which the registry has decided.
   *
   * @return whether any has ended
   */
  public boolean follow(Roster roster) {
    Intent intent = roster.intent();
    // A new registry asks each node whether it is leaving, so this one was undrained since.
    boolean hasEnded = roster.state(nodeId) == Roster.State.ACTIVE && decommissions.remove(nodeId);
    if (intent.isReconciled()) {
      hasEnded |= decommissions.removeIf(roster::excludes);
      if (rebalances && intent.rebalance().isRunning()) {
        rebalances = false;
        hasEnded = true;
      }
    }
    return hasEnded;
  }
}
