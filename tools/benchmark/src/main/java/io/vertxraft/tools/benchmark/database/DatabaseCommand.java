package io.vertxraft.tools.benchmark.database;

import io.vertxraft.tools.benchmark.database.DatabaseTable.Caller;
import io.vertxraft.tools.benchmark.database.DatabaseTable.Row;
import io.vertxraft.tools.benchmark.member.Directories;
import io.vertxraft.tools.benchmark.member.EarlierBuild;
import io.vertxraft.tools.benchmark.options.OptionChecks;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The command that compares a transactional model with PostgreSQL. */
@Command(
    name = "database",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Runs the transactions of pgbench on a RaftApp and on PostgreSQL, three processes each.",
      "Prints a Markdown table; progress goes to standard error."
    })
public final class DatabaseCommand implements Callable<Integer> {
  private static final int WARM_UP_MILLIS = 600;

  @Spec private CommandSpec spec;
  @Mixin private OptionChecks checks;
  @Mixin private ComparisonOptions options;

  @Option(
      names = "--work",
      split = ",",
      defaultValue = "HOT,SPREAD,READ,LEASE",
      description = "Any of ${COMPLETION-CANDIDATES} (${DEFAULT-VALUE}).")
  private List<Work> works;

  @Option(
      names = "--callers",
      split = ",",
      defaultValue = "REMOTE,EMBEDDED",
      description = "A remote client, or the leader's process (${DEFAULT-VALUE}).")
  private List<Caller> callers;

  @Option(
      names = "--scale",
      defaultValue = "10",
      description = "Branches, with 100,000 accounts each (${DEFAULT-VALUE}).")
  private int branches;

  @Option(names = "--earlier", paramLabel = "DIRECTORY", description = EarlierBuild.HELP)
  private Path earlier;

  /** A cluster, and who calls it. */
  private record Side(LedgerCluster cluster, boolean isEarlier, Caller caller) {
    LedgerCluster.Result measure(Work work, int clients, long millis) throws InterruptedException {
      return cluster.measure(caller == Caller.REMOTE, work, clients, millis);
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<Path> earlierJars = validate();
    Path programs = options.findPostgres(checks);
    Path directory = Files.createTempDirectory(options.parent, "raft-bench-").toAbsolutePath();
    PrintWriter out = spec.commandLine().getOut();
    try (LedgerCluster ours = new LedgerCluster();
        LedgerCluster before = new LedgerCluster();
        Postgres postgres =
            programs == null
                ? null
                : new Postgres(programs, directory.resolve("postgres"), branches)) {
      if (postgres != null) {
        out.println("PostgreSQL " + postgres.start(Collections.max(options.clients)) + "\n");
      }
      ours.start(directory.resolve("ours"), List.of(), options.jvmOptions, branches, works);
      if (earlier != null) {
        before.start(
            directory.resolve("earlier"), earlierJars, options.jvmOptions, branches, works);
      }
      List<Side> sides = new ArrayList<>();
      for (Caller caller : callers) {
        sides.add(new Side(ours, false, caller));
        if (earlier != null) {
          sides.add(new Side(before, true, caller));
        }
      }
      warmUp(sides);
      DatabaseTable table = measure(sides, postgres);
      ours.verify();
      out.println(table);
      if (earlier != null) {
        out.println(
            "Live heap of the leader: "
                + (ours.heapBytes() >> 20)
                + " MiB; earlier: "
                + (before.heapBytes() >> 20)
                + " MiB");
      }
    }
    Directories.delete(directory);
    return 0;
  }

  private void warmUp(List<Side> sides) throws InterruptedException {
    progress("warming up");
    int clusters = sides.size() / callers.size();
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(options.warmUpSeconds) * clusters;
    for (int turn = 0; System.nanoTime() - end < 0; turn++) {
      Work work = works.get(turn % works.size());
      int count = Collections.min(work.clients(options.clients));
      // Most turns have many clients and no pauses, because the compilers count calls.
      if (turn / works.size() % 3 != 1) {
        work = work.withoutPauses();
        count = Collections.max(work.clients(options.clients));
      }
      for (Side side : sides) {
        side.measure(work, count, WARM_UP_MILLIS);
      }
    }
  }

  private DatabaseTable measure(List<Side> sides, Postgres postgres)
      throws IOException, InterruptedException {
    DatabaseTable table = new DatabaseTable();
    for (int round = 1; round <= options.rounds; round++) {
      progress("round " + round + " of " + options.rounds);
      for (Work work : works) {
        for (int count : work.clients(options.clients)) {
          for (Side side : sides) {
            table.add(
                new Row(work, count, side.caller()),
                side.isEarlier(),
                side.measure(work, count, options.seconds * 1_000L));
          }
          Optional<Work> same =
              work.inPostgres().filter(other -> other == work || !works.contains(other));
          if (postgres != null && same.isPresent()) {
            table.addPostgres(
                same.get(), count, postgres.measure(same.get(), count, options.seconds));
          }
        }
      }
      Collections.reverse(sides);
    }
    return table;
  }

  private void progress(String text) {
    spec.commandLine().getErr().println(text);
  }

  /** Returns the jars of the earlier build. */
  private List<Path> validate() {
    works = works.stream().distinct().toList();
    callers = callers.stream().distinct().toList();
    options.validate(checks);
    checks.within("--scale", branches, 1, 1_000);
    try {
      return EarlierBuild.jars(earlier);
    } catch (IllegalArgumentException wrong) {
      throw checks.invalid(wrong.getMessage());
    }
  }
}
