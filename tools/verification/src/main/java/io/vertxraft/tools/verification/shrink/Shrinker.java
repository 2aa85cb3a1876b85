package io.vertxraft.tools.verification.shrink;

import io.vertxraft.consensus.Choice;
import io.vertxraft.testkit.impl.run.Simulation;
import io.vertxraft.testkit.impl.run.SimulationPlan;
import io.vertxraft.testkit.impl.run.SimulationPlan.Ending;
import io.vertxraft.testkit.impl.run.SimulationPlan.Links;
import io.vertxraft.testkit.impl.run.SimulationPlan.Load;
import io.vertxraft.testkit.impl.run.SimulationResult;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Minimizes a failing plan. It removes faults by delta debugging (Zeller and Hildebrandt 2002),
 * then reduces the duration, network faults, choices and load. A smaller plan is accepted if it
 * violates the same invariant.
 */
public final class Shrinker {
  /** The default limit on runs. */
  public static final int RUNS_MAX = 600;

  private final Function<SimulationPlan, SimulationResult> runner;
  private final int runsMax;
  private String rule;
  private SimulationResult best;
  private int runs;

  /** Creates a shrinker with the default runner and limit. */
  public Shrinker() {
    this(Simulation::run, RUNS_MAX);
  }

  /**
   * Creates a shrinker with a custom runner.
   *
   * @param runner runs a plan
   * @param runsMax the maximum number of runs
   */
  public Shrinker(Function<SimulationPlan, SimulationResult> runner, int runsMax) {
    this.runner = runner;
    this.runsMax = runsMax;
  }

  /**
   * Shrinks a failing plan.
   *
   * @return the result of the smallest plan found that violates the same invariant
   * @throws IllegalArgumentException if the plan does not fail
   */
  public SimulationResult shrink(SimulationPlan plan) {
    best = runner.apply(plan);
    runs = 1;
    if (best.ok()) {
      throw new IllegalArgumentException(
          "the plan of seed " + plan.seed() + " violates no invariant, so it cannot be shrunk");
    }
    rule = best.rule();
    int before;
    do {
      before = size(best.plan());
      if (best.virtualMs() < best.plan().ms()) {
        // Events after the violation are irrelevant.
        attempt(p -> p.withMs(Math.min(p.ms(), best.virtualMs() + 1)));
      }
      DeltaDebugging.reduce(best.plan().faults(), fewer -> attempt(p -> p.withFaults(fewer)));
      fewerChoices();
      simplerWorld();
    } while (size(best.plan()) < before && runs < runsMax);
    return best;
  }

  /** Returns the number of runs made. */
  public int runs() {
    return runs;
  }

  private static int size(SimulationPlan plan) {
    return plan.faults().size() + plan.choices().size();
  }

  /** Accepts a simpler plan if it still violates the invariant. */
  private boolean attempt(UnaryOperator<SimulationPlan> change) {
    SimulationPlan candidate = change.apply(best.plan());
    if (runs >= runsMax || candidate.equals(best.plan())) {
      return false;
    }
    runs++;
    SimulationResult result = runner.apply(candidate);
    if (!rule.equals(result.rule())) {
      return false;
    }
    best = result;
    return true;
  }

  private void fewerChoices() {
    attempt(plan -> plan.withChoices(List.of()));
    for (Choice choice : best.plan().choices()) {
      attempt(
          plan -> {
            List<Choice> left = new ArrayList<>(plan.choices());
            left.remove(choice);
            return plan.withChoices(left);
          });
    }
  }

  private void simplerWorld() {
    attempt(plan -> plan.withLinks(quiet(plan.links(), 0, plan.links().duplicate(), 0)));
    attempt(plan -> plan.withLinks(quiet(plan.links(), plan.links().drop(), 0, 0)));
    attempt(plan -> plan.withLinks(quiet(plan.links(), 0, 0, plan.links().late())));
    attempt(plan -> plan.withLinks(quiet(plan.links(), 0, 0, 0)));
    attempt(
        plan -> plan.withEnding(new Ending(plan.ending().core(), plan.ending().down(), List.of())));
    for (int i = 0; i < 4; i++) {
      attempt(
          plan -> {
            Load load = plan.load();
            return plan.withLoad(
                new Load(
                    load.commandsPerSecond() / 2,
                    load.keys(),
                    0,
                    load.sessions(),
                    load.streams(),
                    load.evaluatedFrom()));
          });
    }
  }

  private static Links quiet(Links links, double drop, double duplicate, double late) {
    return new Links(
        links.delayNanos(),
        links.jitterNanos(),
        links.connections(),
        drop,
        duplicate,
        late,
        links.lateMs(),
        0);
  }
}
