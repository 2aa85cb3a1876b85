package io.vertxraft.app.impl.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class ArraySpaceTest {
  private static final int MIB = 1 << 20;

  @Test
  void aRowThatTakesWholeRegionsCountsWithMostOfThem() {
    assertThat(530_000 + ArraySpace.padding(530_000, MIB)).isCloseTo(MIB * 4L / 5, within(1L));
    assertThat(MIB + ArraySpace.padding(MIB, MIB)).isCloseTo(2 * MIB * 4L / 5, within(1L));
  }

  @Test
  void otherRowsCountWithTheirLength() {
    assertThat(ArraySpace.padding(500_000, MIB)).isZero();
    assertThat(ArraySpace.padding(900_000, MIB)).isZero();
    assertThat(ArraySpace.padding(530_000, 2 * MIB)).isZero();
    assertThat(ArraySpace.padding(530_000, 0)).isZero();
  }
}
