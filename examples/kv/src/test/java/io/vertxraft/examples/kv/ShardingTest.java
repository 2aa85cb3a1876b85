package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShardingTest {
  /** Computed with zlib. Stored keys depend on these values. */
  @ParameterizedTest
  @CsvSource({
    "greeting, 11, 0, 1195",
    "a/b, 12, 2, 28",
    "user:42, 6, 4, 3462",
    "Grüße, 1, 2, 113",
    "123456789, 6, 5, 2342"
  })
  void keys_have_fixed_shards(String key, int of16, int of7, int of4096) {
    assertThat(new Sharding(16).shardOf(KvKey.of(key))).isEqualTo(of16);
    assertThat(new Sharding(7).shardOf(KvKey.of(key))).isEqualTo(of7);
    assertThat(new Sharding(4096).shardOf(KvKey.of(key))).isEqualTo(of4096);
  }

  @ParameterizedTest
  @CsvSource({
    "1, 0, shard-0-of-1",
    "10, 9, shard-9-of-10",
    "11, 3, shard-03-of-11",
    "4096, 28, shard-0028-of-4096"
  })
  void shards_have_fixed_group_ids(int shards, int shard, String groupId) {
    assertThat(new Sharding(shards).groupId(shard)).isEqualTo(groupId);
  }

  @ParameterizedTest
  @CsvSource({"3", "16", "64", "100"})
  void numbered_keys_spread_evenly(int shards) {
    int[] counts = new int[shards];
    for (int i = 0; i < 1_000 * shards; i++) {
      counts[new Sharding(shards).shardOf(KvKey.of("user:" + i))]++;
    }

    assertThat(IntStream.of(counts)).allMatch(count -> count > 850 && count < 1_150);
  }

  @Test
  void counts_and_shards_out_of_range_are_refused() {
    assertThatThrownBy(() -> new Sharding(0)).hasMessage("shards is 0; expected 1 to 4096");
    assertThatThrownBy(() -> new Sharding(4).groupId(4)).hasMessage("shard is 4; expected 0 to 3");
  }
}
