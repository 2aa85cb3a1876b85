package io.vertxraft.server.impl.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.server.impl.http.ConnectionLimit.Place;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectionLimitTest {
  private static final int MAX = 1_000;

  private final List<String> told = new ArrayList<>();
  private final List<Integer> closed = new ArrayList<>();
  private final ConnectionLimit limit =
      new ConnectionLimit(MAX, (level, line) -> told.add(level + " " + line));

  @Test
  void the_log_says_once_who_is_turned_away_and_once_that_it_is_over() {
    Place legitimate = arrives(-1, "10.0.0.1");
    limit.begins(legitimate, true, () -> true);
    List<Place> leaked = new ArrayList<>();
    for (int i = 0; i < MAX + 100; i++) {
      leaked.add(arrives(i, "10.0.0.7"));
      limit.look();
    }

    assertThat(closed).hasSize(101).startsWith(0, 1, 2).doesNotContain(-1);
    assertThat(told)
        .containsExactly(
            "WARNING 1000 HTTP connections are open, the limit of --http-connections-max, 999"
                + " of them from 10.0.0.7: closing the longest-idle connections");

    limit.look();
    limit.look();
    assertThat(told).as("as many are there still").hasSize(1);

    leaked.forEach(limit::left);
    limit.look();
    limit.look();
    assertThat(told)
        .hasSize(2)
        .last()
        .isEqualTo(
            "INFO HTTP connections are below --http-connections-max again; 101 idle ones were"
                + " closed");
  }

  @Test
  void busy_clients_leave_room_for_whoever_looks_after_the_member() {
    for (int i = 0; i < MAX; i++) {
      assertThat(limit.begins(arrives(i, "10.0.0.1"), true, () -> false)).isTrue();
    }

    Place check = arrives(MAX, "10.0.0.2");
    assertThat(limit.begins(check, false, () -> false)).isTrue();
    assertThat(limit.begins(arrives(MAX + 1, "10.0.0.1"), true, () -> false)).isFalse();
    assertThat(limit.begins(arrives(MAX + 2, "10.0.0.1"), true, () -> false)).isFalse();

    assertThat(closed).isEmpty();
    assertThat(told)
        .singleElement()
        .asString()
        .startsWith("WARNING 1002 HTTP connections are open, 1001 of them from 10.0.0.1, and");
  }

  @Test
  void there_are_never_more_than_the_limit_and_the_reserve() {
    int all = MAX + ConnectionLimit.RESERVED;
    for (int i = 0; i < all; i++) {
      boolean isAnswered = i == 500 || i == 400;
      limit.begins(arrives(i, "10.0.0.1"), false, () -> isAnswered);
    }

    limit.begins(arrives(all, "10.0.0.1"), false, () -> false);
    limit.begins(arrives(all + 1, "10.0.0.1"), false, () -> false);
    arrives(all + 2, "10.0.0.1");

    assertThat(closed).as("idle ones first, then who comes").containsExactly(400, 500, all + 2);
    assertThat(limit.size()).isEqualTo(all);
  }

  private Place arrives(int number, String peer) {
    return limit.arrived(peer, () -> closed.add(number));
  }
}
