package io.vertxraft.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.PauseReason;
import io.vertxraft.runtime.ManualScheduler;
import io.vertxraft.runtime.meters.PauseMeter;
import io.vertxraft.runtime.meters.PauseMeter.Pause;
import io.vertxraft.spi.ProcessUse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("a member notices that it has stood still, and finds out why")
class PauseMeterTest {
  private static final long MS = 1_000_000;

  private final ManualScheduler scheduler = new ManualScheduler();
  private final List<Pause> pauses = new ArrayList<>();
  private final PauseMeter meter = new PauseMeter(scheduler, 100 * MS, pauses::add);

  private void used(long stoppedMs, long collectorMs, long cpuWaitMs) {
    scheduler.uses(new ProcessUse(5, 1, 2, 3, 4, stoppedMs, collectorMs, cpuWaitMs));
  }

  @BeforeEach
  void start() {
    used(1_000, 2_000, 3_000);
    meter.start();
  }

  @ParameterizedTest
  @CsvSource({
    "350, 340, 5, COLLECTOR",
    "350, 10, 330, CPU",
    "350, 0, 0, STOPPED",
    "0, 0, 0, EVENT_LOOP",
  })
  void theReasonNamesTheCauseOfThePause(
      long stoppedMs, long collectorMs, long cpuWaitMs, PauseReason reason) {
    scheduler.advance(100 * MS);
    scheduler.advance(450 * MS);
    // The others of the process wake up after this member.
    used(1_000 + stoppedMs, 2_000 + collectorMs, 3_000 + cpuWaitMs);
    assertThat(pauses).isEmpty();
    scheduler.advance(100 * MS);
    assertThat(pauses).extracting(Pause::reason).containsExactly(reason);
    assertThat(pauses).extracting(Pause::ms).containsExactly(350L);
  }

  @Test
  void aPauseIsNoticedBeforeItIsExplained() {
    long resumedAt = scheduler.nanoTime() + 450 * MS;
    assertThat(meter.noticed(resumedAt)).extracting(Pause::ms).containsExactly(350L);
    scheduler.advance(450 * MS);
    assertThat(pauses).isEmpty();
    assertThat(meter.noticed(resumedAt)).extracting(Pause::ms).containsExactly(350L);
  }

  @Test
  void theCauseOfOnePauseIsNotReusedForTheNext() {
    scheduler.advance(450 * MS);
    used(1_350, 2_340, 3_000);
    scheduler.advance(450 * MS);
    used(1_700, 2_340, 3_340);
    scheduler.advance(100 * MS);
    assertThat(pauses)
        .extracting(Pause::reason)
        .containsExactly(PauseReason.COLLECTOR, PauseReason.CPU);
  }

  @Test
  void aTimerThatIsALittleLateIsNothing() {
    for (int i = 0; i < 100; i++) {
      scheduler.advance(190 * MS);
    }
    assertThat(pauses).isEmpty();
  }

  @Test
  void onlyTheLastTwentySecondsCount() {
    scheduler.advance(1_000 * MS);
    scheduler.advance(100 * MS);
    assertThat(meter.recent(scheduler.nanoTime())).hasSize(1);
    assertThat(meter.recent(scheduler.nanoTime() + 21_000 * MS)).isEmpty();
  }

  @Test
  void aStoppedMeterTakesNoSamples() {
    meter.stop();
    assertThat(scheduler.pending()).isZero();
  }
}
