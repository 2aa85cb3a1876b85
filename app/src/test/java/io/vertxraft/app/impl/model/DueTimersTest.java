package io.vertxraft.app.impl.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.app.impl.model.Timers.Timer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DueTimersTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theDueTimersAreCountedWhileTheyFire(boolean isPersistent) {
    Timers timers = new Timers(isPersistent);
    for (int id = 1; id <= 10; id++) {
      timers.add(new Timer(id, 100 * id, 1, "tick", new byte[0]));
    }

    timers.pollDue(600);
    timers.pollDue(600);
    assertThat(timers.dueAt(600)).isEqualTo(4);
    assertThat(timers.fired()).isEqualTo(2);

    for (int id = 3; id <= 6; id++) {
      timers.remove(id);
    }
    assertThat(timers.pollDue(600)).isNull();
    assertThat(timers.dueAt(600)).isZero();
    timers.pollDue(900);
    assertThat(timers.dueAt(900)).isEqualTo(2);
  }
}
