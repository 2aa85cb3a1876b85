package io.vertxraft.testkit.impl.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.testkit.impl.host.HostSimulation.Result;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A few seeds of the simulation of hosts; {@code .ci/simulate} runs more. */
class HostSimulationTest {
  /** Further seeds, up to the maximum, run only while a mark is missing. */
  private static final int SEEDS_MIN = Integer.getInteger("hosts.seeds", 2);

  private static final int SEEDS_MAX = Math.max(SEEDS_MIN, 6);
  private static final Set<HostMark> MARKS =
      Set.of(
          HostMark.GROUP_DESTROYED,
          HostMark.REPLICA_MOVED,
          HostMark.WRITE_TO_A_QUIESCENT_GROUP,
          HostMark.QUIESCENT_WITH_A_FOLLOWER_DOWN);

  @Test
  @Tag("search")
  void groupsStaySafeAndRecoverWithoutClients() {
    Set<HostMark> reached = EnumSet.noneOf(HostMark.class);
    for (long seed = 1; seed <= (reached.containsAll(MARKS) ? SEEDS_MIN : SEEDS_MAX); seed++) {
      Result result = HostSimulation.run(seed, seed == 1 ? HostSimulation.GROUPS : 5, 0);

      assertThat(result.violation()).as("seed " + seed).isNull();
      reached.addAll(result.marks().keySet());
    }
    assertThat(reached).containsAll(MARKS);
  }

  @Test
  void aSeedGivesTheSameRunEveryTime() {
    assertThat(HostSimulation.run(2, 5, 0).traceHash())
        .isEqualTo(HostSimulation.run(2, 5, 0).traceHash());
  }

  @Test
  void idleTrafficDependsOnTheNodesAndNotOnTheGroups() {
    HostSizing.Figures few = HostSizing.measure(1, 5, 10);
    HostSizing.Figures many = HostSizing.measure(1, 5, 100);

    assertThat(many.groupMessages()).isZero();
    assertThat(many.messages())
        .isBetween(40.0, 41.0)
        .isBetween(few.messages() - 1, few.messages() + 1);
    assertThat(many.silent().led()).isPositive();
    assertThat(many.killed().ms()).isLessThan(many.silent().ms());
    assertThat(many.silent().ms()).isLessThan(2_500);
  }
}
