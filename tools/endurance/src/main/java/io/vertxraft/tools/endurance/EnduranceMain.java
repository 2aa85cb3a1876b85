package io.vertxraft.tools.endurance;

import io.vertxraft.tools.endurance.cluster.ClusterCommand;
import io.vertxraft.tools.endurance.event.Event;
import io.vertxraft.tools.endurance.event.Events;
import io.vertxraft.tools.endurance.soak.SoakCommand;
import io.vertxraft.tools.harness.WorkDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command line. See {@code --help} for usage. */
@Command(
    name = "raft-endurance",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Soak test: runs key-value server processes through random faults and"
          + " maintenance operations",
      "under steady load. After each event, checks that the group recovers in time",
      "and has every acknowledged write.",
      "For faults in a Vert.x cluster, see 'raft-endurance cluster --help'.",
      "For long-lived deployments and their resources, see 'raft-endurance soak --help'."
    },
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {"0:no violation", "1:a guarantee was violated", "2:invalid usage"})
public final class EnduranceMain implements Callable<Integer> {
  /** A strong reference: an unreferenced logger loses its level. */
  private static final Logger CONNECTIONS = Logger.getLogger("io.vertx.core.net.impl");

  private static final int BROKEN = 1;
  private static final int KEYS_MAX = 1_000_000;
  private static final int TIMEOUTS_MAX = 1_000;

  @Option(
      names = "--server",
      required = true,
      paramLabel = "JAR",
      description = "The key-value server, raft-kv.jar.")
  private Path server;

  @Option(
      names = "--old-server",
      paramLabel = "JAR",
      description =
          "The server of an earlier release to upgrade from; may be repeated. Without it there are"
              + " no upgrades.")
  private List<Path> earlier = List.of();

  @Option(
      names = "--raftctl",
      paramLabel = "JAR",
      description = "raftctl.jar, for snapshot exports; without it they are skipped.")
  private Path raftctl;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Determines the events and their order. Default: from the clock.")
  private Long seed;

  @Option(
      names = "--minutes",
      defaultValue = "10",
      paramLabel = "N",
      description =
          "How long random groups run after the fixed scenarios; the last event is completed. Default: ${DEFAULT-VALUE}.")
  private double minutes;

  @Option(
      names = "--skip-scenarios",
      description = "Start with the random groups and omit the fixed scenarios.")
  private boolean skipScenarios;

  @Option(
      names = "--members",
      defaultValue = "3",
      paramLabel = "N",
      description = "Members of a group. Default: ${DEFAULT-VALUE}. Allowed: 3 to 9.")
  private int members;

  @Option(
      names = "--keys",
      defaultValue = "1000000",
      paramLabel = "N",
      description =
          "Maximum number of keys in a group. Default: ${DEFAULT-VALUE}. Allowed: 1 to 1000000.")
  private int keys;

  @Option(
      names = "--rate",
      defaultValue = "300",
      paramLabel = "N",
      description =
          "Maximum writes per second during events; lower it on a shared machine. Default:"
              + " ${DEFAULT-VALUE}. Allowed: 10 to 300.")
  private int rate;

  @Option(
      names = "--refills",
      defaultValue = "3",
      paramLabel = "N",
      description =
          "Members that lose their disk in the refill scenario, always including the initial one."
              + " Default: ${DEFAULT-VALUE}. Allowed: 1 to 3.")
  private int refills;

  @Option(
      names = "--events",
      split = ",",
      paramLabel = "NAME",
      description = {
        "Events to include, or with '-' before each name, to exclude:",
        "--events=kill,pause or --events=-full-disk. Default: all."
      })
  private List<String> events = List.of();

  @Option(
      names = "--late-after",
      defaultValue = "10",
      paramLabel = "N",
      description =
          "Recovery deadline, in election timeouts; other waits last at least as long. Default: ${DEFAULT-VALUE}.")
  private int timeoutsMax;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = {
        "The directory for data and logs; those of a failed group are kept.",
        "Default: a new temporary directory."
      })
  private Path data;

  @Spec private CommandSpec spec;

  EnduranceMain() {}

  /** Runs, and exits with the code. */
  public static void main(String[] arguments) {
    WorkDirectory.exitUnlessTemporaryIsWritable();
    // Broken connections are expected, because members are killed constantly.
    CONNECTIONS.setLevel(Level.OFF);
    if (arguments.length > 0 && List.of("cluster", "soak").contains(arguments[0])) {
      CommandLine command =
          arguments[0].equals("soak") ? SoakCommand.commandLine() : ClusterCommand.commandLine();
      System.exit(command.execute(Arrays.copyOfRange(arguments, 1, arguments.length)));
    }
    System.exit(new CommandLine(new EnduranceMain()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Settings settings = settings();
    return new Endurance(settings, System.out).run() ? 0 : BROKEN;
  }

  /** Returns the settings, or throws a usage error. */
  Settings settings() throws IOException {
    check("--server", server);
    earlier.forEach(jar -> check("--old-server", jar));
    check("--raftctl", raftctl);
    if (!(minutes >= 0)) {
      throw wrong("--minutes: '%s' must be 0 or more", minutes);
    }
    if (minutes == 0 && skipScenarios) {
      throw wrong("--minutes: '0' leaves nothing to run with --skip-scenarios");
    }
    check("--members", members, 3, 9);
    check("--keys", keys, 1, KEYS_MAX);
    check("--rate", rate, 10, 300);
    check("--refills", refills, 1, 3);
    check("--late-after", timeoutsMax, 1, TIMEOUTS_MAX);
    Set<String> chosen = chosen();
    return new Settings(
        seed == null ? System.currentTimeMillis() / 1_000 : seed,
        !skipScenarios,
        minutes,
        members,
        server,
        earlier,
        raftctl,
        chosen,
        data == null ? Files.createTempDirectory("raft-endurance-") : data,
        keys,
        rate,
        refills,
        timeoutsMax);
  }

  /** Returns the names of the selected events. */
  private Set<String> chosen() {
    Set<String> all =
        Events.all().stream().map(Event::name).collect(Collectors.toCollection(LinkedHashSet::new));
    Set<String> chosen = new LinkedHashSet<>();
    Set<String> without = new LinkedHashSet<>();
    for (String word : events) {
      boolean out = word.startsWith("-");
      String name = out ? word.substring(1) : word;
      if (!all.contains(name)) {
        throw wrong(
            "--events: unknown event '%s'; expected one of %s", name, String.join(", ", all));
      }
      (out ? without : chosen).add(name);
    }
    Set<String> left = chosen.isEmpty() ? all : chosen;
    left.removeAll(without);
    if (left.isEmpty()) {
      throw wrong("--events: '%s' excludes every event", String.join(",", events));
    }
    return left;
  }

  private void check(String option, Path jar) {
    if (jar != null && !Files.isRegularFile(jar)) {
      throw wrong("%s: '%s' is not a file", option, jar);
    }
  }

  private void check(String option, int value, int least, int most) {
    if (value < least || value > most) {
      throw wrong("%s: '%d' is not between %d and %d", option, value, least, most);
    }
  }

  private ParameterException wrong(String format, Object... values) {
    return new ParameterException(spec.commandLine(), String.format(Locale.ROOT, format, values));
  }
}
