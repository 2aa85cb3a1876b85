package io.vertxraft.tools.verification.bugs;

import io.vertxraft.testkit.impl.oracle.Violation;
import io.vertxraft.testkit.impl.run.Simulation;
import io.vertxraft.testkit.impl.run.SimulationResult;
import io.vertxraft.testkit.run.Profile;
import java.util.Map;
import java.util.Optional;

/**
 * The entry point inside a class loader with an injected bug. Arguments and results are JDK types,
 * because only those are shared between the loaders. It also runs outside such a loader, without a
 * bug.
 */
public final class PlantedRun {
  private static final String RULE = "rule";
  private static final String REPORT = "report";

  private PlantedRun() {}

  /**
   * Runs a seed; an empty map, or the rule that was broken and the report.
   *
   * @param profile name of the {@link Profile}
   */
  public static Map<String, String> simulate(long seed, String profile, long ms) {
    SimulationResult result = Simulation.run(seed, Profile.valueOf(profile), ms);
    return result.ok() ? Map.of() : broken(result.rule(), result.violation());
  }

  /** Runs a bug's scenario, and returns the violated rule and its report, or an empty map. */
  public static Map<String, String> playScenario(String bugName) {
    try {
      BugBank.find(bugName).scenario().play();
      return Map.of();
    } catch (Violation e) {
      return broken(e.oracleId(), e.getMessage());
    }
  }

  static Optional<Finding> finding(Map<?, ?> result) {
    return result.isEmpty()
        ? Optional.empty()
        : Optional.of(new Finding((String) result.get(RULE), (String) result.get(REPORT)));
  }

  private static Map<String, String> broken(String rule, String report) {
    return Map.of(RULE, rule, REPORT, report);
  }
}
