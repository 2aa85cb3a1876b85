package io.vertxraft.examples.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.examples.kv.KvState.Entry;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KvChecksumTest {
  private static KvState put(KvState state, String name, String value, long index, long term) {
    KvKey key = KvKey.of(name);
    return state.with(key, state.get(key), Entry.of(key, Buffer.buffer(value), index, term));
  }

  @Test
  void the_checksum_depends_on_the_entries_and_not_on_their_history() {
    Random random = new Random(1);
    KvState state = KvState.EMPTY;
    for (int index = 1; index <= 5_000; index++) {
      KvKey key = KvKey.of("k" + random.nextInt(300));
      state =
          random.nextInt(3) == 0
              ? state.with(key, state.get(key), null)
              : put(state, key.toString(), "v" + random.nextInt(5), index, 1);
    }

    KvState rebuilt = KvState.EMPTY;
    for (var entry : state.entries().descendingMap().entrySet()) {
      Entry stored = entry.getValue();
      rebuilt =
          put(
              rebuilt,
              entry.getKey().toString(),
              stored.value().toString(UTF_8),
              stored.index(),
              stored.term());
    }

    assertThat(rebuilt.checksum()).isEqualTo(state.checksum()).isNotZero();
  }

  @Test
  void every_part_of_an_entry_counts() {
    KvState base = put(KvState.EMPTY, "b", "y", 2, 1);
    List<KvState> states =
        List.of(
            base,
            put(base, "a", "x", 1, 1),
            put(base, "c", "x", 1, 1),
            put(base, "a", "z", 1, 1),
            put(base, "a", "x", 3, 1),
            put(base, "a", "x", 1, 3),
            put(base, "ax", "", 1, 1),
            put(put(KvState.EMPTY, "b", "x", 2, 1), "a", "y", 1, 1));

    assertThat(states).extracting(KvState::checksum).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 16_383, 16_384, 16_385, 32_768, 1 << 20})
  void a_value_is_stored_in_small_chunks_without_changing_its_content_or_size(int length) {
    byte[] value = new byte[length];
    new Random(length).nextBytes(value);
    KvKey key = KvKey.of("key");

    Entry entry = Entry.of(key, Buffer.buffer(value), 17, 3);

    assertThat(entry.value().getBytes()).isEqualTo(value);
    assertThat(KvState.size(key, entry)).isEqualTo(3 + length + 128);
    assertThat(entry.head().length).isLessThanOrEqualTo(Entry.CHUNK_BYTES);
    assertThat(Arrays.asList(entry.tail())).allMatch(chunk -> chunk.length <= Entry.CHUNK_BYTES);
  }

  /** The expected value was computed over the value as one array. */
  @Test
  void chunks_do_not_change_the_definition() {
    assertThat(put(KvState.EMPTY, "key", "0123456789".repeat(5_000), 17, 3).checksum())
        .isEqualTo(0x39593a799de0c162L);
  }

  /** Members of different releases compare this value during a rolling upgrade. */
  @Test
  void the_definition_is_stable() {
    assertThat(put(KvState.EMPTY, "key", "value", 17, 3).checksum()).isEqualTo(0x2531b637463fcab2L);
  }
}
