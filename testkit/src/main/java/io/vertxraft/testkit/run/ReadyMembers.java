package io.vertxraft.testkit.run;

import static io.vertxraft.impl.text.Text.format;

import java.util.HashMap;
import java.util.Map;

/**
 * Checks Ready after Catching Up (I27): a restarted member becomes ready only when it has applied
 * everything that its leader had committed at the restart, however late the two meet.
 */
final class ReadyMembers {
  /** One run of a member, with the commit index that the leader of each term had at its start. */
  private record Start(int life, Map<Long, Long> committedByTerm) {}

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
      long committed = start.committedByTerm().getOrDefault(node.term(), 0L);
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
  private Map<Long, Long> committedByTerm(SimNode starting) {
    Map<Long, Long> committed = new HashMap<>();
    for (SimNode node : cluster.nodes()) {
      if (node.isRunning()
          && node.isLeader()
          && !node.isStranger()
          && node.runtime().core().groupId() != 0
          && starting.lastIndex() > 0
          && starting.runtime().core().configuration().isMember(node.nodeId())) {
        committed.put(node.term(), node.commitIndex());
      }
    }
    return committed;
  }
}
