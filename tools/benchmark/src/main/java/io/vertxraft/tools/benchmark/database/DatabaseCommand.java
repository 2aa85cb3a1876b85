package io.vertxraft.tools.benchmark.database;

import io.vertxraft.tools.benchmark.database.DatabaseTable.Side;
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
      "Prints Markdown tables; progress goes to standard error."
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
      description = "Transactions with and without hot rows, and reads (${DEFAULT-VALUE}).")
  private List<Work> works;

  @Option(
      names = "--scale",
      defaultValue = "10",
      description = "Branches, with 100,000 accounts each (${DEFAULT-VALUE}).")
  private int branches;

  @Option(names = "--earlier", paramLabel = "DIRECTORY", description = EarlierBuild.HELP)
  private Path earlier;

  /** A cluster, and whether its remote client or its leader makes the calls. */
  private record Caller(Side side, LedgerCluster cluster, boolean isRemote) {}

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
      ours.start(directory.resolve("ours"), List.of(), options.jvmOptions, branches);
      List<Caller> callers = new ArrayList<>();
      callers.add(new Caller(Side.REMOTE, ours, true));
      callers.add(new Caller(Side.EMBEDDED, ours, false));
      if (earlier != null) {
        before.start(directory.resolve("earlier"), earlierJars, options.jvmOptions, branches);
        callers.add(1, new Caller(Side.EARLIER_REMOTE, before, true));
        callers.add(new Caller(Side.EARLIER_EMBEDDED, before, false));
      }
      warmUp(callers);
      DatabaseTable table = measure(callers, postgres);
      ours.verify();
      out.println(table.besidePostgres());
      if (earlier != null) {
        out.println(table.besideEarlier());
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

  private void warmUp(List<Caller> callers) throws InterruptedException {
    progress("warming up");
    long end =
        System.nanoTime() + TimeUnit.SECONDS.toNanos(options.warmUpSeconds) * callers.size() / 2;
    for (int turn = 0; System.nanoTime() - end < 0; turn++) {
      Work work = works.get(turn % works.size());
      // Most turns have many clients, because the compilers count calls.
      int count = Collections.max(options.clients);
      if (turn / works.size() % 3 == 1) {
        count = Collections.min(options.clients);
      }
      for (Caller caller : callers) {
        caller.cluster().measure(caller.isRemote(), work, count, WARM_UP_MILLIS);
      }
    }
  }

  private DatabaseTable measure(List<Caller> callers, Postgres postgres)
      throws IOException, InterruptedException {
    DatabaseTable table = new DatabaseTable(works, options.clients);
    for (int round = 1; round <= options.rounds; round++) {
      progress("round " + round + " of " + options.rounds);
      for (Work work : works) {
        for (int count : options.clients) {
          for (Caller caller : callers) {
            table.add(
                caller.side(),
                work,
                count,
                caller.cluster().measure(caller.isRemote(), work, count, options.seconds * 1_000L));
          }
          Work same = work.inPostgres();
          if (postgres != null && (same == work || !works.contains(same))) {
            double perSecond = postgres.measure(same, count, options.seconds);
            table.add(Side.POSTGRES, same, count, new LedgerCluster.Result(perSecond, Double.NaN));
          }
        }
      }
      Collections.reverse(callers);
    }
    return table;
  }

  private void progress(String text) {
    spec.commandLine().getErr().println(text);
  }

  /** Returns the jars of the earlier build. */
  private List<Path> validate() {
    works = works.stream().distinct().toList();
    options.validate(checks);
    checks.within("--scale", branches, 1, 1_000);
    try {
      return EarlierBuild.jars(earlier);
    } catch (IllegalArgumentException wrong) {
      throw checks.invalid(wrong.getMessage());
    }
  }
}
