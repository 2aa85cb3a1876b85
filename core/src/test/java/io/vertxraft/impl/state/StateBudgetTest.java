package io.vertxraft.impl.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StateBudgetTest {
  private static final long MIB = 1 << 20;

  @Test
  void aHeapOfTwiceTheStatePlusTheQueuesSufficesWithEveryCollector() {
    for (long state = MIB; state < 256 * 1024 * MIB; state += state / 8) {
      // The parallel collector does not report one survivor space, a 24th of the heap.
      long reported = (2 * state + 256 * MIB) / 24 * 23;
      assertThat(StateBudget.ofHeap(reported)).isBetween(state, reported / 100 * 53);
    }
  }

  @Test
  void theImportOfTheManualFitsWhatTheSerialCollectorReportsOfItsHeap() {
    assertThat(StateBudget.ofHeap(494 * MIB)).isGreaterThan(216 * MIB);
  }

  @Test
  void aSmallHeapKeepsThreeQuartersFreeAndAnUnknownOneHasNoLimit() {
    assertThat(StateBudget.ofHeap(128 * MIB)).isEqualTo(32 * MIB);
    assertThat(StateBudget.ofHeap(-1)).isZero();
  }
}
