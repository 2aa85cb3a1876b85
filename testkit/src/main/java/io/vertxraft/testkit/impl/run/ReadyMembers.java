package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import java.util.HashMap;
import java.util.Map;

/**
 * Checks Ready after Catching Up (I27): a restarted member becomes ready only when it has applied
 * everything that its leader had committed at the restart, however late the two meet.
 */
final class ReadyMembers {
  /** One run of a member, with the commit index that the leader of each term had at its start. */
  private record Start(int life, Map<Long, Committed> committedByTerm) {}

  private record Committed(SimNode leader, int life, long index) {
    /** A restarted leader has forgotten its commit index, but its heartbeats may still arrive. */
    long remembered() {
      return leader.life() == life ? index : 0;
    }
  }

  private final SimCluster cluster;
  private final Map<String, Start> starts = new HashMap<>();

  private ReadyMembers(SimCluster cluster) {
    this.cluster = cluster;
  }

  /** Checks a cluster from now on. */
  static void watch(SimCluster cluster) {
    cluster.afterEachStep(new ReadyMembers(cluster)::stepped);
  }

  private void stepped(SimNode node) {
    if (!node.isRunning() || node.isStranger()) {
      return;
    }
    Start start = starts.get(node.nodeId());
    if (start == null || start.life() != node.life()) {
      starts.put(node.nodeId(), new Start(node.life(), committedByTerm(node)));
    } else if (!start.committedByTerm().isEmpty() && node.runtime().core().isRecovered()) {
      Committed ofTerm = start.committedByTerm().get(node.term());
      long committed = ofTerm == null ? 0 : ofTerm.remembered();
      start.committedByTerm().clear();
      if (node.appliedIndex() < committed) {
        throw cluster.violation(
            "I27",
            format(
                "%s is ready at index %d, but the leader of term %d had committed %d when it started",
                node.nodeId(), node.appliedIndex(), node.term(), committed));
      }
    }
  }

  /**
   * Leaves out the leaders that the member does not query before it follows them. It cannot
   * distinguish their messages from delayed ones that were meant for its earlier run.
   */
  private Map<Long, Committed> committedByTerm(SimNode starting) {
    Map<Long, Committed> committed = new HashMap<>();
    for (SimNode node : cluster.nodes()) {
      if (node.isRunning()
          && node.isLeader()
          && !node.isStranger()
          && node.runtime().core().groupId() != 0
          && starting.lastIndex() > 0
          && starting.runtime().core().configuration().isMember(node.nodeId())) {
        committed.put(node.term(), new Committed(node, node.life(), node.commitIndex()));
      }
    }
    return committed;
  }
}
