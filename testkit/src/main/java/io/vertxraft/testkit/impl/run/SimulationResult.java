package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

/**
 * The result of a run.
 *
 * @param plan the plan that was run
 * @param rule id of the violated invariant, or null
 * @param violation report of the violation, or null
 * @param traceHash hash of all events
 * @param virtualMs elapsed virtual time
 * @param events events executed
 * @param applied commands acknowledged to clients
 * @param rejected commands that were rejected
 * @param unknown commands without a known outcome
 * @param coverage marks reached
 */
public record SimulationResult(
    SimulationPlan plan,
    String rule,
    String violation,
    String traceHash,
    long virtualMs,
    long events,
    long applied,
    long rejected,
    long unknown,
    Coverage coverage) {
  /** Returns whether no invariant was violated. */
  public boolean ok() {
    return violation == null;
  }

  /** Returns the result of the whole run, given that of the group that succeeded this one. */
  SimulationResult followedBy(SimulationResult successor) {
    successor.coverage.addAll(coverage);
    return new SimulationResult(
        plan,
        successor.rule,
        successor.violation,
        successor.traceHash,
        successor.virtualMs,
        events + successor.events,
        applied + successor.applied,
        rejected + successor.rejected,
        unknown + successor.unknown,
        successor.coverage);
  }

  /** Returns a one-line summary of the violation, or an empty string. */
  public String headline() {
    return ok() ? "" : violation.lines().findFirst().orElse("");
  }

  /** Returns the run's seed. */
  public long seed() {
    return plan.seed();
  }

  @Override
  public String toString() {
    return format(
        "seed %d: %s, trace %s, %d ms, %d events, %d applied, %d rejected, %d unknown",
        seed(),
        ok() ? "ok" : "VIOLATION of " + rule,
        traceHash,
        virtualMs,
        events,
        applied,
        rejected,
        unknown);
  }
}
