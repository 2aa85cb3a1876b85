package io.vertxraft.runtime.host.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Which relayed calls a host takes for duplicates. */
class SeenCallsTest {
  private final SeenCalls seen = new SeenCalls();

  @Test
  void a_call_is_new_once_per_sender_in_any_order() {
    assertThat(
            List.of(
                seen.add(1, 10), seen.add(1, 12), seen.add(1, 11), seen.add(1, 9), seen.add(2, 10)))
        .containsOnly(true);
    assertThat(
            List.of(
                seen.add(1, 9), seen.add(1, 10), seen.add(1, 11), seen.add(1, 12), seen.add(2, 10)))
        .containsOnly(false);
  }

  @Test
  void the_window_moves_and_refuses_what_it_has_forgotten() {
    for (long id = 1; id <= 3 * SeenCalls.WINDOW; id++) {
      assertThat(seen.add(1, id)).isTrue();
    }
    long far = 100L * SeenCalls.WINDOW;

    assertThat(seen.add(1, far)).isTrue();
    assertThat(seen.add(1, far - SeenCalls.WINDOW + 1)).isTrue();
    assertThat(seen.add(1, far - SeenCalls.WINDOW - 1)).isFalse();
    assertThat(seen.add(1, 5)).isFalse();
  }
}
