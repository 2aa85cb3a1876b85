package io.vertxraft.impl.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.impl.process.Collector;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateBudgetTest {
  private static final long MIB = 1 << 20;

  @Test
  void aHeapOfTwiceTheStatePlusTheQueuesSufficesWithEveryCollector() {
    for (long state = MIB; state < 256 * 1024 * MIB; state += state / 8) {
      // The parallel collector does not report one survivor space, a 24th of the heap.
      long reported = (2 * state + 256 * MIB) / 24 * 23;
      assertThat(StateBudget.ofHeap(reported, Collector.OTHER))
          .isBetween(state, reported / 100 * 53);
    }
  }

  @Test
  void theImportOfTheManualFitsWhatTheSerialCollectorReportsOfItsHeap() {
    assertThat(StateBudget.ofHeap(494 * MIB, Collector.OTHER)).isGreaterThan(216 * MIB);
  }

  @Test
  void aSmallHeapKeepsThreeQuartersFreeAndAnUnknownOneHasNoLimit() {
    assertThat(StateBudget.ofHeap(128 * MIB, Collector.OTHER)).isEqualTo(32 * MIB);
    assertThat(StateBudget.ofHeap(-1, Collector.OTHER)).isZero();
  }

  /** A row counts with its length, or above 512 KiB with four fifths of a power of two. */
  @ParameterizedTest
  @CsvSource({
    "ZGC, 120, 257, 2048",
    "ZGC, 250, 819, 2048",
    "ZGC, 500, 1638, 2048",
    "SHENANDOAH, 500, 129, 256",
    "SHENANDOAH, 2000, 257, 512",
    "OTHER, 2000, 819, 1024"
  })
  void theRowsThatACollectorStoresWorstLeaveAThirdOfTheHeapFree(
      Collector collector, long heapMib, long countedKib, long takenKib) {
    long rows = StateBudget.ofHeap(heapMib * MIB, collector) / (countedKib << 10);

    assertThat(rows * (takenKib << 10)).isBetween(heapMib * MIB / 4, heapMib * MIB / 3 * 2);
  }

  @ParameterizedTest
  @CsvSource({
    "100, 0, 0",
    "100, 500, 100",
    "100, 5120, 1024",
    "100, 5130, 1024",
    "100, 2000000, 131072",
    "200000, 2000000, 200000"
  })
  void theTotalLimitFollowsFromTheVolume(long heapMib, long volumeMib, long totalMib) {
    assertThat(StateBytes.limits(heapMib * MIB, volumeMib * MIB))
        .isEqualTo(new StateBytes(heapMib * MIB, totalMib * MIB));
  }
}
