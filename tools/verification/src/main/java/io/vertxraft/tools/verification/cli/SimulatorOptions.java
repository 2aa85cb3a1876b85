package io.vertxraft.tools.verification.cli;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.testkit.run.Profile;
import io.vertxraft.tools.verification.host.HostSimulation;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The simulator's options. */
@Command(
    name = "raft-sim",
    sortOptions = false,
    usageHelpAutoWidth = true,
    description = {
      "Runs a deterministic simulation of a Raft group for each seed, with injected"
          + " faults, and checks all",
      "invariants after every step. The same seed always reproduces the same run.",
      ""
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:no invariant was violated",
      "1:an invariant was violated, or a required coverage mark was not reached",
      "2:invalid usage"
    })
final class SimulatorOptions {
  private static final Pattern RANGE = Pattern.compile("(\\d{1,18})\\.\\.(\\d{1,18})");
  private static final Pattern SPAN = Pattern.compile("(\\d{1,9})(ms|s|m|h)");
  private static final Pattern SIZE = Pattern.compile("(\\d{1,4})x(\\d{1,7})");
  private static final int GROUPS_MAX = 200;
  private static final int MEMBERS_MAX = 7;
  private static final double LOAD_MIN = 0.1;
  private static final double LOAD_MAX = 100_000;
  private static final long TIME_MS_MAX = Duration.ofDays(1).toMillis();

  @Spec private CommandSpec command;

  @Option(
      names = "--seeds",
      paramLabel = "A..B",
      defaultValue = "0..999",
      description = "inclusive range of seeds to run (default: ${DEFAULT-VALUE})")
  private String seeds;

  @Option(
      names = "--seed",
      paramLabel = "X",
      description = "run only this seed, with detailed output")
  private Long seed;

  @Option(
      names = "--profile",
      paramLabel = "NAME",
      defaultValue = "default",
      description =
          "fault profile: default, snapshots, network, disk, members, directories,"
              + " recovery, replicas, operations, rollbacks, witnesses, evaluations, clock, calm")
  private String profileName;

  @Option(
      names = "--time",
      paramLabel = "SPAN",
      description =
          "virtual duration of the fault phase per seed, such as 500ms, 60s or 5m"
              + " (default: derived from the seed, up to 60s)")
  private String time;

  @Option(
      names = "--threads",
      paramLabel = "N",
      description = "number of seeds to run in parallel (default: one per processor)")
  private int threads = Runtime.getRuntime().availableProcessors();

  @Option(
      names = "--members",
      paramLabel = "N",
      description = "number of members, 1 to 7 (default: derived from the seed)")
  private Integer members;

  @Option(
      names = "--load",
      paramLabel = "N",
      description = "commands per virtual second (default: derived from the seed)")
  private Double load;

  @Option(
      names = "--failures",
      paramLabel = "N",
      defaultValue = "10",
      description = "stop after this many failed seeds (default: ${DEFAULT-VALUE})")
  private int failuresMax;

  @Option(
      names = "--trace",
      paramLabel = "FILE",
      arity = "0..1",
      fallbackValue = "raft-sim-trace.ndjson",
      description = "with --seed or --plan: write the protocol trace (default: ${FALLBACK-VALUE})")
  private Path trace;

  @Option(
      names = "--check-trace",
      paramLabel = "FILE",
      description = "check a protocol trace against the Raft specification and exit")
  private Path checkTrace;

  @Option(
      names = "--spec",
      description =
          "also check each run's protocol trace against the Raft specification;"
              + " disables snapshots and disk replacement")
  private boolean spec;

  @Option(names = "--shrink", description = "minimize the first failing run and print its plan")
  private boolean shrink;

  @Option(
      names = "--plan",
      paramLabel = "FILE",
      description = "run a plan written by --save-plan instead of seeds")
  private Path plan;

  @Option(
      names = "--save-plan",
      paramLabel = "FILE",
      description = "write the plan of the failing (shrunk) run, or of --seed, as JSON")
  private Path savePlan;

  @Option(names = "--bug", paramLabel = "NAME", description = "inject the named bug (see --bugs)")
  private String bug;

  @Option(names = "--bugs", description = "list the injectable bugs and exit")
  private boolean listBugs;

  @Option(
      names = "--hunt",
      description = "inject each bug in turn and report how many seeds it takes to detect it")
  private boolean hunt;

  @Option(
      names = "--hosts",
      description = "simulate many groups on five hosts instead of a single group")
  private boolean hosts;

  @Option(
      names = "--groups",
      paramLabel = "N",
      description = "with --hosts: number of groups, 1 to 200 (default: 50)")
  private Integer groups;

  @Option(
      names = "--sizing",
      paramLabel = "NODESxGROUPS",
      description =
          "measure the idle traffic and the failover time of a cluster of hosts, such as 100x10000")
  private String sizing;

  @Option(
      names = "--hashes",
      description =
          "print the hashes of each seed's trace and of its members' statuses and events, to compare"
              + " two builds; with --seed, also print those statuses and events")
  private boolean hashes;

  @Option(names = "--marks", description = "print how often each coverage mark was reached")
  private boolean marks;

  @Option(
      names = "--require-marks",
      description = "fail if a coverage mark is reached by no seed of the batch")
  private boolean requireMarks;

  @Option(
      names = "--seeds-min",
      paramLabel = "N",
      description =
          "with --require-marks: stop once N seeds have run and every mark is reached"
              + " (default: run all seeds)")
  private Long seedsMin;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "show this help and exit")
  private boolean help;

  private long firstSeed;
  private long lastSeed;
  private long timeMs;
  private Profile profile;
  private int sizingNodes;
  private int sizingGroups;

  /**
   * Reads a command line.
   *
   * @throws ParameterException naming the option that is not valid, its value and what is allowed
   */
  static SimulatorOptions parse(String... args) {
    SimulatorOptions options = new SimulatorOptions();
    new CommandLine(options).parseArgs(args);
    if (!options.help) {
      options.validate();
    }
    return options;
  }

  private void validate() {
    Matcher range = RANGE.matcher(seeds);
    if (!range.matches()) {
      throw invalid("--seeds", seeds, "two numbers of up to 18 digits, such as 0..999");
    }
    firstSeed = seed != null ? seed : Long.parseLong(range.group(1));
    lastSeed = seed != null ? seed : Long.parseLong(range.group(2));
    if (lastSeed < firstSeed) {
      throw invalid("--seeds", seeds, "a first number that does not exceed the second");
    }
    timeMs = time == null ? 0 : parseSpan();
    profile = parseProfile();
    range("--threads", threads, 1, 1_024);
    range("--failures", failuresMax, 1, 1_000_000);
    if (members != null) {
      range("--members", members, 1, MEMBERS_MAX);
    }
    if (load != null && !(load >= LOAD_MIN && load <= LOAD_MAX)) {
      throw invalid("--load", load.toString(), LOAD_MIN + " to " + LOAD_MAX);
    }
    if (trace != null && seed == null && plan == null) {
      throw new ParameterException(
          command.commandLine(), "--trace needs --seed or --plan: a batch writes no trace");
    }
    if (bug != null && (trace != null || plan != null || shrink || hunt)) {
      throw new ParameterException(
          command.commandLine(),
          "--bug can only be combined with --seeds or --seed; remove the other mode option");
    }
    if ((bug != null || hunt) && (profile != Profile.DEFAULT || members != null || load != null)) {
      throw new ParameterException(
          command.commandLine(),
          "--bug and --hunt derive all settings from the seed: remove --profile,"
              + " --members and --load");
    }
    if (hashes && (plan != null || bug != null || hunt || trace != null || shrink)) {
      throw new ParameterException(
          command.commandLine(), "--hashes runs seeds unchanged; remove the other mode option");
    }
    if (seedsMin != null && !requireMarks) {
      throw new ParameterException(
          command.commandLine(), "--seeds-min needs --require-marks: add it");
    }
    range("--seeds-min", seedsMin(), 1, Long.MAX_VALUE);
    validateHosts();
  }

  private void validateHosts() {
    if (sizing != null) {
      Matcher size = SIZE.matcher(sizing);
      if (!size.matches()) {
        throw invalid("--sizing", sizing, "the numbers of nodes and groups, such as 100x10000");
      }
      sizingNodes = Integer.parseInt(size.group(1));
      sizingGroups = Integer.parseInt(size.group(2));
      if (sizingNodes < 3 || sizingGroups < 1 || sizingGroups > 3_000L * sizingNodes) {
        throw invalid("--sizing", sizing, "at least 3 nodes, and 1 to 3000 groups per node");
      }
    }
    if (groups != null && !hosts) {
      throw new ParameterException(command.commandLine(), "--groups needs --hosts: add it");
    }
    range("--groups", groups(), 1, GROUPS_MAX);
    if (!hosts && sizing == null) {
      return;
    }
    List<String> allowed =
        hosts
            ? List.of(
                "--hosts",
                "--groups",
                "--hashes",
                "--plan",
                "--save-plan",
                "--shrink",
                "--seeds",
                "--seed",
                "--time",
                "--threads",
                "--failures",
                "--marks",
                "--require-marks",
                "--seeds-min")
            : List.of("--sizing", "--seed");
    for (OptionSpec given : command.commandLine().getParseResult().matchedOptions()) {
      if (!allowed.contains(given.longestName())) {
        throw new ParameterException(
            command.commandLine(),
            format("%s does not apply to %s: remove it", given.longestName(), allowed.get(0)));
      }
    }
  }

  private long parseSpan() {
    Matcher span = SPAN.matcher(time);
    if (!span.matches()) {
      throw invalid("--time", time, "a number followed by ms, s, m or h, such as 60s");
    }
    long number = Long.parseLong(span.group(1));
    long ms =
        switch (span.group(2)) {
          case "ms" -> number;
          case "s" -> Duration.ofSeconds(number).toMillis();
          case "m" -> Duration.ofMinutes(number).toMillis();
          default -> Duration.ofHours(number).toMillis();
        };
    if (ms < 1 || ms > TIME_MS_MAX) {
      throw invalid("--time", time, "1ms to 24h");
    }
    return ms;
  }

  private Profile parseProfile() {
    try {
      return Profile.valueOf(profileName.toUpperCase(Locale.ROOT));
    } catch (IllegalArgumentException e) {
      throw invalid(
          "--profile",
          profileName,
          "default, snapshots, network, disk, members, directories, recovery, replicas,"
              + " operations, rollbacks, witnesses, evaluations, clock or calm");
    }
  }

  private void range(String option, long value, long min, long max) {
    if (value < min || value > max) {
      throw invalid(option, Long.toString(value), min + " to " + max);
    }
  }

  private ParameterException invalid(String option, String value, String allowed) {
    return new ParameterException(
        command.commandLine(), format("%s is '%s'; expected %s", option, value, allowed));
  }

  boolean isHelp() {
    return help;
  }

  void printHelp(PrintStream out) {
    command.commandLine().usage(out);
  }

  long firstSeed() {
    return firstSeed;
  }

  long lastSeed() {
    return lastSeed;
  }

  /** Returns whether one seed is wanted, in detail. */
  boolean isSingle() {
    return seed != null;
  }

  /** Returns the duration of the fault phase, or 0 to derive it from the seed. */
  long timeMs() {
    return timeMs;
  }

  Profile profile() {
    return profile;
  }

  int threads() {
    return threads;
  }

  /** Returns the number of members, or 0 to derive it from the seed. */
  int members() {
    return members == null ? 0 : members;
  }

  /** Returns the commands per virtual second, or 0 to derive them from the seed. */
  double load() {
    return load == null ? 0 : load;
  }

  int failuresMax() {
    return failuresMax;
  }

  /** Where the trace goes, or null. */
  Path trace() {
    return trace;
  }

  /** Returns the trace to check, or null. */
  Path checkTrace() {
    return checkTrace;
  }

  /** Returns whether runs are checked against the specification too. */
  boolean spec() {
    return spec;
  }

  boolean shrink() {
    return shrink;
  }

  /** Returns the plan to run, or null. */
  Path plan() {
    return plan;
  }

  /** Where the plan goes, or null. */
  Path savePlan() {
    return savePlan;
  }

  /** Returns the bug to inject, or null. */
  String bug() {
    return bug;
  }

  boolean listBugs() {
    return listBugs;
  }

  boolean hunt() {
    return hunt;
  }

  /** Returns whether a batch fails that misses a mark. */
  boolean hashes() {
    return hashes;
  }

  boolean requireMarks() {
    return requireMarks;
  }

  /** Returns the number of seeds after which a batch ends if it has reached every mark. */
  long seedsMin() {
    return seedsMin == null ? Long.MAX_VALUE : seedsMin;
  }

  boolean marks() {
    return marks;
  }

  boolean hosts() {
    return hosts;
  }

  /** Returns the number of nodes of the sizing run, or 0 if none is wanted. */
  int sizingNodes() {
    return sizingNodes;
  }

  int sizingGroups() {
    return sizingGroups;
  }

  int groups() {
    return groups == null ? HostSimulation.GROUPS : groups;
  }
}
