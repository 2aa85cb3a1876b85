package io.vertxraft.leveldb.impl.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the Java engine against a sorted map and against the native library. More random runs with
 * {@code -Dengine.seeds=100}.
 */
@Tag("integration")
class EngineTest {
  private static final int SEEDS = Integer.getInteger("engine.seeds", 2);
  private static final int BUFFER_BYTES = 64 * 1024;

  @TempDir Path directory;
  private final NavigableMap<byte[], byte[]> model = new TreeMap<>(Arrays::compareUnsigned);

  private Engine open(boolean java, int bufferBytes) throws IOException {
    return java
        ? JavaEngine.open(directory, true, bufferBytes)
        : NativeEngine.open(directory, true, bufferBytes, BUFFER_BYTES);
  }

  private static byte[] key(int group, int index) {
    return ByteBuffer.allocate(5).put((byte) (group * 60)).putInt(index).array();
  }

  private static byte[] randomKey(Random random) {
    return key(random.nextInt(4), random.nextInt(600));
  }

  private static byte[] bytes(Random random, int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  private void put(Engine engine, byte[] key, byte[] value) throws IOException {
    engine.write(batch -> batch.put(key, value));
    model.put(key, value);
  }

  private void delete(Engine engine, byte[] from, byte[] to) throws IOException {
    Map<byte[], byte[]> range = model.subMap(from, true, to, true);
    engine.write(batch -> range.keySet().forEach(batch::delete));
    range.clear();
  }

  private void assertScan(Engine engine, byte[] from, boolean orBefore, int limit)
      throws IOException {
    byte[] floor = orBefore ? model.floorKey(from) : null;
    Iterator<Map.Entry<byte[], byte[]>> expected =
        model.tailMap(floor == null ? from : floor).entrySet().iterator();
    int[] left = {limit};
    engine.scan(
        from,
        orBefore,
        false,
        (key, value) -> {
          assertThat(expected).hasNext();
          Map.Entry<byte[], byte[]> record = expected.next();
          assertThat(key).isEqualTo(record.getKey());
          assertThat(Arrays.equals(value, record.getValue())).isTrue();
          return --left[0] > 0;
        });
    assertThat(left[0] == 0 || !expected.hasNext()).as("the scan is complete").isTrue();
  }

  private void assertContent(Engine engine) throws IOException {
    assertScan(engine, key(0, 0), false, Integer.MAX_VALUE);
  }

  private List<Path> files(String suffix) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
    }
  }

  @Test
  void bothEnginesAgreeWithTheModelWhileTheyTakeTurnsOnOneDatabase() throws IOException {
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      for (int life = 0; life < 6; life++) {
        try (Engine engine = open(life % 3 != 1, BUFFER_BYTES << random.nextInt(3))) {
          assertContent(engine);
          for (int i = 0; i < 400; i++) {
            randomOperation(engine, random);
          }
        }
      }
    }
  }

  private void randomOperation(Engine engine, Random random) throws IOException {
    byte[] key = randomKey(random);
    byte[] later = key.clone();
    later[4] = (byte) Math.min(255, Byte.toUnsignedInt(key[4]) + random.nextInt(60));
    int choice = random.nextInt(100);
    if (choice < 50) {
      engine.write(
          batch -> {
            for (int i = random.nextInt(8); i >= 0; i--) {
              byte[] changed = randomKey(random);
              byte[] value = bytes(random, random.nextInt(random.nextInt(50) == 0 ? 70_000 : 300));
              batch.put(changed, value);
              model.put(changed, value);
            }
          });
    } else if (choice < 58) {
      delete(engine, key, later);
    } else if (choice < 59) {
      engine.compact(key, later);
    } else if (choice < 70) {
      assertThat(engine.get(key)).isEqualTo(model.get(key));
    } else {
      assertScan(engine, key, random.nextBoolean(), 1 + random.nextInt(20));
    }
  }

  @Test
  void deletedRecordsInDeepLevelsStayDeletedAndCompactionFreesTheirSpace() throws IOException {
    byte[] value = bytes(new Random(1), 20_000);
    for (int life = 0; life < 2; life++) {
      try (Engine engine = open(true, 1024 * 1024)) {
        for (int i = life * 800; i < (life + 1) * 800; i++) {
          put(engine, key(i % 2, i), value);
        }
      }
    }
    assertThat(levels().level(2)).isNotEmpty();
    try (Engine engine = open(true, BUFFER_BYTES)) {
      delete(engine, key(0, 0), key(1, 1_500));
      // Enough flushes to merge the tombstones into level 1, above the values that they hide.
      for (int i = 0; i < 60; i++) {
        put(engine, key(0, 0), value);
      }
      assertContent(engine);
      engine.compact(key(0, 0), key(1, 1_500));
      assertContent(engine);
    }
    assertThat(levels().all().mapToLong(table -> table.bytes).sum()).isLessThan(1_200_000);
    assertThat(files(".sst")).hasSize((int) levels().all().count());
    try (Engine engine = open(false, BUFFER_BYTES)) {
      assertContent(engine);
    }
  }

  private Levels levels() throws IOException {
    return LevelDbManifest.read(LevelDbManifest.current(directory)).levels();
  }

  @Test
  void theNativeEngineReadsLogRecordsThatEndAroundABlockBoundary() throws IOException {
    // 7 bytes of record header, 12 of batch header, 10 for type, key and lengths.
    int filling = LevelDbLogReader.BLOCK_BYTES - 29;
    for (int left = -1; left <= 8; left++) {
      try (Engine engine = open(true, BUFFER_BYTES)) {
        put(engine, key(0, left + 1), new byte[filling - left]);
        put(engine, key(1, left + 1), new byte[10]);
      }
      try (Engine engine = open(left % 2 == 0, BUFFER_BYTES)) {
        assertContent(engine);
      }
    }
  }

  @Test
  void aScanKeepsItsStateWhileTheTablesAreReplaced() throws IOException {
    try (Engine engine = open(true, 8 * 1024 * 1024)) {
      for (int i = 0; i < 300; i++) {
        put(engine, key(0, i), new byte[20_000]);
      }
      engine.compact(key(0, 0), key(1, 0));
      assertThat(files(".sst")).hasSizeGreaterThan(1);
      List<byte[]> seen = new ArrayList<>();
      engine.scan(
          key(0, 0),
          false,
          false,
          (key, value) -> {
            if (seen.isEmpty()) {
              deleteAllAndCompact(engine);
            }
            return seen.add(key);
          });
      assertThat(seen).hasSize(300);
      assertContent(engine);
    }
  }

  private void deleteAllAndCompact(Engine engine) {
    try {
      delete(engine, key(0, 0), key(1, 0));
      engine.compact(key(0, 0), key(1, 0));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void aConcurrentReaderNeverSeesAPartOfABatch() throws Exception {
    try (Engine engine = open(true, BUFFER_BYTES)) {
      CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> rewriteAllKeys(engine));
      while (!writer.isDone()) {
        Set<Integer> versions = new HashSet<>();
        List<byte[]> keys = new ArrayList<>();
        engine.scan(
            key(0, 0),
            true,
            false,
            (key, value) -> {
              versions.add(ByteBuffer.wrap(value).getInt());
              return keys.add(key);
            });
        assertThat(versions).hasSizeLessThanOrEqualTo(1);
        assertThat(keys).hasSize(20 * versions.size());
      }
      writer.get();
    }
  }

  private static void rewriteAllKeys(Engine engine) {
    try {
      for (int version = 0; version < 600; version++) {
        byte[] value = ByteBuffer.allocate(Integer.BYTES).putInt(version).array();
        engine.write(
            batch -> {
              for (int i = 0; i < 20; i++) {
                batch.put(key(0, i), value);
              }
            });
      }
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void aFlippedBitInATableIsReportedAsCorruptionOrChangesNothing() throws IOException {
    try (Engine engine = open(true, BUFFER_BYTES)) {
      for (int i = 0; i < 20; i++) {
        put(engine, key(0, i), bytes(new Random(i), 10));
      }
      engine.compact(key(0, 0), key(1, 0));
    }
    Path file = files(".sst").get(0);
    byte[] intact = Files.readAllBytes(file);
    int unnoticed = 0;
    for (int at = 0; at < intact.length; at++) {
      byte[] flipped = intact.clone();
      flipped[at] ^= (byte) (1 << (at % 8));
      Files.write(file, flipped);
      try (Cursor cells = levels().cursors(directory, key(0, 0), false).get(0)) {
        for (byte[] value : model.values()) {
          assertThat(cells.next().value).isEqualTo(value);
        }
        assertThat(cells.next()).isNull();
        unnoticed++;
      } catch (CorruptionException e) {
        assertThat(e).hasMessageContaining(file.toString());
      }
    }
    assertThat(unnoticed).as("bytes of the meta index and the footer's padding").isLessThan(55);
  }

  @Test
  void aCorruptTableStopsWritesOnceACompactionHasMetIt() throws IOException {
    try (Engine engine = open(true, BUFFER_BYTES)) {
      put(engine, key(0, 1), new byte[100]);
      engine.compact(key(0, 0), key(1, 0));
      Path table = files(".sst").get(0);
      Files.write(table, new byte[(int) Files.size(table)]);
      put(engine, key(0, 1), new byte[100]);
      assertThatThrownBy(() -> engine.compact(key(0, 0), key(1, 0)))
          .hasMessageStartingWith("Corruption");
      assertThatThrownBy(() -> put(engine, key(0, 2), new byte[1]))
          .hasMessageStartingWith("Corruption");
      assertThat(table).exists();
    }
  }

  @Test
  void aDatabaseWithAMissingTableOrWithoutCurrentIsRefusedUnchanged() throws IOException {
    try (Engine engine = open(true, BUFFER_BYTES)) {
      put(engine, key(0, 1), new byte[100]);
      engine.compact(key(0, 0), key(1, 0));
    }
    for (Path lost : List.of(files(".sst").get(0), directory.resolve("CURRENT"))) {
      Files.delete(lost);
      List<Path> before = files("");
      assertThatThrownBy(() -> JavaEngine.open(directory, false, BUFFER_BYTES))
          .hasMessageStartingWith("Corruption")
          .hasMessageContaining(lost.toString());
      assertThat(files("")).isEqualTo(before);
    }
  }
}
