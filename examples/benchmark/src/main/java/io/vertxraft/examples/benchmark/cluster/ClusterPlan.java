package io.vertxraft.examples.benchmark.cluster;

import io.vertxraft.examples.benchmark.cluster.node.Manager;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * The settings of a comparison.
 *
 * @param loadMs the length of one timed load
 * @param consumers how many are registered at once
 * @param idleNodes how many idle nodes the leader serves
 */
record ClusterPlan(
    List<Manager> managers,
    Set<Measure> measures,
    int rounds,
    int loadMs,
    int warmUpMs,
    int consumers,
    int idleNodes,
    List<String> jvmOptions,
    Path directory) {
  /** What can be measured. */
  enum Measure {
    START,
    MEMORY,
    LOCKS,
    HANDOFF,
    EXCLUSION,
    REGISTER,
    BUS,
    IDLE
  }

  boolean has(Measure measure) {
    return measures.contains(measure);
  }

  /** Returns a cluster that has not been started, in a directory of its own. */
  NodeCluster cluster(Manager manager, String purpose) {
    return new NodeCluster(manager, directory.resolve(manager.key() + "-" + purpose), jvmOptions);
  }
}
