package io.vertxraft.tools.benchmark.groups;

import io.vertxraft.tools.benchmark.load.WarmUp;
import io.vertxraft.tools.benchmark.member.EarlierBuild;
import io.vertxraft.tools.benchmark.member.MemberFailure;
import io.vertxraft.tools.benchmark.options.OptionChecks;
import io.vertxraft.tools.benchmark.peer.Library;
import io.vertxraft.tools.benchmark.peer.SnapshotPlan;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The command that measures many groups per process. */
@Command(
    name = "groups",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Measures many Raft groups on three processes: the first start, idle cost, throughput,",
      "a pause, a crash and a restart. Each library and number of groups gets a fresh cluster."
    })
public final class GroupsCommand implements Callable<Integer> {
  /** The size of the snapshots of all groups together. */
  private static final int STATE_BYTES = 4 << 20;

  private static final Set<Library> LIBRARIES =
      Set.of(Library.OURS, Library.EARLIER, Library.JRAFT);

  @Option(
      names = "--peers",
      split = ",",
      defaultValue = "ours,jraft",
      paramLabel = "NAME",
      description = "Libraries to measure (${DEFAULT-VALUE}).")
  private List<String> peers;

  @Option(names = "--earlier", paramLabel = "DIR", description = EarlierBuild.HELP)
  private Path earlier;

  @Option(
      names = "--parts",
      split = ",",
      defaultValue = "idle,load,pause,crash,restart",
      paramLabel = "NAME",
      description = "What to measure after the first start, or none (${DEFAULT-VALUE}).")
  private List<String> parts;

  @Option(
      names = "--recoveries",
      defaultValue = "0",
      paramLabel = "COUNT",
      description =
          "Trials in which the hosts must recover from a full collection, a pause, a kill and a"
              + " restart of all, each within --limit (${DEFAULT-VALUE}).")
  private int recoveries;

  @Option(
      names = "--groups",
      split = ",",
      defaultValue = "1,64,1000,10000",
      paramLabel = "COUNT",
      description = "Numbers of groups (${DEFAULT-VALUE}).")
  private List<Integer> groups;

  @Option(
      names = "--peer-groups-max",
      defaultValue = "1000",
      paramLabel = "COUNT",
      description = "The most groups with which SOFAJRaft is measured (${DEFAULT-VALUE}).")
  private int peerGroupsMax;

  @Option(
      names = "--busy",
      split = ",",
      defaultValue = "1,64",
      paramLabel = "COUNT",
      description =
          "Those of --groups whose throughput is measured; 0 for none (${DEFAULT-VALUE}).")
  private List<Integer> busy;

  @Option(
      names = "--in-flight",
      defaultValue = "512",
      paramLabel = "COUNT",
      description = "Commands of 128 B in flight in all groups together (${DEFAULT-VALUE}).")
  private int inFlight;

  @Option(
      names = "--limit",
      defaultValue = "60",
      paramLabel = "SECONDS",
      description = "The longest wait for leaders, and for their balance (${DEFAULT-VALUE}).")
  private int limitSeconds;

  @Option(
      names = "--settle",
      defaultValue = "3",
      paramLabel = "SECONDS",
      description = "Rest before the idle measurement and after the load (${DEFAULT-VALUE}).")
  private int settleSeconds;

  @Option(
      names = "--seconds",
      defaultValue = "4",
      paramLabel = "SECONDS",
      description = "Length of the idle and throughput measurements (${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--rounds",
      defaultValue = "3",
      paramLabel = "COUNT",
      description = "Throughput measurements of each cluster (${DEFAULT-VALUE}).")
  private int rounds;

  @Option(
      names = "--snapshot-every",
      defaultValue = "100000",
      paramLabel = "COMMANDS",
      description = "Commands of a group between snapshots; 0 for none (${DEFAULT-VALUE}).")
  private int snapshotCommands;

  @Option(
      names = "--warm-up",
      defaultValue = "120",
      paramLabel = "SECONDS",
      description = WarmUp.HELP)
  private int warmUpSeconds;

  @Option(
      names = "--heap",
      defaultValue = "1024",
      paramLabel = "MIB",
      description = "Heap of each JVM (${DEFAULT-VALUE}).")
  private int heapMib;

  @Option(
      names = "--jvm-option",
      paramLabel = "OPTION",
      description = "A further option for each JVM; may be repeated.")
  private List<String> moreOptions = new ArrayList<>();

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description = "A directory on the disk to measure; by default the temporary directory.")
  private Path directory = Path.of(System.getProperty("java.io.tmpdir"));

  @Spec private CommandSpec spec;
  @Mixin private OptionChecks checks;

  private boolean hasFailed;

  /** A step of a run, which returns whether the run goes on. */
  private interface Step {
    boolean take(GroupsRun run) throws IOException, InterruptedException;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    GroupsPlan plan = plan();
    GroupsTable table = new GroupsTable();
    List<GroupsTable.Column> alternating = new ArrayList<>();
    for (int count : plan.groups()) {
      for (Library library : plan.peers()) {
        if (!plan.includes(library, count)) {
          continue;
        }
        // Idle groups of SOFAJRaft use so much CPU time that they would disturb other clusters.
        if (plan.loads(count) && library != Library.JRAFT) {
          alternating.add(table.add(library, count));
        } else {
          measure(plan, List.of(table.add(library, count)));
        }
      }
    }
    measure(plan, alternating);
    PrintWriter out = spec.commandLine().getOut();
    out.print(table.markdown());
    out.flush();
    return hasFailed ? 1 : 0;
  }

  /** Measures clusters that run side by side. They take turns, and idle in between. */
  private void measure(GroupsPlan plan, List<GroupsTable.Column> columns)
      throws IOException, InterruptedException {
    List<GroupsRun> runs = new ArrayList<>();
    try {
      for (GroupsTable.Column column : columns) {
        runs.add(new GroupsRun(plan, column, directory, spec.commandLine().getErr()));
      }
      inTurn(runs, GroupsRun::start);
      if (columns.stream().anyMatch(column -> plan.loads(column.groups()))) {
        inTurn(
            runs,
            run -> {
              run.warmUp();
              return true;
            });
        for (int round = 0; round < plan.rounds(); round++) {
          inTurn(
              runs,
              run -> {
                run.round();
                return true;
              });
        }
      }
      inTurn(
          runs,
          run -> {
            run.disrupt();
            return false;
          });
    } finally {
      for (GroupsRun run : runs) {
        run.close();
      }
    }
  }

  /** Takes a step in each run, and removes the runs that end. */
  private void inTurn(List<GroupsRun> runs, Step step) throws IOException, InterruptedException {
    for (GroupsRun run : List.copyOf(runs)) {
      try {
        if (step.take(run)) {
          continue;
        }
        hasFailed |= run.lacksRecoveries();
      } catch (MemberFailure failure) {
        run.failed(failure);
        hasFailed = true;
      }
      runs.remove(run);
      run.close();
    }
  }

  private GroupsPlan plan() {
    List<Path> earlierJars;
    List<Library> libraries;
    try {
      earlierJars = EarlierBuild.jars(earlier);
      libraries =
          Library.withEarlier(peers.stream().distinct().map(this::library).toList(), earlierJars);
    } catch (IllegalArgumentException invalid) {
      throw checks.invalid(invalid.getMessage());
    }
    checks.within("--rounds", rounds, 1, 1_000);
    checks.within("--recoveries", recoveries, 0, 1_000);
    checks.within("--snapshot-every", snapshotCommands, 0, 1_000_000_000);
    groups.forEach(count -> checks.within("--groups", count, 1, 100_000));
    busy.forEach(count -> checks.within("--busy", count, 0, 512));
    checks.within("--peer-groups-max", peerGroupsMax, 0, 100_000);
    checks.within("--in-flight", inFlight, 1, 1 << 16);
    checks.within("--limit", limitSeconds, 1, 3_600);
    checks.within("--settle", settleSeconds, 0, 3_600);
    checks.within("--seconds", seconds, 1, 3_600);
    checks.within("--warm-up", warmUpSeconds, 0, 3_600);
    checks.within("--heap", heapMib, 64, 1 << 20);
    checks.directory("--dir", directory);
    List<String> jvmOptions =
        new ArrayList<>(List.of("-Xms" + heapMib + "m", "-Xmx" + heapMib + "m"));
    jvmOptions.addAll(moreOptions);
    return new GroupsPlan(
        libraries,
        groups.stream().distinct().toList(),
        peerGroupsMax,
        busy,
        inFlight,
        limitSeconds,
        settleSeconds,
        seconds,
        warmUpSeconds,
        jvmOptions,
        parts.stream()
            .filter(name -> !name.equals("none"))
            .map(this::part)
            .collect(Collectors.toSet()),
        rounds,
        recoveries,
        new SnapshotPlan(snapshotCommands, GroupsPlan.PAYLOAD_BYTES, STATE_BYTES),
        earlierJars);
  }

  private Part part(String name) {
    return Stream.of(Part.values())
        .filter(part -> part.name().equalsIgnoreCase(name))
        .findFirst()
        .orElseThrow(
            () ->
                checks.invalid(
                    "--parts names "
                        + name
                        + "; expected idle, load, pause, crash, restart or none"));
  }

  private Library library(String peer) {
    return Library.of(peer)
        .filter(LIBRARIES::contains)
        .orElseThrow(
            () -> checks.invalid("--peers names " + peer + "; expected ours, earlier or jraft"));
  }
}
