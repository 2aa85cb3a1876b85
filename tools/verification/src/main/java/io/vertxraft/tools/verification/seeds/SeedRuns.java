package io.vertxraft.tools.verification.seeds;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.testkit.impl.run.Simulation;
import io.vertxraft.testkit.impl.run.SimulationPlan;
import io.vertxraft.tools.verification.seeds.Subject.Outcome;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The program behind {@code .ci/simulate}: {@code record DIRECTORY}, or {@code check DIRECTORY
 * FIRST_SEED CPU_SECONDS}. The directory holds {@code seeds.txt} and {@code plans}.
 */
final class SeedRuns implements AutoCloseable {
  /** A strong reference, because a logger that is garbage collected loses its level. */
  private static final Logger PRODUCT_LOG = Logger.getLogger("io.vertxraft");

  private static final int SEARCH_SEEDS_MAX = 20_000;
  private static final int SEEDS_PER_REPORT = 100;

  /** Keeps the other threads busy during a long run. */
  private static final int QUEUED_PER_THREAD = 8;

  /** A violation, an exception in a run, or a missed mark. The message names the next command. */
  static final class Failure extends Exception {
    private static final long serialVersionUID = 1L;

    Failure(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /** A run, with the flags that replay it in {@code raft-sim}. */
  private record Job(String flags, long seed, Callable<Outcome> simulation) {
    static Job of(Subject subject, long seed) {
      return new Job(
          subject.flags() + " --seed " + seed, seed, () -> subject.simulator().apply(seed));
    }

    static Job of(Path plan) {
      return new Job("--plan " + plan, 0, () -> Outcome.of(Simulation.run(read(plan))));
    }

    private static SimulationPlan read(Path plan) throws IOException {
      return SimulationPlan.fromJson(new JsonObject(Files.readString(plan)));
    }
  }

  private final List<Subject> subjects;
  private final Path directory;
  private final SeedFile file;
  private final PrintStream out;
  private final int threads = Runtime.getRuntime().availableProcessors();
  private final ExecutorService pool = Executors.newFixedThreadPool(threads);
  private final long start = System.nanoTime();

  SeedRuns(List<Subject> subjects, Path directory, PrintStream out) throws IOException {
    this.subjects = subjects;
    this.directory = directory;
    this.file = new SeedFile(directory.resolve("seeds.txt"));
    this.out = out;
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    // Warnings about injected faults are noise.
    PRODUCT_LOG.setLevel(Level.OFF);
    SeedRuns runs = new SeedRuns(Subject.all(), Path.of(arguments[1]), System.out);
    try (runs) {
      if (arguments[0].equals("record")) {
        runs.record(SEARCH_SEEDS_MAX);
      } else {
        long seconds = Long.parseLong(arguments[3]);
        runs.replaySeeds();
        runs.replayPlans();
        runs.runNewSeeds(Long.parseLong(arguments[2]), () -> cpuSeconds() >= seconds);
      }
    } catch (Failure e) {
      if (e.getCause() != null) {
        e.getCause().printStackTrace(System.out);
      }
      System.out.println(e.getMessage());
      System.exit(1);
    }
  }

  /** Runs the recorded seeds of each subject until they have reached its required marks. */
  void replaySeeds() throws Failure, InterruptedException {
    for (Subject subject : subjects) {
      List<Long> seeds = file.seedsOf(subject);
      Map<Long, Outcome> runs = new HashMap<>();
      List<String> missed = reach(subject, seeds.stream(), runs);
      if (!missed.isEmpty()) {
        throw new Failure(
            format(
                "the recorded seeds of %s miss the coverage marks %s; find and record new ones"
                    + " with: .ci/simulate --record",
                subject.name(), missed),
            null);
      }
      report(
          format(
              "%s: %d of %d recorded seeds reach all marks",
              subject.name(), runs.size(), seeds.size()));
    }
  }

  /** Searches for the marks that the recorded seeds miss, and rewrites the file. */
  void record(int seedsMax) throws Failure, InterruptedException, IOException {
    for (Subject subject : subjects) {
      List<Long> seeds = file.seedsOf(subject);
      // The last search has tried the lower seeds.
      long first = seeds.isEmpty() ? 1 : Collections.max(seeds) + 1;
      Stream<Long> further = LongStream.range(first, first + seedsMax).boxed();
      Map<Long, Outcome> runs = new HashMap<>();
      List<String> missed = reach(subject, Stream.concat(seeds.stream(), further), runs);
      if (!missed.isEmpty()) {
        throw new Failure(
            format(
                "%d seeds of %s miss the coverage marks %s; let the simulator reach them, or stop"
                    + " requiring them",
                runs.size(), subject.name(), missed),
            null);
      }
      if (runs.size() > seeds.size()) {
        file.save(subject, runs);
      }
      report(format("%s: %d seeds tried", subject.name(), runs.size()));
    }
  }

  /**
   * Runs seeds until no mark is missing, adds them to {@code runs}, and returns what is missing.
   */
  private List<String> reach(Subject subject, Stream<Long> seeds, Map<Long, Outcome> runs)
      throws Failure, InterruptedException {
    Set<String> reached = new HashSet<>();
    runWhile(
        seeds.map(seed -> Job.of(subject, seed)),
        (job, outcome) -> {
          runs.put(job.seed(), outcome);
          reached.addAll(outcome.marks());
          List<String> missed = subject.missed().apply(reached);
          if (runs.size() % SEEDS_PER_REPORT == 0) {
            report(format("%s: %d seeds still miss %s", subject.name(), runs.size(), missed));
          }
          return !missed.isEmpty();
        });
    return subject.missed().apply(reached);
  }

  void replayPlans() throws Failure, InterruptedException, IOException {
    try (Stream<Path> plans = Files.list(directory.resolve("plans"))) {
      report(runWhile(plans.sorted().map(Job::of), (job, outcome) -> true) + " regression plans");
    }
  }

  /** Runs the seeds from {@code first} on, and deals them to the subjects by their shares. */
  void runNewSeeds(long first, BooleanSupplier isOver) throws Failure, InterruptedException {
    if (isOver.getAsBoolean()) {
      report("no time is left for new seeds");
      return;
    }
    List<Subject> round =
        subjects.stream()
            .flatMap(each -> Collections.nCopies(each.share(), each).stream())
            .toList();
    Stream<Job> jobs =
        LongStream.iterate(0, i -> i + 1)
            .mapToObj(i -> Job.of(round.get((int) (i % round.size())), first + i));
    report(runWhile(jobs, (job, outcome) -> !isOver.getAsBoolean()) + " new seeds from " + first);
  }

  /**
   * Runs jobs in parallel, and returns how many outcomes {@code goesOn} has seen. It sees them in
   * the order of the jobs, so that neither a recording nor a failure depends on the threads.
   */
  private int runWhile(Stream<Job> jobs, BiPredicate<Job, Outcome> goesOn)
      throws Failure, InterruptedException {
    Deque<Map.Entry<Job, Future<Outcome>>> queue = new ArrayDeque<>();
    int count = 0;
    try {
      for (Iterator<Job> next = jobs.iterator(); next.hasNext() || !queue.isEmpty(); ) {
        while (next.hasNext() && queue.size() < QUEUED_PER_THREAD * threads) {
          Job job = next.next();
          queue.add(Map.entry(job, pool.submit(job.simulation())));
        }
        Map.Entry<Job, Future<Outcome>> first = queue.remove();
        count++;
        if (!goesOn.test(first.getKey(), await(first.getKey(), first.getValue()))) {
          break;
        }
      }
      return count;
    } finally {
      queue.forEach(unneeded -> unneeded.getValue().cancel(false));
    }
  }

  private static Outcome await(Job job, Future<Outcome> run) throws Failure, InterruptedException {
    String replay =
        "reproduce with: java -jar tools/verification/target/raft-sim.jar " + job.flags();
    try {
      Outcome outcome = run.get();
      if (outcome.violation() != null) {
        throw new Failure(format("%s%n%s", outcome.violation(), replay), null);
      }
      return outcome;
    } catch (ExecutionException e) {
      throw new Failure("a run ended with an exception; " + replay, e.getCause());
    }
  }

  /** Returns the processor time used, in which a busy machine gets as far as an idle one. */
  private static long cpuSeconds() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toSeconds();
  }

  private void report(String text) {
    long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start);
    out.println(format("%4d s  %s", seconds, text));
  }

  @Override
  public void close() {
    pool.shutdownNow();
  }
}
