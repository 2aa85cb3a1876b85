package io.vertxraft.coordination.sim;

import static io.vertxraft.impl.text.Text.format;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Simulates the unchanged product. {@code -Dsim.firstSeed} and {@code -Dsim.seeds} select runs.
 *
 * <p>Real clients hold locks, watch, pause and drift while voters fail and are replaced. {@code
 * Rule} lists its invariants, and {@code InjectedBug} the bugs that they must detect. To replay a
 * seed:
 *
 * <pre>
 * mvn -Psearch -pl coordination -am test -Dtest=CoordinationSimulationTest \
 *   -Dsurefire.failIfNoSpecifiedTests=false -Dsim.firstSeed=42 -Dsim.seeds=1
 * </pre>
 */
@ExtendWith(QuietLog.class)
@Tag("search")
class CoordinationSimulationTest {
  private static final int SEEDS = 8;

  /** A change of timing may move a rare situation out of the first seeds. */
  private static final int EXTRA_SEEDS_MAX = 40;

  @Test
  void everyRuleHoldsAndEverySituationIsReached() {
    long first = Long.getLong("sim.firstSeed", 1);
    long end = first + Long.getLong("sim.seeds", SEEDS);
    Set<Mark> missing = EnumSet.allOf(Mark.class);
    if (end - first < SEEDS) {
      missing.clear();
    }
    for (long seed = first; seed < end + (missing.isEmpty() ? 0 : EXTRA_SEEDS_MAX); seed++) {
      CoordinationWorkload.Result result = CoordinationWorkload.run(seed);
      if (result.rule() != null) {
        throw new AssertionError(
            format("repeat with -Dsim.firstSeed=%d -Dsim.seeds=1: %s", seed, result.report()));
      }
      missing.removeAll(result.marks().keySet());
    }
    assertThat(missing).as("the situations that no run has reached").isEmpty();
  }

  @Test
  void seedDeterminesTheRun() {
    assertThat(CoordinationWorkload.run(1)).isEqualTo(CoordinationWorkload.run(1));
  }
}
