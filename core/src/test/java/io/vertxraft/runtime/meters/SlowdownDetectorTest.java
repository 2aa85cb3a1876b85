package io.vertxraft.runtime.meters;

import static io.vertxraft.impl.text.Text.format;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("what is slow is told by what is usual")
class SlowdownDetectorTest implements SlowdownDetector.Listener {
  private static final long MS = 1_000_000;

  private final SlowdownDetector meter = new SlowdownDetector();
  private final List<String> told = new ArrayList<>();
  private long second;

  @Override
  public void slow(long sinceNanos, long nanos, long usualNanos) {
    told.add(
        format(
            "slow since %d: %d, not %d", sinceNanos / (1_000 * MS), nanos / MS, usualNanos / MS));
  }

  @Override
  public void normal(long sinceNanos, long untilNanos, long nanos, long usualNanos) {
    told.add(
        format(
            "normal since %d: was %d, not %d",
            untilNanos / (1_000 * MS), nanos / MS, usualNanos / MS));
  }

  private void seconds(int count, long eachMs) {
    for (int i = 0; i < count; i++) {
      meter.add(eachMs * MS);
      look(0);
    }
  }

  private void look(long oldestMs) {
    second++;
    meter.look(oldestMs * MS, second * 1_000 * MS, this);
  }

  @Test
  void beginAndEndAreReportedOnce() {
    seconds(20, 27);
    seconds(10, 200);
    seconds(10, 30);
    assertThat(told)
        .containsExactly("slow since 20: 200, not 27", "normal since 30: was 200, not 27");
  }

  @Test
  void oneSlowSecondIsNotASlowdown() {
    seconds(20, 27);
    seconds(1, 900);
    seconds(20, 27);
    assertThat(told).isEmpty();
  }

  @Test
  void aCompleteStallIsASlowdown() {
    seconds(20, 1);
    look(400);
    look(1_400);
    assertThat(told).containsExactly("slow since 20: 1400, not 1");
    assertThat(meter.slowNanos(second * 1_000 * MS)).isPositive();
  }

  @Test
  void nothingIsKnownToBeUsualAtFirst() {
    seconds(3, 500);
    assertThat(meter.usualNanos()).isZero();
    seconds(30, 20);
    assertThat(told).isEmpty();
  }

  @Test
  void aLastingSlowdownBecomesTheBaseline() {
    seconds(20, 10);
    seconds(700, 200);
    assertThat(told).hasSize(2);
    assertThat(meter.usualNanos()).isEqualTo(200 * MS);
  }
}
