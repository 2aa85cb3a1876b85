package io.vertxraft.testkit.cli;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.testkit.impl.host.HostMark;
import io.vertxraft.testkit.impl.host.HostSimulation;
import io.vertxraft.testkit.impl.host.HostSimulation.Result;
import io.vertxraft.testkit.impl.host.HostSizing;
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

  HostCommands(SimulatorOptions options, PrintStream out) {
    this.options = options;
    this.out = out;
  }

  int size() {
    out.println(
        HostSizing.measure(options.firstSeed(), options.sizingNodes(), options.sizingGroups()));
    return ExitCode.OK;
  }

  int simulate() throws InterruptedException {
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
    seeds++;
    virtualMs += result.virtualMs();
    result.marks().forEach((mark, count) -> marks.merge(mark, count, Long::sum));
    if (options.isSingle()) {
      result.journal().forEach(out::println);
    }
    if (options.isSingle() || result.violation() != null) {
      out.println(result);
    }
    if (result.violation() != null) {
      failures++;
      out.println("  " + result.violation().getMessage());
      if (options.isSingle() && result.violation().getCause() != null) {
        result.violation().getCause().printStackTrace(out);
      }
      out.println(
          format(
              "reproduce with: --hosts --groups %d --seed %d%s",
              options.groups(),
              result.seed(),
              options.timeMs() == 0 ? "" : " --time " + options.timeMs() + "ms"));
    }
  }
}
