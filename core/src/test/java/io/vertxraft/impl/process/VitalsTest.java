package io.vertxraft.impl.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class VitalsTest {
  private final Vitals vitals = new Vitals();
  private final OutOfMemoryError exhausted = new OutOfMemoryError("Java heap space");
  private final List<Throwable> notified = new ArrayList<>();

  @Test
  void onlyALackOfMemoryCountsAndTheFirstFailureStays() {
    Exception cycle = new IllegalStateException();
    cycle.initCause(new IllegalStateException(cycle));
    vitals.failIfOutOfMemory(cycle);
    vitals.failIfOutOfMemory(new StackOverflowError());
    assertThat(vitals.failure()).isNull();

    vitals.failIfOutOfMemory(new IllegalStateException(exhausted));
    vitals.fail(new Error("later"));

    assertThat(vitals.failure()).isSameAs(exhausted);
  }

  @Test
  void aNotificationIsRepeatedUntilItHasEnoughMemory() {
    vitals.watch(
        cause -> {
          notified.add(cause);
          if (notified.size() < 3) {
            throw new OutOfMemoryError("again");
          }
        });
    vitals.inform();
    assertThat(notified).isEmpty();

    vitals.fail(exhausted);
    for (int i = 0; i < 5; i++) {
      vitals.inform();
    }

    assertThat(notified).containsExactly(exhausted, exhausted, exhausted);
  }
}
