package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.examples.kv.KvReply.KeyInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MergedListingTest {
  private final List<KvStateMachine> shards = new ArrayList<>();
  private final TreeSet<KvKey> all = new TreeSet<>();
  private final List<Runnable> inFlight = new ArrayList<>();
  private final Random random = new Random(1);
  private int keysRead;

  @ParameterizedTest
  @CsvSource({
    "1, 7, false",
    "5, 1, false",
    "5, 100, false",
    "64, 50, false",
    "64, 50, true",
    "8, 1000, true"
  })
  void pages_equal_those_of_one_sorted_map(int count, int limit, boolean skewed) {
    fill(count, 1_000, skewed);

    for (KvKey prefix : List.of(KvKey.EMPTY, KvKey.of("k1"), KvKey.of("é"), KvKey.of("none"))) {
      List<KvKey> left = all.stream().filter(key -> key.startsWith(prefix)).toList();
      KvKey after = KvKey.EMPTY;
      do {
        KvReply page = list(new KvQuery.List(prefix, after, limit));
        List<KvKey> expected = left.subList(0, Math.min(limit, left.size()));
        left = left.subList(expected.size(), left.size());

        assertThat(page.keys().stream().map(KeyInfo::key).toList()).isEqualTo(expected);
        assertThat(page.more()).isEqualTo(!left.isEmpty());
        after = expected.isEmpty() ? after : expected.get(expected.size() - 1);
      } while (!left.isEmpty());
    }
  }

  @Test
  void a_page_reads_few_more_keys_than_it_returns() {
    fill(64, 20_000, false);

    assertThat(list(new KvQuery.List(KvKey.EMPTY, KvKey.EMPTY, 1_000)).keys()).hasSize(1_000);
    assertThat(keysRead).isLessThan(3_000);
  }

  @Test
  void one_failed_shard_fails_the_page_and_ends_the_reads() {
    List<Integer> read = new ArrayList<>();
    Future<KvReply> page =
        MergedListing.list(
            100,
            new KvQuery.List(KvKey.EMPTY, KvKey.EMPTY, 10),
            (shard, query) -> {
              read.add(shard);
              return shard == 2
                  ? Future.failedFuture("no leader")
                  : Future.succeededFuture(KvReply.listing(List.of(), false));
            });

    assertThat(page.cause()).hasMessage("no leader");
    assertThat(read).containsExactly(0, 1, 2);
  }

  private void fill(int count, int keys, boolean skewed) {
    IntStream.range(0, count).forEach(shard -> shards.add(new KvStateMachine()));
    for (int i = 1; i <= keys; i++) {
      KvKey key = KvKey.of((i % 10 == 0 ? "é" : "k") + i);
      int shard = skewed && i % 7 != 0 ? 0 : new Sharding(count).shardOf(key);
      all.add(key);
      shards
          .get(shard)
          .apply(
              i,
              1,
              KvCodec.encode(
                  new KvCommand.Put(key, Buffer.buffer("v"), Condition.NONE, Long.MAX_VALUE)));
    }
  }

  /** Answers the reads in a random order. */
  private KvReply list(KvQuery.List query) {
    Future<KvReply> page =
        MergedListing.list(
            shards.size(),
            query,
            (shard, part) -> {
              KvReply reply = shards.get(shard).answer(part);
              keysRead += reply.keys().size();
              return Future.future(answer -> inFlight.add(() -> answer.complete(reply)));
            });
    while (!inFlight.isEmpty()) {
      assertThat(inFlight.size()).isLessThanOrEqualTo(MergedListing.READS_IN_FLIGHT_MAX);
      inFlight.remove(random.nextInt(inFlight.size())).run();
    }
    return page.result();
  }
}
