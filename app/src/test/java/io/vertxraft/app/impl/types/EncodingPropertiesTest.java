package io.vertxraft.app.impl.types;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.rows.KeyBytes;
import io.vertxraft.impl.rows.RowFiles;
import io.vertxraft.impl.rows.RowIndex;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Seeded properties of the encoding, and fuzzing of its decoders. */
@Tag("integration")
class EncodingPropertiesTest {
  private static final int ROUNDS = 200 * Integer.getInteger("noise.seeds", 25);

  private final Random random = new Random(1);

  static List<SampleValues.Keys<?>> keys() {
    return SampleValues.KEYS;
  }

  @ParameterizedTest
  @MethodSource("keys")
  <K> void encodedKeysHaveTheOrderOfTheKeys(SampleValues.Keys<K> keys) {
    KeyType type = SampleValues.keyType(keys.type());
    for (int i = 0; i < ROUNDS; i++) {
      K one = keys.random().apply(random);
      K other = keys.random().apply(random);
      byte[] bytes = type.encode(one);
      assertThat(Integer.signum(Arrays.compareUnsigned(bytes, type.encode(other))))
          .as("%s and %s", one, other)
          .isEqualTo(Integer.signum(keys.order().compare(one, other)));
      assertThat(keys.order().compare(one, keys.type().cast(type.decode(bytes)))).isZero();
    }
  }

  static List<Function<Random, Object>> values() {
    return List.of(SampleValues::value, SampleValues::ordinary);
  }

  @ParameterizedTest
  @MethodSource("values")
  void aValueIsReadAsItWasWritten(Function<Random, Object> values) {
    ValueType type = SampleValues.valueType(values.apply(random).getClass());
    for (int i = 0; i < ROUNDS; i++) {
      Object value = values.apply(random);
      byte[] bytes = type.encode(value);
      Object read = type.decode(bytes);
      assertThat(read).isEqualTo(value);
      assertThat(type.encode(read)).as("the order of hash tables has no effect").isEqualTo(bytes);
    }
  }

  @ParameterizedTest
  @MethodSource("values")
  void aCorruptValueIsReadOrRefused(Function<Random, Object> values) {
    ValueType type = SampleValues.valueType(values.apply(random).getClass());
    int refused = 0;
    for (int i = 0; i < 2 * ROUNDS; i++) {
      refused += refusals(type.encode(values.apply(random)), type::decode);
    }
    assertThat(refused).isBetween(ROUNDS, 2 * ROUNDS - 1);
  }

  @ParameterizedTest
  @MethodSource("keys")
  void aCorruptKeyIsReadOrRefused(SampleValues.Keys<?> keys) {
    KeyType type = SampleValues.keyType(keys.type());
    int refused = 0;
    for (int i = 0; i < ROUNDS / 5; i++) {
      refused += refusals(type.encode(keys.random().apply(random)), KeyBytes::parts);
    }
    assertThat(refused).isPositive();
  }

  @Test
  void aCorruptRowFileIsReadOrRefused() {
    Buffer file = Buffer.buffer();
    for (long key = 0; key < 6; key++) {
      RowFiles.append(Map.entry(new KeyBytes().add(key % 3).toArray(), new byte[] {'1'}), file);
    }
    List<RowIndex.Container> containers =
        List.of(
            new RowIndex.Container("a", 3, List.of()), new RowIndex.Container("b", 3, List.of()));
    Consumer<byte[]> read =
        bytes -> {
          List<String> owners = new ArrayList<>();
          RowFiles files =
              new RowFiles(
                  new RowIndex(containers, Map.of()), (of, key, value) -> owners.add(of.name()));
          files.read("file", bytes);
          files.end();
          assertThat(owners).containsExactly("a", "a", "a", "b", "b", "b");
        };
    read.accept(file.getBytes());
    int refused = 0;
    for (int i = 0; i < ROUNDS; i++) {
      refused += refusals(file.getBytes(), read);
    }
    assertThat(refused).isGreaterThan(ROUNDS / 2);
  }

  /** Returns 1 if a mutation of the bytes is refused. Any other exception fails the test. */
  private int refusals(byte[] bytes, Consumer<byte[]> decoder) {
    int at = random.nextInt(bytes.length);
    int other = random.nextInt(bytes.length);
    Buffer mutated = Buffer.buffer(Arrays.copyOf(bytes, at));
    switch (random.nextInt(4)) {
      case 0 -> mutated.appendBytes(bytes, other, bytes.length - other);
      case 1 -> mutated.appendByte(bytes[other]).appendBytes(bytes, at + 1, bytes.length - at - 1);
      case 2 ->
          mutated.appendByte((byte) random.nextInt()).appendBytes(bytes, at, bytes.length - at);
      default -> mutated.appendByte((byte) random.nextInt());
    }
    try {
      decoder.accept(mutated.getBytes());
      return 0;
    } catch (IllegalArgumentException expected) {
      return 1;
    }
  }
}
