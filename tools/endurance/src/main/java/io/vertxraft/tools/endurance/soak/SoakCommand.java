package io.vertxraft.tools.endurance.soak;

import io.vertx.core.Vertx;
import io.vertxraft.tools.endurance.group.Shards;
import io.vertxraft.tools.endurance.group.Site;
import io.vertxraft.tools.endurance.group.SmallDisk;
import io.vertxraft.tools.endurance.load.Findings;
import io.vertxraft.tools.endurance.load.Workload;
import io.vertxraft.tools.harness.WorkDirectory;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command {@code soak}. */
@Command(
    name = "raft-endurance soak",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    showDefaultValues = true,
    description =
        "Upgrades two RaftApps, a sharded store and a clustered Vert.x, and keeps them under load and"
            + " faults. Needs root on Linux.",
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {"0:no violation", "1:a guarantee was violated", "2:invalid usage"})
public final class SoakCommand implements Callable<Integer> {
  private static final int KEYS = 200;

  /** Fifteen servers share the machine, so only progress is checked. */
  private static final int RECOVERY_TIMEOUTS = 60;

  @Option(
      names = "--old-checkout",
      required = true,
      paramLabel = "DIR",
      description = "The built release to upgrade from.")
  private Path earlier;

  @Option(names = "--checkout", paramLabel = "DIR", description = "The built release under test.")
  private Path checkout = Path.of(".");

  @Option(names = "--minutes", paramLabel = "N", description = "The duration after the upgrades.")
  private int minutes = 60;

  @Option(names = "--rate", paramLabel = "N", description = "Writes per second and deployment.")
  private int rate = 15;

  @Option(names = "--seed", paramLabel = "N", description = "Determines the events.")
  private long seed = 1;

  @Option(names = "--programs", split = ",", paramLabel = "NAME", description = "What to deploy.")
  private List<Deployment.Kind> kinds = List.of(Deployment.Kind.values());

  @Option(
      names = "--events",
      split = ",",
      paramLabel = "NAME",
      description = "The events after the upgrades.")
  private List<Step> steps = List.of(Step.values());

  @Spec private CommandSpec spec;

  private SoakCommand() {}

  /** Returns the command's parser. */
  public static CommandLine commandLine() {
    return new CommandLine(new SoakCommand()).setCaseInsensitiveEnumValuesAllowed(true);
  }

  @Override
  public Integer call() throws IOException, InterruptedException, URISyntaxException {
    List<Path> jars = new ArrayList<>(List.of(raftctl(), Release.witnessOf(checkout)));
    jars.addAll(Release.jarsOf(checkout));
    jars.addAll(Release.jarsOf(earlier));
    for (Path jar : jars) {
      require(Files.isRegularFile(jar), jar + " is not a file: build it with mvn package");
    }
    require(minutes >= 0, "--minutes is " + minutes + ": use 0 or more");
    require(rate > 0, "--rate is " + rate + ": use 1 or more");
    require(!steps.isEmpty(), "--events is empty: name at least one");
    WorkDirectory work = WorkDirectory.create();
    String noDisks = SmallDisk.impossible(work.path());
    if (noDisks != null) {
      work.close();
      throw new ParameterException(spec.commandLine(), noDisks);
    }
    System.out.println("data and logs are in " + work.path());
    boolean hasPassed = run(work.path());
    if (hasPassed) {
      work.close();
    }
    return hasPassed ? 0 : 1;
  }

  private boolean run(Path directory) throws IOException, InterruptedException, URISyntaxException {
    Release first = Release.of(earlier, directory.resolve("old-store.jar"));
    Release current = Release.of(checkout, directory.resolve("store.jar"));
    Findings findings = new Findings();
    List<Deployment> deployments = new ArrayList<>();
    Vertx vertx = Vertx.vertx();
    try {
      for (Deployment.Kind kind : kinds.stream().distinct().toList()) {
        boolean isSharded = kind == Deployment.Kind.SHARDS;
        Site.Plot plot =
            new Site.Plot(
                directory.resolve(kind.toString()),
                isSharded ? Shards.REPLICAS + 1 : 3,
                kind.jarOf(current),
                raftctl(),
                kind.jarOf(first),
                /* smallDisks= */ true,
                isSharded ? Site.Layout.SHARDS : Site.Layout.GROUP,
                Workload.LARGE,
                KEYS,
                rate,
                RECOVERY_TIMEOUTS,
                seed);
        deployments.add(
            new Deployment(kind, new Site(plot, vertx, findings), Release.witnessOf(checkout)));
      }
      new Soak(deployments, steps, findings, seed, System.out).run(Duration.ofMinutes(minutes));
    } finally {
      for (Deployment deployment : deployments) {
        deployment.close(findings.count() > 0);
      }
      vertx.close();
    }
    return findings.count() == 0;
  }

  private Path raftctl() {
    return checkout.resolve("cli/target/raftctl.jar");
  }

  private void require(boolean condition, String message) {
    if (!condition) {
      throw new ParameterException(spec.commandLine(), message);
    }
  }
}
