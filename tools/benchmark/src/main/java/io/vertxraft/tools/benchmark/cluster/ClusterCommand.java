package io.vertxraft.tools.benchmark.cluster;

import io.vertxraft.tools.benchmark.cluster.ClusterPlan.Measure;
import io.vertxraft.tools.benchmark.cluster.node.Manager;
import io.vertxraft.tools.benchmark.member.Directories;
import io.vertxraft.tools.benchmark.options.OptionChecks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The command that compares cluster managers. */
@Command(
    name = "cluster",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Compares Vert.x cluster managers: three JVMs each on loopback, in turn.",
      "Prints a Markdown table; progress goes to standard error."
    })
public final class ClusterCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private OptionChecks checks;

  @Option(
      names = "--managers",
      split = ",",
      defaultValue = "raft-disk,raft-memory,hazelcast,infinispan",
      paramLabel = "NAME",
      description = "Managers to measure (${DEFAULT-VALUE}).")
  private List<String> managers;

  @Option(
      names = "--measures",
      split = ",",
      defaultValue = "start,memory,locks,handoff,exclusion,register,bus,idle",
      paramLabel = "NAME",
      description = "What to measure (${DEFAULT-VALUE}).")
  private Set<Measure> measures;

  @Option(
      names = "--rounds",
      defaultValue = "3",
      description =
          "Rounds; each makes its load on the next of the three nodes (${DEFAULT-VALUE}).")
  private int rounds;

  @Option(
      names = "--millis",
      defaultValue = "2000",
      description = "Length of a timed load (${DEFAULT-VALUE}).")
  private int loadMs;

  @Option(
      names = "--warm-up",
      defaultValue = "40",
      paramLabel = "SECONDS",
      description = "Load on each cluster before it is measured (${DEFAULT-VALUE}).")
  private int warmUpSeconds;

  @Option(
      names = "--consumers",
      defaultValue = "10000",
      description = "Consumers that are registered at once (${DEFAULT-VALUE}).")
  private int consumers;

  @Option(
      names = "--register-seconds",
      defaultValue = "120",
      description = "Time limit for registering them (${DEFAULT-VALUE}).")
  private int registerSeconds;

  @Option(
      names = "--idle-nodes",
      defaultValue = "100",
      description = "Nodes that join for the measure 'idle' (${DEFAULT-VALUE}).")
  private int idleNodes;

  @Option(
      names = "--jvm-option",
      paramLabel = "OPTION",
      description = "An option for all nodes, which otherwise have the JVM's defaults.")
  private List<String> jvmOptions = new ArrayList<>();

  @Option(
      names = "--dir",
      defaultValue = "${sys:java.io.tmpdir}",
      description = "Where data and logs go; they are kept after a failure (${DEFAULT-VALUE}).")
  private Path parent;

  @Override
  public Integer call() throws IOException, InterruptedException {
    ClusterPlan plan = plan();
    Results results = new Results(plan.managers(), spec.commandLine().getErr());
    new FreshClusters(plan, results).measure();
    try (WarmClusters clusters = new WarmClusters(plan, results)) {
      clusters.measure();
    }
    spec.commandLine().getOut().println(results.toMarkdown());
    if (results.hasFailures()) {
      return 1;
    }
    Directories.delete(plan.directory());
    return 0;
  }

  private ClusterPlan plan() throws IOException {
    checks.directory("--dir", parent);
    return new ClusterPlan(
        managers.stream().distinct().map(this::manager).toList(),
        measures,
        checks.within("--rounds", rounds, 1, 1_000),
        checks.within("--millis", loadMs, 10, 60_000),
        checks.within("--warm-up", warmUpSeconds, 0, 3_600) * 1_000,
        checks.within("--consumers", consumers, 1, 100_000),
        checks.within("--register-seconds", registerSeconds, 1, 3_600),
        checks.within("--idle-nodes", idleNodes, 1, 1_000),
        jvmOptions,
        Files.createTempDirectory(parent, "raft-bench-"));
  }

  private Manager manager(String key) {
    List<String> keys = Arrays.stream(Manager.values()).map(Manager::key).toList();
    if (!keys.contains(key)) {
      throw checks.invalid(
          "--managers names " + key + "; expected one of " + String.join(", ", keys));
    }
    return Manager.values()[keys.indexOf(key)];
  }
}
