package io.vertxraft.tools.harness;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PacerTest {
  @Test
  void operations_are_due_at_the_rate() {
    Pacer pacer = new Pacer(-7, 10_000);

    assertThat(pacer.due(99_000 - 7)).isZero();
    assertThat(pacer.due(100_000 - 7)).isEqualTo(1);
    assertThat(pacer.scheduledNanos(25)).isEqualTo(2_500_000 - 7);
    assertThat(new Pacer(0, 1_000_000).due(60_000_000_000L)).isEqualTo(60_000_000);
  }
}
