package io.vertxraft.impl.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class FullCollectionsTest {
  private final Queue<Runnable> started = new ArrayDeque<>();
  private long now = -5_000;

  @Test
  void collections_take_at_most_one_percent_of_the_time() {
    FullCollections collections = new FullCollections(() -> now += 10, () -> now, started::add);
    collections.begin();
    collections.begin();
    started.remove().run();

    now += 989;
    collections.begin();
    assertThat(started).isEmpty();

    now += 1;
    collections.begin();
    assertThat(started).hasSize(1);
  }
}
