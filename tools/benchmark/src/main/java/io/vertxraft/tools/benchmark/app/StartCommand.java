package io.vertxraft.tools.benchmark.app;

import io.vertxraft.tools.benchmark.member.Directories;
import io.vertxraft.tools.benchmark.member.EarlierBuild;
import io.vertxraft.tools.benchmark.member.JavaCommand;
import io.vertxraft.tools.benchmark.report.Numbers;
import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.Launcher;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command that measures the cold start of an application. */
@Command(
    name = "start",
    mixinStandardHelpOptions = true,
    description = {
      "Restarts a RaftApp of one member with a console in new JVMs, and measures the time",
      "from the launch to the first acknowledged write, relative to the start of Vert.x."
    })
public final class StartCommand implements Callable<Integer> {
  private static final Pattern STEPS = Pattern.compile(StartMember.MARK + "(\\d+) (\\d+) (\\d+)");

  @Option(names = "--earlier", paramLabel = "DIR", description = EarlierBuild.HELP)
  private Path earlier;

  @Option(
      names = "--rounds",
      defaultValue = "9",
      paramLabel = "COUNT",
      description = "Restarts of each build (${DEFAULT-VALUE}).")
  private int rounds;

  @Option(
      names = "--state",
      defaultValue = "TRANSACTIONAL",
      paramLabel = "KIND",
      description = "MANAGED or TRANSACTIONAL (${DEFAULT-VALUE}).")
  private Bank bank;

  @Option(
      names = "--users",
      paramLabel = "COUNT",
      description = "Replaces that state with a snapshot of so many rows, which have two indexes.")
  private int users;

  @Option(
      names = "--moves",
      paramLabel = "COUNT",
      description = "Writes after that snapshot, each of which changes both indexes (0).")
  private int moves;

  @Spec private CommandSpec spec;

  /** The milliseconds from the launch to each step. */
  private record Start(long vertxMs, long modelMs, long writeMs) {}

  private record Build(String name, List<String> command, List<Start> restarts) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (rounds < 1) {
      throw new ParameterException(spec.commandLine(), "--rounds must be positive, not " + rounds);
    }
    List<Path> earlierJars;
    try {
      earlierJars = EarlierBuild.jars(earlier);
    } catch (IllegalArgumentException invalid) {
      throw new ParameterException(spec.commandLine(), invalid.getMessage(), invalid);
    }
    Path home = Files.createTempDirectory("raft-bench-start-");
    try {
      List<Build> builds = new ArrayList<>(List.of(create("ours", List.of(), home)));
      if (!earlierJars.isEmpty()) {
        builds.add(create("earlier", earlierJars, home));
      }
      for (int round = 0; round < rounds; round++) {
        for (Build build : builds) {
          build.restarts().add(start(build.command()));
        }
      }
      print(builds, spec.commandLine().getOut());
      return 0;
    } finally {
      Directories.delete(home);
    }
  }

  /** Creates the group, so that all further starts are restarts. */
  private Build create(String name, List<Path> jars, Path home)
      throws IOException, InterruptedException {
    List<String> command =
        JavaCommand.of(
            List.of("ours", "app"),
            jars,
            List.of(),
            StartMember.class,
            List.of(
                bank.name(),
                home.resolve(name).toString(),
                String.valueOf(FreePorts.next()),
                String.valueOf(FreePorts.next()),
                String.valueOf(users),
                String.valueOf(moves)));
    start(command);
    return new Build(name, command, new ArrayList<>());
  }

  private static Start start(List<String> command) throws IOException, InterruptedException {
    long launchedAt = System.currentTimeMillis();
    String output = Launcher.of(command).run(Duration.ofMinutes(10)).output();
    Matcher steps = STEPS.matcher(output);
    if (!steps.find()) {
      throw new IOException("the member has not acknowledged its write:\n" + output);
    }
    return new Start(
        Long.parseLong(steps.group(1)) - launchedAt,
        Long.parseLong(steps.group(2)) - launchedAt,
        Long.parseLong(steps.group(3)) - launchedAt);
  }

  private static void print(List<Build> builds, PrintWriter out) {
    out.println("| Medians | Vert.x runs, ms | Model built, ms | First write, ms | To Vert.x |");
    out.println("|---|---|---|---|---|");
    for (Build build : builds) {
      out.printf(
          Locale.ROOT,
          "| %s | %.0f | %.0f | %.0f | %.2f |%n",
          build.name(),
          median(build, Start::vertxMs),
          median(build, Start::modelMs),
          median(build, Start::writeMs),
          median(build, start -> (double) start.writeMs() / start.vertxMs()));
    }
    out.flush();
  }

  private static double median(Build build, ToDoubleFunction<Start> figure) {
    return Numbers.median(build.restarts().stream().mapToDouble(figure));
  }
}
