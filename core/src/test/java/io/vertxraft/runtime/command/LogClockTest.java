package io.vertxraft.runtime.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The time by which a leader lets sessions grow older. */
class LogClockTest {
  private static final long MS = 1_000_000;

  private static final long GAP = 500 * MS;

  private final LogClock clock = new LogClock();

  @Test
  void itContinuesFromTheTimeOfTheSessions() {
    clock.restart(5_000, 0);
    assertThat(clock.nowMs(5_000, 10 * MS, GAP)).isEqualTo(5_010);
  }

  /** After a restart the log of before is applied while the new leader leads already. */
  @Test
  void itContinuesFromTheTimeOfEntriesAppliedLater() {
    clock.restart(0, 0);
    assertThat(clock.nowMs(90_000, 10 * MS, GAP)).isEqualTo(90_000);
    assertThat(clock.nowMs(90_000, 30 * MS, GAP)).isEqualTo(90_020);
  }

  @Test
  void aPauseCountsOnlyUpToTheLongestGap() {
    clock.restart(5_000, 0);
    assertThat(clock.nowMs(5_000, 30_000 * MS, GAP)).isEqualTo(5_500);
    assertThat(clock.nowMs(5_000, 30_100 * MS, GAP)).isEqualTo(5_600);
  }

  @Test
  void fractionsOfAMillisecondAddUp() {
    clock.restart(0, 0);
    for (int i = 1; i < 1_000; i++) {
      clock.nowMs(0, i * MS / 10, GAP);
    }
    assertThat(clock.nowMs(0, 100 * MS, GAP)).isEqualTo(100);
  }

  @Test
  void itNeverDecreases() {
    clock.restart(5_000, 0);
    assertThat(clock.nowMs(5_000, 100 * MS, GAP)).isEqualTo(5_100);
    assertThat(clock.nowMs(5_050, 100 * MS, GAP)).isEqualTo(5_100);
  }
}
