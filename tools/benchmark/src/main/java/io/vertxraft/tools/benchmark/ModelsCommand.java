package io.vertxraft.tools.benchmark;

import io.vertxraft.tools.benchmark.load.LoadPlan;
import io.vertxraft.tools.benchmark.load.LoadPlan.Operation;
import io.vertxraft.tools.benchmark.load.LoadResult;
import io.vertxraft.tools.benchmark.load.WarmUp;
import io.vertxraft.tools.benchmark.member.Cluster;
import io.vertxraft.tools.benchmark.member.MemberFailure;
import io.vertxraft.tools.benchmark.member.Shape;
import io.vertxraft.tools.benchmark.peer.Library;
import io.vertxraft.tools.benchmark.report.PairedTable;
import io.vertxraft.tools.harness.WorkDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command that compares a transactional model with a managed one. */
@Command(
    name = "models",
    mixinStandardHelpOptions = true,
    description = {
      "Runs the bank as a managed and as a transactional RaftApp, in three processes each,",
      "and measures throughput, latency, log size and failover time in alternation."
    })
final class ModelsCommand implements Callable<Integer> {
  private static final int IN_FLIGHT = 512;
  private static final long SETTLE_MILLIS = 200;
  private static final List<String> JVM_OPTIONS = List.of("-Xms512m", "-Xmx512m");

  @Option(
      names = "--rounds",
      defaultValue = "3",
      description = "Rounds of each load (${DEFAULT-VALUE}).")
  private int rounds;

  @Option(
      names = "--millis",
      defaultValue = "3000",
      description = "Length of each measurement (${DEFAULT-VALUE}).")
  private int millis;

  @Option(
      names = "--warm-up",
      defaultValue = "120",
      paramLabel = "SECONDS",
      description = WarmUp.HELP)
  private int warmUpSeconds;

  @Option(
      names = "--kills",
      defaultValue = "5",
      description = "Kills of each leader (${DEFAULT-VALUE}).")
  private int kills;

  @Spec private CommandSpec spec;

  private final PairedTable table =
      new PairedTable(Library.MANAGED.key(), Library.TRANSACTIONAL.key());

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (rounds < 1 || millis < 1) {
      throw new ParameterException(
          spec.commandLine(),
          "--rounds and --millis must be positive, not " + rounds + " and " + millis);
    }
    try (WorkDirectory directory = WorkDirectory.create();
        Cluster managed = start(Library.MANAGED, directory.path());
        Cluster transactional = start(Library.TRANSACTIONAL, directory.path())) {
      // The first round is a warm-up, because each load uses different code paths.
      for (int round = 0; round <= rounds; round++) {
        measureRound(managed, transactional, round == 0 ? new PairedTable("", "") : table);
      }
      for (int kill = 0; kill < kills; kill++) {
        table.add("Failover, ms", managed.failOverMillis(), transactional.failOverMillis());
      }
    }
    spec.commandLine().getOut().println(table);
    return 0;
  }

  private Cluster start(Library library, Path directory) throws IOException, InterruptedException {
    Cluster cluster =
        Cluster.start(
            new Cluster.Spec(
                library, Shape.B, directory.resolve(library.key()), JVM_OPTIONS, 1, true));
    try {
      WarmUp.run(
          warmUpSeconds,
          seconds -> run(cluster, Operation.WRITE, IN_FLIGHT, seconds * 1_000L).compilerPercent());
      return cluster;
    } catch (InterruptedException | RuntimeException failure) {
      cluster.close();
      throw failure;
    }
  }

  private void measureRound(Cluster managed, Cluster transactional, PairedTable results)
      throws InterruptedException {
    addThroughput(
        results,
        "Deposits",
        run(managed, Operation.WRITE, IN_FLIGHT, millis),
        run(transactional, Operation.WRITE, IN_FLIGHT, millis));
    results.add(
        "Log bytes per deposit", managed.logBytesPerCommand(), transactional.logBytesPerCommand());
    results.add(
        "One in flight, p50 in ms",
        medianMillis(run(managed, Operation.WRITE, 1, millis).load()),
        medianMillis(run(transactional, Operation.WRITE, 1, millis).load()));
    addThroughput(
        results,
        "Slow deposits",
        run(managed, Operation.SLOW_WRITE, IN_FLIGHT, millis),
        run(transactional, Operation.SLOW_WRITE, IN_FLIGHT, millis));
  }

  private static void addThroughput(
      PairedTable results, String load, Cluster.Measured managed, Cluster.Measured transactional) {
    results.add(load + " per second", managed.load().perSecond(), transactional.load().perSecond());
    results.add(load + ", CPU in us each", cpuMicros(managed), cpuMicros(transactional));
    results.add(
        load + ", JIT in % of CPU", managed.compilerPercent(), transactional.compilerPercent());
  }

  private static double cpuMicros(Cluster.Measured measured) {
    return (measured.cpuNanos() - measured.compilerNanos()) / 1e3 / measured.load().acknowledged();
  }

  private static double medianMillis(LoadResult load) {
    return load.latencyMicros().getValueAtPercentile(50) / 1e3;
  }

  private static Cluster.Measured run(
      Cluster cluster, Operation operation, int inFlight, long millis) throws InterruptedException {
    Cluster.Measured measured =
        cluster.measure(new LoadPlan(operation, 1, inFlight, 0, SETTLE_MILLIS, millis));
    if (measured.load().failed() > 0) {
      throw new MemberFailure("a deposit has failed: " + measured.load().firstFailure());
    }
    // A follower that catches up would slow the next measurement.
    cluster.awaitAllApplied();
    return measured;
  }
}
