package io.vertxraft.tools.benchmark.reads;

import io.vertxraft.tools.benchmark.member.Directories;
import io.vertxraft.tools.benchmark.member.JavaCommand;
import io.vertxraft.tools.benchmark.member.MemberProcess;
import io.vertxraft.tools.benchmark.options.OptionChecks;
import io.vertxraft.tools.benchmark.report.PairedTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The command that compares reads in a member's process with those of embedded stores. */
@Command(
    name = "reads",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Reads random rows with one caller: in a RaftApp of three members, with and without"
          + " threadSafeQueries(), and in H2, SQLite and a ConcurrentHashMap.",
      "Prints Markdown tables of reads per second; progress goes to standard error."
    })
public final class ReadsCommand implements Callable<Integer> {
  private static final int WARM_UP_MILLIS = 200;

  /** An untimed stretch, this many times shorter, refills the CPU's caches before each turn. */
  private static final int SETTLE_DIVISOR = 5;

  @Spec private CommandSpec spec;
  @Mixin private OptionChecks checks;

  @Option(names = "--rows", defaultValue = "1000000", description = "Rows (${DEFAULT-VALUE}).")
  private int rows;

  @Option(names = "--rounds", defaultValue = "7", description = "Rounds (${DEFAULT-VALUE}).")
  private int rounds;

  @Option(
      names = "--millis",
      defaultValue = "400",
      description = "Length of a measurement (${DEFAULT-VALUE}).")
  private int millis;

  @Option(
      names = "--warm-up",
      defaultValue = "75",
      paramLabel = "SECONDS",
      description = "Load on all systems in turn before they are measured (${DEFAULT-VALUE}).")
  private int warmUpSeconds;

  @Option(
      names = "--jvm-option",
      paramLabel = "OPTION",
      defaultValue = "-Xms800m,-Xmx800m,-XX:+AlwaysPreTouch",
      split = ",",
      description = "Options for all ten processes (${DEFAULT-VALUE}).")
  private List<String> jvmOptions;

  @Option(
      names = "--dir",
      defaultValue = "${sys:java.io.tmpdir}",
      description = "Where data and logs go; they are kept after a failure (${DEFAULT-VALUE}).")
  private Path parent;

  /** One kind of read on one system. */
  private interface Turn {
    /** Reads for a time, and returns the reads per second. */
    double take(long millis) throws InterruptedException;
  }

  private final Map<Store, Turn> stores = new EnumMap<>(Store.class);
  private final Map<Read, Turn> declared = new EnumMap<>(Read.class);
  private final Map<Read, Turn> undeclared = new EnumMap<>(Read.class);

  @Override
  public Integer call() throws IOException, InterruptedException {
    validate();
    Path directory = Files.createTempDirectory(parent, "raft-bench-").toAbsolutePath();
    List<MemberProcess> processes = new ArrayList<>();
    try (AccountsCluster with = new AccountsCluster();
        AccountsCluster without = new AccountsCluster()) {
      progress("loading the rows");
      for (Store store : Store.values()) {
        MemberProcess process = start(store, directory);
        processes.add(process);
        stores.put(store, ms -> Double.parseDouble(process.ask(Reader.MEASURE + " " + ms)));
      }
      for (MemberProcess process : processes) {
        process.awaitStart();
      }
      with.start(directory.resolve("declared"), jvmOptions, rows, true);
      without.start(directory.resolve("undeclared"), jvmOptions, rows, false);
      List<Turn> turns = new ArrayList<>(stores.values());
      for (Read read : Read.values()) {
        declared.put(read, ms -> with.measure(read, ms));
        undeclared.put(read, ms -> without.measure(read, ms));
        Collections.addAll(turns, declared.get(read), undeclared.get(read));
      }
      warmUp(turns);
      spec.commandLine().getOut().println(measure(turns));
    } finally {
      processes.forEach(MemberProcess::close);
    }
    Directories.delete(directory);
    return 0;
  }

  private MemberProcess start(Store store, Path directory) throws IOException {
    List<String> arguments =
        List.of(store.name(), Integer.toString(rows), directory.resolve(store + ".db").toString());
    return new MemberProcess(
        JavaCommand.of(
            List.of("ours", "stores"), List.of(), jvmOptions, StoreProcess.class, arguments),
        directory.resolve(store + ".log"));
  }

  private void warmUp(List<Turn> turns) throws InterruptedException {
    progress("warming up");
    // The compilers count calls, so the slowest reads need the most time.
    List<Turn> weighted = new ArrayList<>(turns);
    for (Read slow : List.of(Read.LEADER, Read.FOLLOWER, Read.LEADER, Read.FOLLOWER)) {
      Collections.addAll(weighted, declared.get(slow), undeclared.get(slow));
    }
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(warmUpSeconds);
    for (int i = 0; System.nanoTime() - end < 0; i++) {
      weighted.get(i % weighted.size()).take(WARM_UP_MILLIS);
    }
  }

  /** Returns the tables. */
  private String measure(List<Turn> turns) throws InterruptedException {
    PairedTable models = new PairedTable("Default", "`threadSafeQueries()`");
    PairedTable peers = new PairedTable("Peer", Read.BLOCKING.title);
    for (int round = 1; round <= rounds; round++) {
      progress("round " + round + " of " + rounds);
      Map<Turn, Double> rates = new HashMap<>();
      for (Turn turn : turns) {
        turn.take(millis / SETTLE_DIVISOR);
        rates.put(turn, turn.take(millis));
      }
      for (Read read : Read.values()) {
        models.add(read.title, rates.get(undeclared.get(read)), rates.get(declared.get(read)));
      }
      double ours = rates.get(declared.get(Read.BLOCKING));
      stores.forEach((store, turn) -> peers.add(store.title, rates.get(turn), ours));
      Collections.reverse(turns);
    }
    return models + "\n" + peers;
  }

  private void progress(String text) {
    spec.commandLine().getErr().println(text);
  }

  private void validate() {
    checks.within("--rows", rows, 1, 100_000_000);
    checks.within("--rounds", rounds, 1, 1_000);
    checks.within("--millis", millis, 10, 30_000);
    checks.within("--warm-up", warmUpSeconds, 0, 3_600);
    checks.directory("--dir", parent);
  }
}
