package io.vertxraft.app.impl.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class ArraySpaceTest {
  private static final int MIB = 1 << 20;

  private static long counted(int length) {
    return length + ArraySpace.padding(new byte[length]);
  }

  @Test
  void aRowCountsWithMostOfWhatItTakesWithRegionsOfAnySize() {
    for (int length = MIB / 2; length < 20 * MIB; length += length / 7) {
      for (long region = MIB; region <= 32 * MIB; region *= 2) {
        long size = length + 16L;
        long taken = size <= region / 2 ? size : (size + region - 1) / region * region;
        assertThat(counted(length)).isGreaterThanOrEqualTo(taken * 4 / 5);
      }
    }
    assertThat(counted(530_000)).isCloseTo(MIB * 4L / 5, within(1L));
    assertThat(counted(MIB)).isCloseTo(2 * MIB * 4L / 5, within(1L));
  }

  @Test
  void otherRowsCountWithTheirLength() {
    assertThat(counted(500_000)).isEqualTo(500_000);
    assertThat(counted(900_000)).isEqualTo(900_000);
    assertThat(counted(MIB - 16)).isEqualTo(MIB - 16);
  }
}
