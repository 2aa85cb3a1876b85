package io.vertxraft.tools.verification.cli;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.tools.verification.bugs.BugBank;
import io.vertxraft.tools.verification.bugs.BugHunt;
import io.vertxraft.tools.verification.bugs.BugPlanter;
import io.vertxraft.tools.verification.bugs.Finding;
import io.vertxraft.tools.verification.bugs.PlantedBug;
import io.vertxraft.tools.verification.bugs.PlantedProduct;
import io.vertxraft.tools.verification.bugs.PlantingException;
import java.io.PrintStream;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.ExitCode;

/** The commands that list, inject and search for bugs. */
final class BugCommands {
  private static final int EXIT_VIOLATION = 1;
  private static final int HUNT_SEEDS_MAX = 2_000;
  private static final int HUNT_STARTS = 3;

  private final PrintStream out;

  BugCommands(PrintStream out) {
    this.out = out;
  }

  /** Lists the injectable bugs. */
  int list() {
    for (PlantedBug bug : BugBank.all()) {
      String where = bug.isPending() ? "needs " + bug.rule() : "violates " + bug.rule();
      out.printf(
          Locale.ROOT,
          "%-40s %-27s %-12s %s%n",
          bug.name(),
          bug.source(),
          where,
          bug.description());
    }
    return ExitCode.OK;
  }

  /** Injects each bug and reports how many seeds it takes to find it. */
  int hunt(SimulatorOptions options) throws InterruptedException {
    new BugHunt(options.timeMs(), HUNT_SEEDS_MAX, HUNT_STARTS)
        .print(out, BugBank.plantable(), options.threads());
    return ExitCode.OK;
  }

  /** Injects one bug, runs its scenario, and runs seeds until one finds it. */
  int plant(SimulatorOptions options) {
    PlantedBug bug = BugBank.find(options.bug());
    if (bug.isPending()) {
      throw new IllegalArgumentException(
          format(
              "bug '%s' cannot be injected because it needs the unimplemented feature %s;"
                  + " choose another bug",
              bug.name(), bug.rule()));
    }
    PlantedProduct product;
    try {
      product = new BugPlanter().plant(bug);
    } catch (PlantingException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    out.printf(Locale.ROOT, "injected %s: %s%n", bug.name(), bug.description());
    out.println(
        "scripted scenario: " + product.playScenario().map(Finding::rule).orElse("not found"));
    for (long seed = options.firstSeed(); seed <= options.lastSeed(); seed++) {
      Optional<Finding> found = product.simulate(seed, options.timeMs());
      if (found.isPresent()) {
        out.println(found.get().report());
        out.printf(
            Locale.ROOT, "found by seed %d (run %d)%n", seed, seed - options.firstSeed() + 1);
        return EXIT_VIOLATION;
      }
    }
    out.printf(
        Locale.ROOT, "not found in %d seeds%n", options.lastSeed() - options.firstSeed() + 1);
    return ExitCode.OK;
  }
}
