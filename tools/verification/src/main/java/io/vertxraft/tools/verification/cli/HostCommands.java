package io.vertxraft.tools.verification.cli;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.tools.verification.host.HostMark;
import io.vertxraft.tools.verification.host.HostPlan;
import io.vertxraft.tools.verification.host.HostSimulation;
import io.vertxraft.tools.verification.host.HostSimulation.Result;
import io.vertxraft.tools.verification.host.HostSizing;
import io.vertxraft.tools.verification.shrink.Shrinker;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.ExitCode;

/** The simulations of hosts with many groups. */
final class HostCommands {
  private static final int EXIT_VIOLATION = 1;

  private final SimulatorOptions options;
  private final PrintStream out;
  private final Map<HostMark, Long> marks = new EnumMap<>(HostMark.class);
  private long seeds;
  private long virtualMs;
  private int failures;
  private Result firstFailure;

  HostCommands(SimulatorOptions options, PrintStream out) {
    this.options = options;
    this.out = out;
  }

  int size() {
    out.println(
        HostSizing.measure(options.firstSeed(), options.sizingNodes(), options.sizingGroups()));
    return ExitCode.OK;
  }

  int simulate() throws IOException, InterruptedException {
    if (options.plan() != null) {
      HostPlan plan = PlanFiles.read(options.plan(), HostPlan::fromJson);
      add(run(plan));
      conclude(plan);
      return failures == 0 ? ExitCode.OK : EXIT_VIOLATION;
    }
    long start = System.nanoTime();
    AtomicLong next = new AtomicLong(options.firstSeed());
    Callable<Void> worker = () -> work(next);
    ExecutorService pool = Executors.newFixedThreadPool(options.threads());
    try {
      for (var done : pool.invokeAll(Collections.nCopies(options.threads(), worker))) {
        done.get();
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause().getMessage(), e.getCause());
    } finally {
      pool.shutdownNow();
    }
    if (firstFailure != null || options.isSingle()) {
      conclude(
          HostPlan.draw(
              firstFailure == null ? options.firstSeed() : firstFailure.seed(),
              options.groups(),
              options.timeMs()));
    }
    List<HostMark> missed = new ArrayList<>(List.of(HostMark.values()));
    missed.removeAll(marks.keySet());
    if (options.marks()) {
      for (HostMark mark : HostMark.values()) {
        out.println(format("%12d %s", marks.getOrDefault(mark, 0L), mark));
      }
    }
    boolean incomplete = options.requireMarks() && !missed.isEmpty();
    if (incomplete) {
      out.println("coverage marks not reached: " + missed);
    }
    out.println(
        format(
            "%d seeds, %.1f simulated hours in %d s, %d of %d marks hit, %d violations",
            seeds,
            virtualMs / (double) TimeUnit.HOURS.toMillis(1),
            TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start),
            marks.size(),
            HostMark.values().length,
            failures));
    return failures == 0 && !incomplete ? ExitCode.OK : EXIT_VIOLATION;
  }

  private static Result run(HostPlan plan) {
    return HostSimulation.run(plan, hosts -> {});
  }

  /** Shrinks and saves a plan, if that is requested. */
  private void conclude(HostPlan plan) throws IOException {
    HostPlan smallest = plan;
    if (firstFailure != null && options.shrink()) {
      AtomicLong runs = new AtomicLong();
      smallest =
          plan.shrink(
              fewer ->
                  runs.incrementAndGet() <= Shrinker.RUNS_MAX
                      && run(fewer).violates(firstFailure.violation().oracleId()));
      out.println(
          format("shrunk from %d steps to %d", plan.steps().size(), smallest.steps().size()));
      Result result = run(smallest);
      result.journal().forEach(out::println);
      out.println("  " + result.violation().getMessage());
    }
    if (options.savePlan() != null) {
      PlanFiles.save(smallest.toJson(), options.savePlan(), out);
    }
  }

  private Void work(AtomicLong next) {
    long seed;
    while ((seed = next.getAndIncrement()) <= options.lastSeed() && !isDone()) {
      try {
        add(HostSimulation.run(seed, options.groups(), options.timeMs()));
      } catch (RuntimeException e) {
        throw new IllegalStateException(format("seed %d ended with an exception", seed), e);
      }
    }
    return null;
  }

  private synchronized boolean isDone() {
    return failures >= options.failuresMax()
        || (seeds >= options.seedsMin() && marks.size() == HostMark.values().length);
  }

  private synchronized void add(Result result) {
    boolean isSingle = options.isSingle() || options.plan() != null;
    seeds++;
    virtualMs += result.virtualMs();
    result.marks().forEach((mark, count) -> marks.merge(mark, count, Long::sum));
    if (isSingle) {
      result.journal().forEach(out::println);
    }
    if (isSingle || result.violation() != null) {
      out.println(result);
    }
    if (result.violation() != null) {
      firstFailure = failures++ == 0 ? result : firstFailure;
      out.println("  " + result.violation().getMessage());
      if (isSingle && result.violation().getCause() != null) {
        result.violation().getCause().printStackTrace(out);
      }
      out.println(
          options.plan() != null
              ? "reproduce with: --plan " + options.plan()
              : format(
                  "reproduce with: --hosts --groups %d --seed %d%s",
                  options.groups(),
                  result.seed(),
                  options.timeMs() == 0 ? "" : " --time " + options.timeMs() + "ms"));
    }
  }
}
