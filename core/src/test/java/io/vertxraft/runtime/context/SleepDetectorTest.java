package io.vertxraft.runtime.context;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A clock that stands still while the machine sleeps, and one that goes on. */
class SleepDetectorTest {
  private long monotonicNanos = 77;
  private long wallMillis = 1_700_000_000_000L;
  private long pauseNanos;

  private final SleepDetector gap = new SleepDetector(this::readNanos, () -> wallMillis);

  private long readNanos() {
    monotonicNanos += pauseNanos;
    pauseNanos = 0;
    return monotonicNanos;
  }

  private void pass(long millis) {
    monotonicNanos += millis * 1_000_000;
    wallMillis += millis;
  }

  @Test
  void no_sleep_is_detected_while_both_clocks_advance() {
    long epoch = gap.epoch();
    for (int i = 0; i < 1_000; i++) {
      pass(i);
      monotonicNanos += i;
      assertThat(gap.epoch()).isEqualTo(epoch);
    }
  }

  @Test
  void a_sleep_begins_a_new_epoch_once() {
    long before = gap.epoch();
    wallMillis += 2_000;
    long after = gap.epoch();
    assertThat(after).isNotEqualTo(before);
    pass(5_000);
    assertThat(gap.epoch()).isEqualTo(after);
  }

  @Test
  void a_wall_clock_that_is_set_back_begins_one_too_so_that_it_hides_no_sleep() {
    long before = gap.epoch();
    wallMillis += 2_000;
    wallMillis -= 3_000;
    assertThat(gap.epoch()).isNotEqualTo(before);
  }

  @Test
  void a_thread_that_waits_while_it_reads_the_clocks_reads_them_again() {
    long epoch = gap.epoch();
    pass(10);
    pauseNanos = 40_000_000;
    wallMillis += 40;
    assertThat(gap.epoch()).isEqualTo(epoch);
  }
}
