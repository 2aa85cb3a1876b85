package io.vertxraft.testkit.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.testkit.impl.run.Coverage;
import io.vertxraft.testkit.impl.run.SimulationResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/**
 * Runs many seeds in parallel, each on a single thread, and aggregates the results. Not
 * thread-safe.
 */
public final class SimulationBatch {
  /**
   * The result of a batch.
   *
   * @param seeds number of runs
   * @param virtualMs total virtual time
   * @param events total number of events
   * @param applied commands acknowledged to clients
   * @param coverage marks reached
   * @param failures runs that violated an invariant, by seed
   * @param wallNanos elapsed real time
   */
  public record Summary(
      long seeds,
      long virtualMs,
      long events,
      long applied,
      Coverage coverage,
      List<SimulationResult> failures,
      long wallNanos) {
    /** Returns the simulated seconds per real second. */
    public double rate() {
      return wallNanos == 0 ? 0 : virtualMs * 1e6 / wallNanos;
    }
  }

  private final LongFunction<SimulationResult> run;
  private final int threads;
  private final Consumer<Summary> progress;
  private final Coverage coverage = new Coverage();
  private final List<SimulationResult> failures = new ArrayList<>();
  private final long start = System.nanoTime();
  private long seeds;
  private long virtualMs;
  private long events;
  private long applied;

  /**
   * Creates a batch.
   *
   * @param run runs one seed
   * @param threads number of parallel runs
   * @param progress called after each run on that run's thread, never concurrently
   */
  public SimulationBatch(
      LongFunction<SimulationResult> run, int threads, Consumer<Summary> progress) {
    this.run = run;
    this.threads = threads;
    this.progress = progress;
  }

  /**
   * Runs the seeds {@code first} up to {@code last} inclusive. After {@code failuresMax} failures
   * no further run is started.
   */
  public Summary run(long first, long last, int failuresMax) throws InterruptedException {
    return runUntil(first, last, summary -> summary.failures().size() >= failuresMax);
  }

  /**
   * Runs the seeds {@code first} up to {@code last} inclusive. No further run is started once the
   * finished runs satisfy {@code done}, which is never called concurrently.
   */
  public Summary runUntil(long first, long last, Predicate<Summary> done)
      throws InterruptedException {
    AtomicLong next = new AtomicLong(first);
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    try {
      List<Future<?>> workers = new ArrayList<>();
      for (int i = 0; i < threads; i++) {
        workers.add(pool.submit(() -> work(next, last, done)));
      }
      for (Future<?> worker : workers) {
        worker.get();
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause().getMessage(), e.getCause());
    } finally {
      pool.shutdownNow();
    }
    return summary();
  }

  private void work(AtomicLong next, long last, Predicate<Summary> done) {
    long seed;
    while ((seed = next.getAndIncrement()) <= last && !satisfies(done)) {
      try {
        add(run.apply(seed));
      } catch (RuntimeException e) {
        throw new IllegalStateException(format("seed %d ended with an exception", seed), e);
      }
    }
  }

  private synchronized boolean satisfies(Predicate<Summary> condition) {
    return condition.test(summary());
  }

  private synchronized void add(SimulationResult result) {
    seeds++;
    virtualMs += result.virtualMs();
    events += result.events();
    applied += result.applied();
    coverage.addAll(result.coverage());
    if (!result.ok()) {
      failures.add(result);
    }
    progress.accept(summary());
  }

  private synchronized Summary summary() {
    List<SimulationResult> sorted = new ArrayList<>(failures);
    sorted.sort(Comparator.comparingLong(SimulationResult::seed));
    return new Summary(
        seeds, virtualMs, events, applied, coverage, sorted, System.nanoTime() - start);
  }
}
