package io.vertxraft.tools.benchmark.cluster;

import static io.vertxraft.tools.benchmark.cluster.Results.Better.LOWER;

import io.vertxraft.tools.benchmark.cluster.ClusterPlan.Measure;
import io.vertxraft.tools.benchmark.cluster.node.Manager;
import io.vertxraft.tools.benchmark.report.Numbers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Measures the start in each round and memory in the first, with no other cluster running. */
final class FreshClusters {
  private static final double MIB = 1024 * 1024;

  /** For a new member to receive its share of the data, and for the JVM to return freed heap. */
  private static final long SETTLE_MS = 500;

  private final ClusterPlan plan;
  private final Results results;

  FreshClusters(ClusterPlan plan, Results results) {
    this.plan = plan;
    this.results = results;
  }

  void measure() throws IOException, InterruptedException {
    int rounds = plan.has(Measure.START) ? plan.rounds() : plan.has(Measure.MEMORY) ? 1 : 0;
    for (int round = 1; round <= rounds; round++) {
      for (Manager manager : plan.managers()) {
        try (NodeCluster cluster = plan.cluster(manager, "start-" + round)) {
          measure(cluster, round == 1);
        } catch (RuntimeException e) {
          results.fail("start and memory", manager, e);
        }
      }
    }
  }

  private void measure(NodeCluster cluster, boolean isFirst)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    cluster.start();
    if (plan.has(Measure.START)) {
      results.add("Start, s", LOWER, cluster.manager(), (System.nanoTime() - start) / 1e9);
    }
    // A node without a voter is the same with either storage.
    boolean isRepeat =
        cluster.manager() == Manager.RAFT_MEMORY && plan.managers().contains(Manager.RAFT_DISK);
    if (plan.has(Measure.MEMORY) && isFirst && !isRepeat) {
      NodeProcess node = cluster.add("extra");
      memory(node, "idle");
      plan.registerAll(node);
      memory(node, Numbers.grouped(plan.consumers()) + " consumers");
    }
  }

  private void memory(NodeProcess node, String state) throws IOException, InterruptedException {
    Manager manager = node.setup().manager();
    Thread.sleep(SETTLE_MS);
    long heap = Long.parseLong(node.call("heap"));
    results.add("Heap after GC, " + state + ", MiB", LOWER, manager, heap / MIB);
    Thread.sleep(SETTLE_MS);
    Path status = Path.of("/proc", Long.toString(node.process().handle().pid()), "status");
    if (Files.exists(status)) {
      for (String line : Files.readAllLines(status)) {
        if (line.startsWith("VmRSS:")) {
          long kib = Long.parseLong(line.replaceAll("\\D", ""));
          results.add("RSS, " + state + ", MiB", LOWER, manager, kib / 1024.0);
        }
      }
    }
  }
}
