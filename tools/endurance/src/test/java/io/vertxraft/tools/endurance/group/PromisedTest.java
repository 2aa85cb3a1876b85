package io.vertxraft.tools.endurance.group;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PromisedTest {
  @Test
  void a_late_group_is_reported() {
    Promised promised = new Promised(1_000, 10, 0);

    assertThat(promised.judge(1_900)).isNull();
    assertThat(promised.judge(10_000)).isNull();
    assertThat(promised.judge(10_001))
        .isEqualTo("no write was acknowledged for 10001 ms; the limit is 10000 ms");
  }

  @Test
  void a_group_that_holds_much_has_the_time_to_load_it() {
    Promised much = new Promised(500, 10, 200_000_000);

    assertThat(much.serviceMs()).isEqualTo(5_000 + 40_000);
    assertThat(much.readyMs()).isEqualTo(20_000 + 40_000);
  }
}
