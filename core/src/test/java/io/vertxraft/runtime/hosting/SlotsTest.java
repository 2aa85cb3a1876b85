package io.vertxraft.runtime.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SlotsTest {
  private final Slots slots = new Slots(2);
  private final List<String> started = new ArrayList<>();

  private Slots.Ticket ticket(String name) {
    return slots.ticket(Runnable::run, () -> started.add(name));
  }

  @Test
  void anExclusiveTaskWaitsForTheEarlierOnesAndHoldsBackTheLaterOnes() {
    Slots.Ticket first = ticket("first");
    Slots.Ticket alone = ticket("alone");
    first.enter();
    alone.enterAlone();
    List.of("a", "b", "c").forEach(name -> ticket(name).enter());
    assertThat(started).containsExactly("first");

    first.release();
    assertThat(started).containsExactly("first", "alone");

    alone.release();
    assertThat(started).containsExactly("first", "alone", "a", "b");
  }
}
