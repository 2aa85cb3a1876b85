package io.vertxraft.grpc;

import static io.vertxraft.grpc.PollCredit.WINDOW_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PollCreditTest {
  private final PollCredit credit = new PollCredit();

  private int shortWaitsUntilItPays() {
    int waits = 0;
    for (; !credit.pays() && waits < 100_000; waits++) {
      credit.waited(WINDOW_NANOS, 1);
    }
    return waits;
  }

  private void callWithoutPauses() {
    for (int i = 0; i < 1_000; i++) {
      credit.waited(WINDOW_NANOS, 1);
    }
  }

  @Test
  void callsInCloseSuccessionStartThePollingAfterAnyIdleTime() {
    for (int i = 0; i < 1_000; i++) {
      credit.waited(Long.MAX_VALUE, 1);
    }

    assertThat(shortWaitsUntilItPays()).isBetween(16, 64);
  }

  @Test
  void aCallerThatPausesNeverCausesAPoll() {
    for (int call = 0; call < 1_000; call++) {
      credit.waited(TimeUnit.MILLISECONDS.toNanos(1), 1);
      for (int i = 0; i < 3; i++) {
        credit.waited(0, 1);
        assertThat(credit.pays()).isFalse();
      }
    }
  }

  @Test
  void oneLongWaitDoesNotEndThePollingButAFewDo() {
    callWithoutPauses();

    credit.waited(WINDOW_NANOS + 1, 1);
    assertThat(credit.pays()).isTrue();
    for (int i = 0; i < 3; i++) {
      credit.waited(WINDOW_NANOS + 1, 1);
    }
    assertThat(credit.pays()).isFalse();
  }

  @Test
  void batchesEndThePolling() {
    callWithoutPauses();

    for (int i = 0; i < 4; i++) {
      credit.waited(0, 16);
    }

    assertThat(credit.pays()).isFalse();
  }

  @Test
  void losingTheCpuSuspendsThePollingInProportionUpToALimit() {
    callWithoutPauses();
    credit.yielded(WINDOW_NANOS);
    assertThat(credit.pays()).isTrue();

    credit.yielded(TimeUnit.MILLISECONDS.toNanos(3));
    credit.waited(WINDOW_NANOS + 1, 1);
    assertThat(shortWaitsUntilItPays()).isBetween(1_400, 1_600);

    credit.yielded(TimeUnit.HOURS.toNanos(1));
    assertThat(shortWaitsUntilItPays()).isEqualTo(10_001);
  }
}
