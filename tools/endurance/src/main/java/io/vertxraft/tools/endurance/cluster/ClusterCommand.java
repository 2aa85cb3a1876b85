package io.vertxraft.tools.endurance.cluster;

import io.vertxraft.tools.harness.WorkDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command {@code cluster}, which runs the scenarios one after another on one cluster. */
@Command(
    name = "raft-endurance cluster",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    showDefaultValues = true,
    description = "Kills, pauses and cuts off the processes of a Vert.x cluster. Needs Linux.",
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {"0:all as expected", "1:a result was wrong or late", "2:invalid usage"})
public final class ClusterCommand implements Callable<Integer> {
  @Option(names = "--manager", description = "raft, hazelcast or infinispan.")
  private Manager manager = Manager.RAFT;

  @Option(names = "--coordinator", paramLabel = "JAR", description = "Runs the voters.")
  private Path coordinator = Path.of("coordinator/target/raft-coordinator.jar");

  @Option(names = "--raftctl", paramLabel = "JAR", description = "Replaces voters.")
  private Path raftctl = Path.of("cli/target/raftctl.jar");

  @Option(
      names = "--libraries",
      paramLabel = "DIR",
      description = "The jars of vertx-hazelcast or vertx-infinispan and its dependencies.")
  private Path libraries;

  @Option(
      names = "--scenarios",
      split = ",",
      paramLabel = "NAME",
      description = "The scenarios to run, in this order. Default: all.")
  private List<String> names;

  @Option(names = "--session-s", paramLabel = "N", description = "The session timeout.")
  private int sessionSeconds = 10;

  @Option(names = "--fault-s", paramLabel = "N", description = "The length of a pause or a cut.")
  private int faultSeconds = 30;

  @Option(names = "--rounds", paramLabel = "N", description = "Restarts in rolling-restart.")
  private int rounds = 20;

  @Option(
      names = "--slack-ms",
      paramLabel = "N",
      description = "Added to each time limit, for a busy machine.")
  private int slackMs;

  @Option(
      names = "--no-time-limits",
      description = "Reports late results without failing, for a machine of unknown speed.")
  private boolean noTimeLimits;

  @Option(names = "--patience-s", paramLabel = "N", description = "The longest wait for anything.")
  private int patienceSeconds = 120;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "An empty directory for data, logs and events. Default: a temporary one, which is kept"
              + " after a failure.")
  private Path data;

  @Spec private CommandSpec spec;

  private ClusterCommand() {}

  /** Returns the command's parser. */
  public static CommandLine commandLine() {
    return new CommandLine(new ClusterCommand()).setCaseInsensitiveEnumValuesAllowed(true);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Settings settings = settings();
    Report report = new Report(System.out, settings.slack(), !noTimeLimits);
    WorkDirectory temporary = data == null ? WorkDirectory.create() : null;
    Path directory = data == null ? temporary.path() : data.toAbsolutePath();
    Thread killChildren =
        new Thread(
            () -> ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly));
    Runtime.getRuntime().addShutdownHook(killChildren);
    try (Cluster cluster = new Cluster(settings, directory)) {
      run(
          manager == Manager.RAFT
              ? new RaftScenarios(cluster, report)
              : new PeerScenarios(cluster, report));
      Files.write(
          directory.resolve("events.log"),
          cluster.journal().all().stream().map(Event::toString).toList());
    } finally {
      Runtime.getRuntime().removeShutdownHook(killChildren);
      if (temporary != null && report.failures() == 0) {
        temporary.close();
      }
    }
    if (report.failures() > 0) {
      report.heading(report.failures() + " failed; the logs are in " + directory);
    }
    return report.failures() == 0 ? 0 : 1;
  }

  private void run(Scenarios scenarios) throws InterruptedException {
    Map<String, Scenarios.Scenario> known = scenarios.byName();
    List<String> chosen = names == null ? List.copyOf(known.keySet()) : names;
    for (String name : chosen) {
      require(known.containsKey(name), "'" + name + "' is not one of " + known.keySet());
    }
    Report report = scenarios.report;
    try {
      scenarios.startCluster();
      for (String name : chosen) {
        scenarios.untilAllWork(System.nanoTime());
        // Requests that the previous fault has lost must not time out during this scenario.
        Scenarios.drainRequests();
        report.heading(name);
        known.get(name).run();
      }
    } catch (IOException e) {
      // The cluster is in no state for the remaining scenarios.
      report.expect(e.getMessage(), false);
    }
    report.heading("history");
    scenarios.checkHistory();
  }

  private Settings settings() throws IOException {
    require(Files.exists(Path.of("/proc/net/tcp")), "/proc/net/tcp is missing: run this on Linux");
    if (manager == Manager.RAFT) {
      for (Path jar : List.of(coordinator, raftctl)) {
        require(Files.isRegularFile(jar), jar + " is not a file: build it with mvn package");
      }
    } else {
      require(
          libraries != null && Files.isDirectory(libraries),
          "--libraries is " + libraries + ": name the directory with the manager's jars");
    }
    require(sessionSeconds >= 3, "--session-s is " + sessionSeconds + ": use 3 or more");
    require(
        faultSeconds > sessionSeconds,
        "--fault-s is " + faultSeconds + ": it must exceed --session-s");
    require(rounds >= 1, "--rounds is " + rounds + ": use 1 or more");
    require(data == null || !WorkDirectory.holdsData(data), data + " is not empty: name another");
    return new Settings(
        manager,
        coordinator,
        raftctl,
        libraries,
        Duration.ofSeconds(sessionSeconds),
        Duration.ofSeconds(faultSeconds),
        rounds,
        Duration.ofMillis(slackMs),
        Duration.ofSeconds(patienceSeconds));
  }

  private void require(boolean condition, String message) {
    if (!condition) {
      throw new ParameterException(spec.commandLine(), message);
    }
  }
}
