package io.vertxraft.tools.endurance.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.RaftException.Rejected;
import org.junit.jupiter.api.Test;

class EventReaderTest {
  @Test
  void each_key_may_begin_at_any_index() {
    EventReader reader = readerOf(7, 8);
    reader.read(new AppStore.Changed("other", 3));

    assertThat(reader.report().getString("eventFault")).isNull();
    assertThat(reader.report().getLong("eventsRead")).isEqualTo(3);
  }

  @Test
  void a_gap_or_a_repetition_is_reported() {
    assertThat(readerOf(1, 3, 4).report().getString("eventFault"))
        .isEqualTo("event 3 of k follows event 1");
    assertThat(readerOf(1, 1, 2).report().getString("eventFault"))
        .isEqualTo("event 1 of k follows event 1");
  }

  @Test
  void a_timeout_is_retried_only_before_the_first_event() {
    Rejected timeout = new Rejected(Rejected.Reason.TIMEOUT, "late", null);
    EventReader reader = new EventReader();

    reader.failed(timeout, () -> reader.read(new AppStore.Changed("k", 1)));
    assertThat(reader.report().getString("eventFault")).isNull();
    assertThat(reader.report().getLong("eventsRead")).isEqualTo(1);

    reader.failed(timeout, () -> {});
    assertThat(reader.report().getString("eventFault")).contains("late");
  }

  private static EventReader readerOf(long... indexes) {
    EventReader reader = new EventReader();
    for (long index : indexes) {
      reader.read(new AppStore.Changed("k", index));
    }
    return reader;
  }
}
