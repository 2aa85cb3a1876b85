package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ListingQueueTest {
  private final ListingQueue queue = new ListingQueue(2_000);
  private final List<Promise<String>> reads = new ArrayList<>();

  private Future<String> list(boolean abandoned) {
    return queue.run(1_000, () -> abandoned, () -> Future.future(reads::add));
  }

  @Test
  void listings_beyond_the_limit_wait_unless_their_client_has_left() {
    List<Future<String>> pages = List.of(list(false), list(false), list(true), list(false));
    assertThat(reads).hasSize(2);

    reads.get(0).complete("first");
    reads.get(2).complete("last");

    assertThat(reads).hasSize(3);
    assertThat(pages.get(3).result()).isEqualTo("last");
  }

  @Test
  void waiting_listings_fail_with_a_running_one_and_hold_nothing() {
    List<Future<String>> pages = List.of(list(false), list(false), list(false));

    reads.get(0).fail("no leader");

    assertThat(pages.get(2).cause()).hasMessage("no leader");
    assertThat(List.of(list(false), list(false))).noneMatch(Future::isComplete);
    assertThat(reads).hasSize(3);
  }
}
