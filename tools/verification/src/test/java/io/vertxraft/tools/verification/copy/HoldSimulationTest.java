package io.vertxraft.tools.verification.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.protocol.CopyCause;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The property {@code copies.seeds} sets the number of seeds. */
@Tag("integration")
class HoldSimulationTest {
  private static final int SEEDS = Integer.getInteger("copies.seeds", 6);

  @ParameterizedTest
  @EnumSource
  void aCopyWaitsForOneStep(CopyCause cause) {
    for (long seed = 1; seed <= SEEDS; seed++) {
      assertThat(HoldSimulation.run(seed, cause.name())).as("seed %d", seed).isEmpty();
    }
  }
}
