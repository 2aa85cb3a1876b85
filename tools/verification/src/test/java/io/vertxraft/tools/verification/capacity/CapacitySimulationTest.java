package io.vertxraft.tools.verification.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The property {@code capacity.seeds} sets the number of seeds. */
@Tag("integration")
class CapacitySimulationTest {
  private static final int SEEDS = Integer.getInteger("capacity.seeds", 5);

  @ParameterizedTest
  @EnumSource
  void aGroupWhoseStateFitsResumes(CapacitySimulation.Trouble trouble) {
    for (long seed = 1; seed <= SEEDS; seed++) {
      assertThat(CapacitySimulation.run(seed, trouble.name())).as("seed %d", seed).isEmpty();
    }
  }
}
