package io.vertxraft.tools.benchmark.database;

import io.vertxraft.tools.benchmark.database.OutboxMember.Writes;
import io.vertxraft.tools.benchmark.load.LoadPlan;
import io.vertxraft.tools.benchmark.load.LoadResult;
import io.vertxraft.tools.benchmark.member.AppProcesses;
import io.vertxraft.tools.benchmark.member.Directories;
import io.vertxraft.tools.benchmark.member.JavaCommand;
import io.vertxraft.tools.benchmark.member.MemberFailure;
import io.vertxraft.tools.benchmark.member.MemberProcess;
import io.vertxraft.tools.benchmark.options.OptionChecks;
import io.vertxraft.tools.benchmark.report.PairedTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The command that measures idempotency keys, tasks and expiry. */
@Command(
    name = "services",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Compares writes with idempotency keys and during an expiry with plain ones, and tasks with"
          + " an outbox in PostgreSQL.",
      "Prints Markdown tables; progress goes to standard error."
    })
public final class ServicesCommand implements Callable<Integer> {
  /** In the order of their measurement. Keys are last, because they stay. */
  enum Part {
    TASKS,
    ORDER,
    EXPIRY,
    KEYS
  }

  private static final long SETTLE_MILLIS = 200;
  private static final int OPENED_PER_REQUEST = 100_000;

  @Spec private CommandSpec spec;
  @Mixin private OptionChecks checks;
  @Mixin private ComparisonOptions options;

  @Option(
      names = "--parts",
      split = ",",
      defaultValue = "TASKS,ORDER,EXPIRY,KEYS",
      description = "What to measure (${DEFAULT-VALUE}).")
  private List<Part> parts;

  @Option(
      names = "--rows",
      defaultValue = "1000000",
      description = "Rows that expire at once (${DEFAULT-VALUE}).")
  private int rows;

  private AppProcesses processes;

  @Override
  public Integer call() throws IOException, InterruptedException {
    options.validate(checks);
    checks.within("--rows", rows, 1, 10_000_000);
    Path programs = parts.contains(Part.TASKS) ? options.findPostgres(checks) : null;
    Path directory = Files.createTempDirectory(options.parent, "raft-bench-").toAbsolutePath();
    PrintWriter out = spec.commandLine().getOut();
    try (AppProcesses started = new AppProcesses()) {
      processes = started;
      started.start(directory.resolve("ours"), List.of(ModelProcess.CLIENT), this::command);
      warmUp(options.warmUpSeconds, Writes.WITH_TASK, Writes.PLAIN);
      for (Part part : parts.stream().distinct().sorted().toList()) {
        spec.commandLine().getErr().println("measuring " + part);
        out.println(
            switch (part) {
              case TASKS -> tasks(programs, directory.resolve("postgres"));
              case ORDER -> order();
              case EXPIRY -> expiry();
              case KEYS -> keys();
            });
      }
    }
    Directories.delete(directory);
    return 0;
  }

  private List<String> command(String id, String members, String data) {
    return JavaCommand.of(
        List.of("ours", "app"),
        List.of(),
        options.jvmOptions,
        OutboxMember.class,
        List.of(id, members, data));
  }

  private LoadResult load(Writes writes, int clients) throws InterruptedException {
    MemberProcess caller = processes.client();
    caller.ask(OutboxMember.SELECT + " " + writes);
    LoadPlan plan =
        new LoadPlan(
            LoadPlan.Operation.WRITE, 0, clients, 0, SETTLE_MILLIS, options.seconds * 1_000L);
    caller.startLoad(plan);
    caller.awaitOpened(plan);
    caller.awaitClosed(plan);
    LoadResult result = caller.awaitResult();
    if (!result.firstFailure().isEmpty()) {
      throw new MemberFailure("a call has failed: " + result.firstFailure());
    }
    return result;
  }

  private long count(String command) throws InterruptedException {
    return Long.parseLong(processes.client().ask(command));
  }

  private void warmUp(int seconds, Writes... kinds) throws InterruptedException {
    processes.leader();
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    for (int turn = 0; System.nanoTime() - end < 0; turn++) {
      load(kinds[turn % kinds.length], options.clients.get(turn % options.clients.size()));
      count(OutboxMember.DRAIN);
    }
  }

  private PairedTable keys() throws InterruptedException {
    warmUp(options.warmUpSeconds / 4, Writes.KEYED);
    PairedTable table = new PairedTable("Without a key", "With a key");
    for (int round = 0; round < options.rounds; round++) {
      for (int clients : options.clients) {
        double plain = load(Writes.PLAIN, clients).perSecond();
        table.add(
            "Writes/s, " + clients + " clients", plain, load(Writes.KEYED, clients).perSecond());
      }
    }
    return table;
  }

  private PairedTable tasks(Path programs, Path directory)
      throws IOException, InterruptedException {
    PairedTable table = new PairedTable("PostgreSQL", "vertx-raft");
    try (Postgres postgres = programs == null ? null : new Postgres(programs, directory, 1)) {
      if (postgres != null) {
        postgres.start(Collections.max(options.clients));
      }
      for (int round = 0; round < options.rounds; round++) {
        double best = postgres == null ? Double.NaN : 0;
        for (int clients : options.clients.stream().sorted().toList()) {
          if (postgres != null) {
            best = Math.max(best, postgres.measureOutbox(clients, options.seconds));
          }
          table.add(
              "Tasks/s, " + clients + " clients", best, tasksPerSecond(Writes.WITH_TASK, clients));
        }
      }
    }
    return table;
  }

  private PairedTable order() throws InterruptedException {
    warmUp(options.warmUpSeconds / 4, Writes.WITH_ORDERED_TASK);
    PairedTable table = new PairedTable("Without keys", "With 10,000 keys");
    for (int round = 0; round < options.rounds; round++) {
      for (int clients : options.clients) {
        table.add(
            "Tasks/s, " + clients + " clients",
            tasksPerSecond(Writes.WITH_TASK, clients),
            tasksPerSecond(Writes.WITH_ORDERED_TASK, clients));
      }
    }
    return table;
  }

  /** Counts until the last result is applied, so that a backlog does not help. */
  private double tasksPerSecond(Writes writes, int clients) throws InterruptedException {
    long before = count(OutboxMember.DRAIN);
    long start = System.nanoTime();
    load(writes, clients);
    long ended = count(OutboxMember.DRAIN) - before;
    return ended * 1e9 / (System.nanoTime() - start);
  }

  private PairedTable expiry() throws InterruptedException {
    // A first round warms up the removal, and shows how long the rows take to be stored.
    Instant start = Instant.now();
    open(start);
    Duration opening = Duration.between(start, Instant.now());
    awaitRemoval(start);
    PairedTable table = new PairedTable("Before", "During the expiry");
    for (int round = 0; round < options.rounds; round++) {
      expire(table, opening);
    }
    return table;
  }

  private void open(Instant deadline) throws InterruptedException {
    for (int left = rows; left > 0; left -= OPENED_PER_REQUEST) {
      int count = Math.min(left, OPENED_PER_REQUEST);
      processes.client().ask(OutboxMember.OPEN + " " + count + " " + deadline);
    }
  }

  /** A measurement counts only if all rows outlast its baseline, and some outlast itself. */
  private void expire(PairedTable table, Duration opening) throws InterruptedException {
    List<Integer> clients = options.clients.stream().sorted(Collections.reverseOrder()).toList();
    Instant deadline =
        Instant.now()
            .plus(opening.plus(opening.dividedBy(2)))
            .plusSeconds((options.seconds + 2L) * clients.size());
    open(deadline);
    LoadResult[] before = new LoadResult[clients.size()];
    for (int i = 0; i < before.length; i++) {
      before[i] = load(Writes.PLAIN, clients.get(i));
    }
    if (count(OutboxMember.SESSIONS) != rows) {
      throw new MemberFailure("rows have expired during the baseline: raise --seconds");
    }
    TimeUnit.MILLISECONDS.sleep(Duration.between(Instant.now(), deadline).toMillis());
    for (int i = 0; i < before.length; i++) {
      LoadResult during = load(Writes.PLAIN, clients.get(i));
      if (count(OutboxMember.SESSIONS) > 0) {
        String load = ", " + clients.get(i) + " clients";
        table.add("Writes/s" + load, before[i].perSecond(), during.perSecond());
        table.add("Longest write in ms" + load, longestMs(before[i]), longestMs(during));
      }
    }
    awaitRemoval(deadline);
  }

  private void awaitRemoval(Instant deadline) throws InterruptedException {
    while (count(OutboxMember.SESSIONS) > 0) {
      TimeUnit.MILLISECONDS.sleep(100);
    }
    spec.commandLine()
        .getErr()
        .println(
            "all rows were gone after "
                + Duration.between(deadline, Instant.now()).toMillis()
                + " ms");
  }

  private static double longestMs(LoadResult result) {
    return result.latencyMicros().getMaxValue() / 1e3;
  }
}
