package io.vertxraft.tools.verification.bugs;

import static io.vertxraft.impl.text.Text.format;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Measures how soon random runs find each injected bug: {@code BugHunt [virtualSeconds [seedsMax
 * [starts [bug...]]]]}. With 0 seconds, the duration is derived from each seed. Prints a Markdown
 * table and needs a JDK.
 */
public final class BugHunt {
  /** Keeps the seed ranges of different starts from overlapping. */
  private static final long START_DISTANCE = 1_000_000;

  /** A strong reference, because a logger that is garbage collected loses its level. */
  private static final Logger NODES = Logger.getLogger("io.vertxraft");

  private final BugPlanter planter = new BugPlanter();
  private final long ms;
  private final int seedsMax;
  private final int starts;

  /**
   * Creates a search.
   *
   * @param ms virtual duration of the fault phase per seed; 0 to derive it from the seed
   * @param seedsMax maximum number of seeds per start
   * @param starts number of searches per bug, from distant seeds
   */
  public BugHunt(long ms, int seedsMax, int starts) {
    this.ms = ms;
    this.seedsMax = seedsMax;
    this.starts = starts;
  }

  /**
   * The result for one bug.
   *
   * @param bug the bug
   * @param scenario the finding of its scripted scenario
   * @param seeds seeds needed per start, ascending; {@link Integer#MAX_VALUE} if a start did not
   *     find it
   * @param rules the invariants that random runs violated, with the number of starts
   */
  public record Result(
      PlantedBug bug, Optional<Finding> scenario, List<Integer> seeds, Map<String, Integer> rules) {

    /** Median of the seeds needed, {@link Integer#MAX_VALUE} if most starts did not find it. */
    public int medianSeeds() {
      return seeds.get((seeds.size() - 1) / 2);
    }
  }

  /** Searches for a bug with its scenario and from every starting seed. */
  public Result hunt(PlantedBug bug) {
    PlantedProduct product = planter.plant(bug);
    int[] seeds = new int[starts];
    Map<String, Integer> rules = new TreeMap<>();
    for (int start = 0; start < starts; start++) {
      seeds[start] = seedsToFind(product, 1 + start * START_DISTANCE, rules);
    }
    Arrays.sort(seeds);
    return new Result(
        bug, product.playScenario(), Arrays.stream(seeds).boxed().toList(), Map.copyOf(rules));
  }

  private int seedsToFind(PlantedProduct product, long firstSeed, Map<String, Integer> rules) {
    for (int i = 0; i < seedsMax; i++) {
      Optional<Finding> found = product.simulate(firstSeed + i, ms);
      if (found.isPresent()) {
        rules.merge(found.get().rule(), 1, Integer::sum);
        return i + 1;
      }
    }
    return Integer.MAX_VALUE;
  }

  /** See the class comment. */
  public static void main(String[] arguments) throws InterruptedException {
    List<String> words = List.of(arguments);
    long seconds = words.isEmpty() ? 0 : Long.parseLong(words.get(0));
    int seedsMax = words.size() > 1 ? Integer.parseInt(words.get(1)) : 2_000;
    int starts = words.size() > 2 ? Integer.parseInt(words.get(2)) : 3;
    List<PlantedBug> bugs =
        words.size() > 3
            ? words.subList(3, words.size()).stream().map(BugBank::find).toList()
            : BugBank.plantable();
    // Nodes are expected to fail on injected bugs, so their stack traces are noise.
    NODES.setLevel(Level.OFF);
    new BugHunt(1_000 * seconds, seedsMax, starts)
        .print(System.out, bugs, Runtime.getRuntime().availableProcessors());
  }

  /**
   * Searches for several bugs in parallel, and prints the results and the pending bugs as a
   * Markdown table. Rows appear in the order of the bugs, each as soon as it is known.
   */
  public void print(PrintStream out, List<PlantedBug> bugs, int threads)
      throws InterruptedException {
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    try {
      List<Future<Result>> results = new ArrayList<>();
      bugs.forEach(bug -> results.add(pool.submit(() -> hunt(bug))));
      out.println(
          format(
              "Seeds%s, at most %d, median of %d starts.",
              ms == 0 ? "" : format(" of %d virtual seconds", ms / 1_000), seedsMax, starts));
      out.println();
      out.println("| bug | source | scenario | seeds to find | rules |");
      out.println("|---|---|---|---|---|");
      for (Future<Result> result : results) {
        out.println(row(result.get()));
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException("a bug search ended with an exception", e.getCause());
    } finally {
      pool.shutdownNow();
    }
    for (PlantedBug bug : BugBank.all()) {
      if (bug.isPending()) {
        out.println(format("| %s | %s | needs %s | | |", bug.name(), bug.source(), bug.rule()));
      }
    }
  }

  private static String row(Result result) {
    int median = result.medianSeeds();
    return format(
        "| %s | %s | %s | %s | %s |",
        result.bug().name(),
        result.bug().source(),
        result.scenario().map(Finding::rule).orElse("not found"),
        median == Integer.MAX_VALUE ? "not found" : Integer.toString(median),
        rules(result));
  }

  /** Returns the rules by name, with counts, in a fixed order. */
  private static String rules(Result result) {
    List<String> texts = new ArrayList<>();
    new TreeMap<>(result.rules()).forEach((rule, count) -> texts.add(rule + " x " + count));
    return String.join(", ", texts);
  }
}
