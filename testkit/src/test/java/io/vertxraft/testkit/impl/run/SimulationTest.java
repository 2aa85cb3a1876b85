package io.vertxraft.testkit.impl.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.testkit.impl.run.SimulationPlan.Links;
import io.vertxraft.testkit.impl.run.SimulationPlan.Load;
import io.vertxraft.testkit.impl.spec.SpecAction;
import io.vertxraft.testkit.impl.spec.SpecReport;
import io.vertxraft.testkit.run.Profile;
import io.vertxraft.testkit.run.SimulationBatch;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The real node in simulation runs, under all rules.
 *
 * <p>System properties: {@code sim.first} and {@code sim.seeds} choose the batch, {@code
 * sim.seconds} one length for all its runs. For a single seed in detail there is the command line.
 */
@Tag("integration")
class SimulationTest {
  private static final long MS = 1_000 * Long.getLong("sim.seconds", 0);
  private static final int THREADS = Runtime.getRuntime().availableProcessors();

  /** Further seeds, up to the maximum, run only while an action of the specification is missing. */
  private static final int SPEC_SEEDS_MIN = Integer.getInteger("spec.seeds", 15);

  private static final int SPEC_SEEDS_MAX = 60;

  /** This many runs reach every coverage point, whatever the seeds. */
  private static final int SEEDS_FOR_MARKS = 2_000;

  @Test
  void noRuleIsBrokenInAnyRunOfTheBatch() throws InterruptedException {
    long first = Long.getLong("sim.first", 1);
    int count = Integer.getInteger("sim.seeds", 4);

    SimulationBatch.Summary summary =
        new SimulationBatch(seed -> Simulation.run(seed, MS), THREADS, s -> {})
            .run(first, first + count - 1, 1);

    for (SimulationResult failure : summary.failures()) {
      throw new AssertionError(failure + System.lineSeparator() + failure.violation());
    }
    // A batch in which hardly anything was written, or a corner was missed, proves little.
    assertThat(summary.applied()).isGreaterThan(count);
    if (count >= SEEDS_FOR_MARKS) {
      assertThat(summary.coverage().missed(Profile.DEFAULT)).as("marks missed").isEmpty();
    }
    System.out.printf(
        "%d seeds at %.0f times real time on %d threads%n",
        summary.seeds(), summary.rate(), THREADS);
  }

  @Test
  void noRollbackMixesHistoriesOrDiscardsAKnownCommit() {
    for (long seed = 1; seed <= 3; seed++) {
      SimulationResult result = Simulation.run(seed, Profile.ROLLBACKS, 10_000);

      assertThat(result.violation()).isNull();
      assertThat(result.applied()).isPositive();
    }
  }

  @Test
  @Tag("search")
  void everyStepOfTheRunsIsLegalByTheSpecification() {
    Map<SpecAction, Long> seen = new EnumMap<>(SpecAction.class);
    Set<SpecAction> all = EnumSet.complementOf(EnumSet.of(SpecAction.NOTHING));
    for (long seed = 1;
        seed <= (seen.keySet().containsAll(all) ? SPEC_SEEDS_MIN : SPEC_SEEDS_MAX);
        seed++) {
      Recording recording = Recording.againstSpecification();

      SimulationResult result =
          Simulation.run(
              Simulation.plan(seed, Profile.DEFAULT, 20_000).withinSpecification(), recording);

      assertThat(result.ok()).as("%s%n%s", result, result.violation()).isTrue();
      SpecReport report = recording.report();
      report.actions().forEach((action, count) -> seen.merge(action, count, Long::sum));
    }
    assertThat(seen.keySet()).containsAll(all);
  }

  @Test
  void aRecordedRunIsTheSameRun() {
    for (long seed = 1; seed <= 2; seed++) {
      SimulationPlan plan = Simulation.plan(seed, Profile.DEFAULT, 10_000).withinSpecification();

      assertThat(Simulation.run(plan, Recording.againstSpecification()).traceHash())
          .isEqualTo(Simulation.run(plan).traceHash());
    }
  }

  @Test
  void aQuietRunElectsOnceAndLosesNothing() {
    SimulationPlan calm = Simulation.plan(3, Profile.CALM, 60_000, 3).withChoices(List.of());
    // On connections nothing overtakes anything.
    SimulationResult result =
        Simulation.run(calm.withLinks(new Links(1_000_000, 100_000, true, 0, 0, 0, 1, 0)));

    assertThat(result.ok()).as("%s", result.violation()).isTrue();
    assertThat(result.unknown()).isZero();
    assertThat(result.coverage().count("CHECK_QUORUM_STEP_DOWN")).isZero();
    assertThat(result.coverage().count("LEADER_DEPOSED")).isZero();
  }

  /** One message in a hundred is lost and each takes 20 ms: no reason to change the leader. */
  @Test
  void twentyMinutesOfMildFaultsDeposeNoLeader() {
    SimulationPlan calm = Simulation.plan(3, Profile.CALM, 1_200_000, 3).withChoices(List.of());
    SimulationPlan mild =
        calm.withLinks(new Links(20_000_000, 2_000_000, false, 0.01, 0, 0, 1, 0))
            .withLoad(new Load(1, 64, 0))
            .withOptions(
                calm.options()
                    .setElectionTimeoutMs(1_000)
                    .setHeartbeatIntervalMs(150)
                    .setForwardToLeader(true));

    SimulationResult result = Simulation.run(mild);

    assertThat(result.ok()).as("%s", result.violation()).isTrue();
    assertThat(result.coverage().count("CHECK_QUORUM_STEP_DOWN")).isZero();
    assertThat(result.coverage().count("LEADER_DEPOSED")).isZero();
    assertThat(result.applied()).isGreaterThan(1_000);
  }

  @Test
  @Tag("search")
  void theSameSeedGivesTheSameTraceInAnotherJvm() throws IOException, InterruptedException {
    String[] arguments = {"7", "8", "9", "20000"};

    assertThat(traceHashesInAnotherJvm(arguments)).isEqualTo(TraceHash.of(arguments)).hasSize(3);
  }

  @Test
  void differentSeedsGiveDifferentTraces() {
    assertThat(Simulation.run(7, 5_000).traceHash())
        .isNotEqualTo(Simulation.run(8, 5_000).traceHash());
  }

  private static List<String> traceHashesInAnotherJvm(String... arguments)
      throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                TraceHash.class.getName()));
    command.addAll(List.of(arguments));
    Process jvm =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    try (BufferedReader out =
        new BufferedReader(new InputStreamReader(jvm.getInputStream(), StandardCharsets.UTF_8))) {
      List<String> hashes = out.lines().toList();
      assertThat(jvm.waitFor()).isZero();
      return hashes;
    }
  }

  /** Prints the trace hashes of some seeds; the last argument is the virtual time, in ms. */
  static final class TraceHash {
    private TraceHash() {}

    static List<String> of(String... arguments) {
      long ms = Long.parseLong(arguments[arguments.length - 1]);
      return Arrays.stream(arguments, 0, arguments.length - 1)
          .map(seed -> Simulation.run(Long.parseLong(seed), ms).traceHash())
          .toList();
    }

    public static void main(String[] arguments) {
      of(arguments).forEach(System.out::println);
    }
  }
}
