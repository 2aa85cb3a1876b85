package io.vertxraft.tools.benchmark.cluster;

import io.vertxraft.tools.benchmark.cluster.node.Manager;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The settings of a comparison.
 *
 * @param loadMs the length of one timed load
 * @param consumers how many are registered at once
 * @param registerSeconds the time after which a manager has failed to register them
 * @param idleNodes how many idle nodes the leader serves
 */
record ClusterPlan(
    List<Manager> managers,
    Set<Measure> measures,
    int rounds,
    int loadMs,
    int warmUpMs,
    int consumers,
    int registerSeconds,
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

  /** Registers the consumers on a node, and returns the time in nanoseconds. */
  long registerAll(NodeProcess node) {
    String late = consumers + " consumers were not registered within " + registerSeconds + " s";
    String nanos =
        node.ask("register-all", consumers)
            .completeOnTimeout(null, registerSeconds, TimeUnit.SECONDS)
            .join();
    if (nanos == null) {
      throw new IllegalStateException(late);
    }
    return Long.parseLong(nanos);
  }

  boolean has(Measure measure) {
    return measures.contains(measure);
  }

  /** Returns a cluster that has not been started, in a directory of its own. */
  NodeCluster cluster(Manager manager, String purpose) {
    return new NodeCluster(manager, directory.resolve(manager.key() + "-" + purpose), jvmOptions);
  }
}
