package io.vertxraft.tools.benchmark;

import io.vertxraft.tools.benchmark.load.WarmUp;
import io.vertxraft.tools.benchmark.member.EarlierBuild;
import io.vertxraft.tools.benchmark.member.Shape;
import io.vertxraft.tools.benchmark.options.OptionChecks;
import io.vertxraft.tools.benchmark.peer.Library;
import io.vertxraft.tools.benchmark.peer.SnapshotPlan;
import io.vertxraft.tools.benchmark.report.MarkdownReport;
import io.vertxraft.tools.benchmark.report.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The command that compares libraries. */
@Command(
    name = "raft-bench",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Compares Raft libraries: three members each on loopback, with every"
          + " acknowledged command",
      "fsynced by a quorum. The load is generated in the leader's process through the"
          + " library's API.",
      "Libraries are measured in turn for each load, in fresh directories."
    })
final class PeersCommand implements Callable<Integer> {
  private static final int QUICK_ROUNDS = 3;
  private static final int QUICK_SECONDS = 2;
  private static final int QUICK_WARM_UP_SECONDS = 30;

  @Option(
      names = "--peers",
      split = ",",
      defaultValue = "ours,jraft",
      paramLabel = "NAME",
      description = "Libraries to measure; the first is the baseline (${DEFAULT-VALUE}).")
  private List<String> peers;

  @Option(names = "--earlier", paramLabel = "DIR", description = EarlierBuild.HELP)
  private Path earlier;

  @Option(
      names = "--measures",
      split = ",",
      defaultValue = "commands",
      paramLabel = "NAME",
      description = {
        "What to measure (${DEFAULT-VALUE}):",
        "commands: as configured by the other options;",
        "reads: by ReadIndex and by lease;",
        "large: commands of 1 MiB;",
        "groups: --groups in three processes, 512 in flight in total, and their idle cost;",
        "nofsync: commands without fsync;",
        "steady: commands for --steady-seconds;",
        "delay: commands with each of --round-trips between the members;",
        "failover: kill -9 of the leader to the next command, ten times or more;",
        "restart: three processes with 1,000,000 commands of 16 B;",
        "limits: the disk and loopback without any library."
      })
  private List<String> measures;

  @Option(
      names = "--shapes",
      split = ",",
      defaultValue = "b",
      paramLabel = "SHAPE",
      description = "a: three members in one JVM, b: three JVMs (${DEFAULT-VALUE}).")
  private List<Shape> shapes;

  @Option(
      names = "--payloads",
      split = ",",
      defaultValue = "128",
      paramLabel = "BYTES",
      description = "Bytes of a command, 1 to 1048576 (${DEFAULT-VALUE}).")
  private List<Integer> payloads;

  @Option(
      names = "--in-flight",
      split = ",",
      defaultValue = "1,64,512,4096",
      paramLabel = "COUNT",
      description = "Commands in flight of closed loops; 0 for none (${DEFAULT-VALUE}).")
  private List<Integer> inFlight;

  @Option(
      names = "--rates",
      split = ",",
      defaultValue = "0",
      paramLabel = "PER-SECOND",
      description = "Commands offered per second in open loops; 0 for none (${DEFAULT-VALUE}).")
  private List<Integer> rates;

  @Option(
      names = "--groups",
      split = ",",
      defaultValue = "1,16,64",
      paramLabel = "COUNT",
      description = "Number of groups for the measure 'groups' (${DEFAULT-VALUE}).")
  private List<Integer> groups;

  @Option(
      names = "--round-trips",
      split = ",",
      defaultValue = "2,30",
      paramLabel = "MS",
      description = "Round trips for the measure 'delay' (${DEFAULT-VALUE}).")
  private List<Integer> roundTrips;

  @Option(
      names = "--snapshot-every",
      defaultValue = "100000",
      paramLabel = "COMMANDS",
      description = "Commands of a group between snapshots; 0 for none (${DEFAULT-VALUE}).")
  private int snapshotCommands;

  @Option(
      names = "--state",
      defaultValue = "4",
      paramLabel = "MIB",
      description = "Size of the snapshots of all groups together (${DEFAULT-VALUE}).")
  private int stateMib;

  @Option(
      names = "--steady-seconds",
      defaultValue = "30",
      paramLabel = "SECONDS",
      description = "Length of each measurement of the measure 'steady' (${DEFAULT-VALUE}).")
  private int steadySeconds;

  @Option(
      names = "--rounds",
      defaultValue = "3",
      description = "Rounds; each measures every library (${DEFAULT-VALUE}).")
  private int rounds;

  @Option(
      names = "--seconds",
      defaultValue = "5",
      description = "Length of each measurement (${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--warm-up",
      defaultValue = "120",
      paramLabel = "SECONDS",
      description = WarmUp.HELP)
  private int warmUpSeconds;

  @Option(
      names = "--fresh",
      description = {
        "Start new clusters in each round. By default, each library's cluster is reused"
            + " for all rounds of a",
        "shape and payload, and idles while the others are measured, which saves warm-up" + " time."
      })
  private boolean fresh;

  @Option(
      names = "--heap",
      defaultValue = "1024",
      paramLabel = "MIB",
      description = "Heap of each JVM (${DEFAULT-VALUE}).")
  private int heapMib;

  @Option(
      names = "--quick",
      description =
          "Shorter: "
              + QUICK_ROUNDS
              + " rounds, measurements of "
              + QUICK_SECONDS
              + " s after "
              + QUICK_WARM_UP_SECONDS
              + " s of warm-up.")
  private boolean quick;

  @Option(
      names = "--out",
      defaultValue = "raft-bench-report",
      paramLabel = "DIR",
      description = "The output directory for the report (${DEFAULT-VALUE}).")
  private Path out;

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description = "A directory on the disk to measure; by default the temporary directory.")
  private Path directory;

  @Spec private CommandSpec spec;
  @Mixin private OptionChecks checks;

  @Override
  public Integer call() throws IOException, InterruptedException {
    PeersPlan plan = plan();
    Path place = directory == null ? Path.of(System.getProperty("java.io.tmpdir")) : directory;
    checks.directory("--dir", place);
    Files.createDirectories(out);
    PeersBenchmark benchmark = new PeersBenchmark(plan, place, System.err);
    Report report = benchmark.run();
    ReportFiles.write(report, out);
    System.out.println(MarkdownReport.of(report));
    System.err.println("report: " + out.toAbsolutePath());
    return report.troubles().isEmpty() ? 0 : 1;
  }

  PeersPlan plan() {
    List<Path> earlierJars;
    List<Library> libraries;
    try {
      earlierJars = EarlierBuild.jars(earlier);
      libraries = Library.withEarlier(libraries(), earlierJars);
    } catch (IllegalArgumentException invalid) {
      throw checks.invalid(invalid.getMessage());
    }
    List<Measure> chosen = new ArrayList<>();
    for (String measure : measures) {
      chosen.add(
          Measure.of(measure)
              .orElseThrow(
                  () ->
                      checks.invalid(
                          "--measures names " + measure + "; expected one of " + Measure.keys())));
    }
    if (libraries.contains(Library.FLOOR)
        && (chosen.contains(Measure.FAILOVER) || chosen.contains(Measure.RESTART))) {
      throw checks.invalid(
          "--peers names floor, which can neither fail over nor restart: leave it out");
    }
    payloads.forEach(bytes -> checks.within("--payloads", bytes, 1, 1 << 20));
    inFlight.forEach(count -> checks.within("--in-flight", count, 0, 1 << 16));
    rates.forEach(rate -> checks.within("--rates", rate, 0, 10_000_000));
    groups.forEach(count -> checks.within("--groups", count, 1, 512));
    roundTrips.forEach(millis -> checks.within("--round-trips", millis, 1, 200));
    checks.within("--snapshot-every", snapshotCommands, 0, 1_000_000_000);
    checks.within("--steady-seconds", steadySeconds, 1, 3_600);
    checks.within("--rounds", rounds, 1, 1_000);
    checks.within("--seconds", seconds, 1, 3_600);
    checks.within("--warm-up", warmUpSeconds, 0, 3_600);
    checks.within("--heap", heapMib, 64, 1 << 20);
    checks.within("--state", stateMib, 0, Math.min(1_024, heapMib / 4));
    return new PeersPlan(
        chosen,
        libraries,
        shapes,
        payloads,
        inFlight.stream().filter(count -> count > 0).toList(),
        rates.stream().filter(rate -> rate > 0).toList(),
        groups,
        roundTrips,
        new SnapshotPlan(snapshotCommands, payloads.get(0), stateMib << 20),
        quick ? QUICK_ROUNDS : rounds,
        quick ? QUICK_SECONDS : seconds,
        steadySeconds,
        quick ? QUICK_WARM_UP_SECONDS : warmUpSeconds,
        heapMib,
        fresh,
        earlierJars);
  }

  /** Returns the selected libraries that are available, and reports the others. */
  private List<Library> libraries() {
    List<Library> libraries = new ArrayList<>();
    for (String peer : peers) {
      Library library =
          Library.of(peer)
              .orElseThrow(
                  () ->
                      checks.invalid(
                          "--peers names " + peer + "; expected one of " + Library.keys()));
      if (library.missing().isEmpty()) {
        libraries.add(library);
      } else {
        spec.commandLine().getErr().println(peer + ": " + library.missing());
      }
    }
    return libraries;
  }
}
