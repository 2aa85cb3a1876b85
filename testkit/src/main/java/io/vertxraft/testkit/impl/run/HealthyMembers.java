package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.consensus.MembershipLog;
import io.vertxraft.protocol.MembershipEntry;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Checks how the group treats its members: an intact member is never reported as foreign (I24), and
 * one that has failed to apply the log gets no vote (I25).
 */
final class HealthyMembers {
  private final SimCluster cluster;

  /** The nodes that have had, or may have had, a directory with another history. */
  private final Set<String> suspect;

  private final Map<String, Long> highestApplied = new HashMap<>();
  private long checkedIndex;
  private long checkedTerm;

  private HealthyMembers(SimCluster cluster, SimulationPlan plan) {
    this.cluster = cluster;
    this.suspect = plan.fragile();
  }

  /** Checks a cluster from now on. */
  static void watch(SimCluster cluster, SimulationPlan plan) {
    HealthyMembers members = new HealthyMembers(cluster, plan);
    cluster.afterEachStep(members::stepped);
  }

  private void checkConflicts(SimNode node) {
    for (String peer : node.runtime().core().histories().conflicts().keySet()) {
      if (!suspect.contains(peer) && !suspect.contains(node.nodeId())) {
        throw cluster.violation(
            "I24",
            format(
                "%s finds that the log of %s conflicts with its own, but both are intact",
                node.nodeId(), peer));
      }
    }
  }

  private void stepped(SimNode node) {
    if (node.isStranger()) {
      suspect.add(node.nodeId());
    } else if (node.isRunning()) {
      checkConflicts(node);
      if (node.appliedIndex() > highestApplied.getOrDefault(node.nodeId(), 0L)) {
        highestApplied.put(node.nodeId(), node.appliedIndex());
      }
      long index = node.memberships().index();
      if (node.isLeader()
          && index > node.commitIndex()
          && (index != checkedIndex || node.term() != checkedTerm)) {
        checkedIndex = index;
        checkedTerm = node.term();
        checkPromotions(node);
      }
    }
  }

  /** A member may fail just after its last report, so only one that never got that far counts. */
  private void checkPromotions(SimNode leader) {
    if (leader.runtime().core().log().termAt(checkedIndex) != checkedTerm) {
      return;
    }
    MembershipLog log = leader.memberships();
    for (MembershipEntry.Member before : log.at(checkedIndex - 1).members()) {
      MembershipEntry.Member after = log.inForce().member(before.id());
      if (before.mustCatchUp() && after != null && after.votes()) {
        SimNode node = cluster.node(before.id());
        long applied = highestApplied.getOrDefault(before.id(), 0L);
        if (node.machine().isUp()
            && node.failure() != null
            && applied < log.committedIndex(checkedIndex - 1)) {
          throw cluster.violation(
              "I25",
              format(
                  "%s gives a vote to %s at %d, which has failed after applying only %d: %s",
                  leader.nodeId(), before.id(), checkedIndex, applied, node.failure()));
        }
      }
    }
  }
}
