package io.vertxraft.testkit.impl.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.testkit.run.Profile;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The distribution of the plans that seeds generate. */
@Tag("integration")
class SwarmTest {
  private static List<SimulationPlan> plans(Profile profile) {
    return LongStream.rangeClosed(1, 300)
        .mapToObj(seed -> Simulation.plan(seed, profile, 60_000))
        .toList();
  }

  @Test
  void everySizeAndEveryFaultIsDrawn() {
    List<SimulationPlan> plans = new ArrayList<>(plans(Profile.SNAPSHOTS));
    plans.addAll(plans(Profile.DEFAULT));
    plans.addAll(plans(Profile.OPERATIONS));
    plans.add(Simulation.plan(1, Profile.REPLICAS, 60_000));
    plans.add(Simulation.plan(1, Profile.ROLLBACKS, 60_000));

    assertThat(plans).extracting(SimulationPlan::members).contains(1, 2, 3, 4, 5, 6, 7);
    assertThat(plans)
        .flatExtracting(SimulationPlan::faults)
        .extracting(Fault::kind)
        .contains(FaultKind.values());
  }

  @Test
  void mostRunsAreShortSomeAreLongAndAllHaveTimeToElect() {
    List<SimulationPlan> plans =
        LongStream.rangeClosed(1, 300)
            .mapToObj(seed -> Simulation.plan(seed, Profile.DEFAULT, 0))
            .toList();

    assertThat(plans).allMatch(plan -> plan.ms() >= 5 * plan.options().getElectionTimeoutMs());
    assertThat(plans).filteredOn(plan -> plan.ms() < 15_000).hasSizeGreaterThan(150);
    assertThat(plans).filteredOn(plan -> plan.ms() == Simulation.DEFAULT_MS).hasSizeBetween(15, 50);
  }

  @Test
  void aLengthThatIsGivenHoldsForAllSeeds() {
    assertThat(plans(Profile.DEFAULT)).extracting(SimulationPlan::ms).containsOnly(60_000L);
  }

  @Test
  void aProfileDrawsOnlyItsOwnFaults() {
    assertThat(plans(Profile.NETWORK))
        .flatExtracting(SimulationPlan::faults)
        .extracting(fault -> fault.kind().family())
        .containsOnly(FaultFamily.PARTITIONS, FaultFamily.CONNECTIONS, null);
    assertThat(plans(Profile.CALM)).flatExtracting(SimulationPlan::faults).isEmpty();
  }

  @Test
  void fewerThanHalfLoseAcknowledgedDataAndTheCoreIsAMajorityOfTheOthers() {
    for (SimulationPlan plan : plans(Profile.DEFAULT)) {
      List<String> damaged =
          plan.faults().stream()
              .filter(fault -> fault.kind() == FaultKind.FLIP_BIT)
              .map(Fault::node)
              .distinct()
              .toList();

      assertThat(damaged).hasSizeLessThanOrEqualTo((plan.members() - 1) / 2);
      assertThat(plan.ending().core())
          .filteredOn(member -> !damaged.contains(member))
          .hasSizeGreaterThan(plan.members() / 2);
    }
  }

  @Test
  void noOutsiderCouldLeadASecondMajority() {
    for (SimulationPlan plan : plans(Profile.DEFAULT)) {
      int quorum = plan.members() / 2 + 1;
      for (String outsider : plan.nodeIds()) {
        if (plan.ending().core().contains(outsider)) {
          continue;
        }
        long bothWays =
            plan.nodeIds().stream()
                .filter(other -> !other.equals(outsider))
                .filter(other -> !plan.ending().cuts().contains(List.of(outsider, other)))
                .filter(other -> !plan.ending().cuts().contains(List.of(other, outsider)))
                .count();
        assertThat(bothWays).isLessThan(quorum - 1L);
      }
    }
  }
}
