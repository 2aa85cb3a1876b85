package io.vertxraft.tools.verification.seeds;

import io.vertxraft.testkit.impl.run.Coverage;
import io.vertxraft.testkit.impl.run.Simulation;
import io.vertxraft.testkit.impl.run.SimulationResult;
import io.vertxraft.testkit.run.Profile;
import io.vertxraft.tools.verification.host.HostMark;
import io.vertxraft.tools.verification.host.HostSimulation;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/**
 * A profile of the simulator, or the simulation of hosts.
 *
 * @param flags the flags that select it in {@code raft-sim}
 * @param share its number of new seeds per round
 * @param simulator runs a seed
 * @param missed returns the required marks that are not among the given ones
 */
record Subject(
    String name,
    String flags,
    int share,
    LongFunction<Outcome> simulator,
    Function<Set<String>, List<String>> missed) {
  private static final int GROUPS = 5;

  /**
   * The outcome of a run.
   *
   * @param marks the marks that it reached
   * @param events a measure of its cost that is the same on every machine
   * @param violation null if no invariant was violated
   */
  record Outcome(Set<String> marks, long events, String violation) {
    static Outcome of(SimulationResult result) {
      Set<String> marks = result.coverage().counts().keySet();
      marks.removeIf(mark -> result.coverage().count(mark) == 0);
      return new Outcome(marks, result.events(), result.violation());
    }

    static Outcome of(HostSimulation.Result result) {
      return new Outcome(
          result.marks().keySet().stream().map(HostMark::name).collect(Collectors.toSet()),
          result.events(),
          result.violation() == null ? null : result.violation().getMessage());
    }
  }

  /** Returns the subjects of CI, which between them require every mark that any profile does. */
  static List<Subject> all() {
    return List.of(
        hosts(1),
        profile(Profile.EVALUATIONS, 8),
        profile(Profile.WITNESSES, 4),
        profile(Profile.ROLLBACKS, 6),
        profile(Profile.OPERATIONS, 4),
        profile(Profile.SNAPSHOTS, 10),
        profile(Profile.DEFAULT, 26));
  }

  private static Subject hosts(int share) {
    List<String> required = Arrays.stream(HostMark.values()).map(HostMark::name).toList();
    return new Subject(
        "hosts",
        "--hosts --groups " + GROUPS,
        share,
        seed -> Outcome.of(HostSimulation.run(seed, GROUPS, 0)),
        reached -> required.stream().filter(mark -> !reached.contains(mark)).toList());
  }

  private static Subject profile(Profile profile, int share) {
    return new Subject(
        profile.toString(),
        "--profile " + profile,
        share,
        seed -> Outcome.of(Simulation.run(seed, profile, 0)),
        reached -> {
          Coverage coverage = new Coverage();
          reached.forEach(mark -> coverage.add(mark, 1));
          return coverage.missed(profile);
        });
  }
}
