package io.vertxraft.app.impl.rows;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.impl.layers.Flush;
import io.vertxraft.impl.layers.Layer;
import io.vertxraft.impl.layers.LayerSizes;
import io.vertxraft.impl.layers.LayerStore;
import io.vertxraft.impl.layers.LayerWriter;
import io.vertxraft.impl.layers.Lookup;
import io.vertxraft.impl.layers.ReadFailure;
import io.vertxraft.impl.layers.Rewrite;
import io.vertxraft.impl.layers.Segments;
import io.vertxraft.impl.layers.StateFile;
import io.vertxraft.impl.state.BlockCache;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LayeredTreeTest {
  private static final int SEEDS = Integer.getInteger("tree.seeds", 4);
  private static final int TERM_BYTES = 2;

  private final CountedFiles files = new CountedFiles();
  private long cacheBytes = 16 * 1024;
  private final BlockCache cache = new BlockCache(() -> cacheBytes);
  private final LayerStore store = new LayerStore(files, cache, new LayerSizes(96, 2048));

  private static byte[] key(int number) {
    return new byte[] {(byte) (number >> 9), (byte) ((number >> 2) & 0x7f), (byte) (number & 3)};
  }

  private record Version<V>(RowTree<V> tree, NavigableMap<byte[], V> expected, FileHold hold) {
    static <V> Version<V> of(RowTree<V> tree, NavigableMap<byte[], V> expected) {
      return new Version<>(tree, new TreeMap<>(expected), new FileHold().add(tree));
    }
  }

  /** One member: the changes depend on the log, and the times of flushes and restarts do not. */
  private final class Member<V> {
    private final ValueForm<V> form;
    private final Function<Random, V> values;
    private final Random log;
    private final Random own;
    private final int keys;
    private final Deque<Version<V>> unflushed = new ArrayDeque<>();
    private final List<Version<V>> kept = new ArrayList<>();
    private Version<V> now = Version.of(RowTree.ofSorted(List.of()), new TreeMap<>(RowTree.ORDER));

    Member(ValueForm<V> form, Function<Random, V> values, int seed, int number) {
      this.form = form;
      this.values = values;
      this.log = new Random(seed);
      this.own = new Random(31L * seed + number);
      this.keys = 150 << (seed % 5);
    }

    /** Returns the hashes of the files at the end. */
    List<String> run() throws IOException {
      for (int step = 0; step < 250; step++) {
        write();
        if (own.nextInt(8) == 0) {
          flush(1);
        }
        if (own.nextInt(20) == 0) {
          kept.add(Version.of(now.tree(), now.expected()));
        }
        if (kept.size() > 3) {
          kept.remove(own.nextInt(kept.size())).hold().release();
        }
        if (own.nextInt(40) == 0 && now.tree().base().isPresent()) {
          restart();
        }
        compare(now);
        if (!kept.isEmpty()) {
          compare(kept.get(own.nextInt(kept.size())));
        }
      }
      flush(Integer.MAX_VALUE);
      kept.forEach(version -> version.hold().release());
      List<StateFile> used = layersOf(now.tree()).stream().map(Layer::file).toList();
      assertThat(files.existing).containsExactlyInAnyOrderElementsOf(used);
      now.hold().release();
      assertThat(files.existing).isEmpty();
      assertThat(cache.bytes()).isZero();
      return used.stream().map(StateFile::sha256).toList();
    }

    /** Some writes add or remove a long run of keys, some freeze, and some are undone. */
    private void write() {
      RowTree<V> tree = now.tree();
      NavigableMap<byte[], V> expected = new TreeMap<>(now.expected());
      int kind = log.nextInt(20);
      int start = log.nextBoolean() ? 0 : log.nextInt(keys);
      for (int i = 0, count = kind < 3 ? log.nextInt(keys / 2) : 20; i < count; i++) {
        byte[] key = key(kind < 3 ? (start + i) % keys : log.nextInt(keys));
        V value = kind == 0 || (kind > 2 && log.nextInt(3) == 0) ? null : values.apply(log);
        tree = tree.with(key, expected.get(key), value);
        expected.compute(key, (same, old) -> value);
      }
      if (log.nextInt(10) == 0) {
        return;
      }
      boolean freezes = log.nextInt(6) == 0;
      tree = freezes ? tree.frozen(form, new Rewrite(0, log.nextInt(10) == 0 ? 2 : 0)) : tree;
      if (freezes && tree.base().orElseThrow().claimFlush()) {
        unflushed.add(Version.of(tree, expected));
      }
      adopt(Version.of(tree, expected));
    }

    private void adopt(Version<V> next) {
      now.hold().release();
      now = next;
    }

    private void flush(int count) throws IOException {
      for (int i = 0; i < count && !unflushed.isEmpty(); i++) {
        Version<V> frozen = unflushed.remove();
        Base<V> base = frozen.tree().base().orElseThrow();
        base.flushed(base.write(store));
        adopt(Version.of(now.tree(), now.expected()));
        frozen.hold().release();
      }
    }

    private void restart() throws IOException {
      flush(Integer.MAX_VALUE);
      List<Layer> changes = LayerWriter.writeAll(store, now.tree().changes(form));
      Segments old = now.tree().base().orElseThrow().files();
      // A flush without changes shares all layers.
      Segments shared =
          Flush.of(store, old, (low, high) -> Layer.scan(List.of()), form.lookup(), Rewrite.NONE);
      RowTree<V> loaded = RowTree.of(form, Layer.scan(changes), shared);
      Layer.release(changes);
      assertThat(loaded.heapBytes()).isEqualTo(now.tree().heapBytes());
      adopt(Version.of(loaded, now.expected()));
    }

    private void compare(Version<V> version) {
      RowTree<V> tree = version.tree();
      NavigableMap<byte[], V> expected = version.expected();
      byte[] key = key(own.nextInt(keys));
      assertThat(tree.size()).isEqualTo(expected.size());
      assertThat(tree.get(key)).isEqualTo(expected.get(key));
      assertThat(tree.rank(key)).isEqualTo(expected.headMap(key).size());
      assertThat(tree.firstKey(key)).isEqualTo(expected.ceilingKey(key));
      assertThat(tree.firstKey(null)).isEqualTo(expected.ceilingKey(new byte[0]));

      byte[] low = own.nextInt(4) == 0 ? null : key;
      byte[] high = own.nextInt(4) == 0 ? null : key(own.nextInt(keys));
      boolean isReversed = own.nextBoolean();
      NavigableMap<byte[], V> some =
          new TreeMap<>(low == null ? expected : expected.tailMap(low, true));
      some = high == null ? some : some.headMap(high, false);
      RowTree.Range<V> range = tree.range(low, high, isReversed);
      assertThat(range.size()).isEqualTo(some.size());
      assertThat(texts(range))
          .isEqualTo(texts((isReversed ? some.descendingMap() : some).entrySet()));

      if (form.lookup() == Lookup.TERM) {
        byte[] term = Arrays.copyOf(key, TERM_BYTES);
        assertThat(tree.firstKeyOfTerm(term, key))
            .isEqualTo(expected.headMap(Bounds.after(term), false).ceilingKey(key));
      }
    }

    private List<ByteBuffer> texts(Iterable<Map.Entry<byte[], V>> entries) {
      List<ByteBuffer> all = new ArrayList<>();
      for (Map.Entry<byte[], V> each : entries) {
        all.add(ByteBuffer.wrap(each.getKey()));
        all.add(ByteBuffer.wrap(form.encode(each.getValue())));
      }
      return all;
    }
  }

  private static List<Layer> layersOf(RowTree<?> tree) {
    return tree.base().orElseThrow().files().layers();
  }

  /** Some rows exceed a block, and some are empty. */
  private static byte[] anyRow(Random random) {
    byte[] row = new byte[random.nextInt(100) == 0 ? 700 : random.nextInt(20)];
    random.nextBytes(row);
    return row;
  }

  @Test
  void rowsAgreeWithATreeMapAndAllMembersWriteTheSameFiles() throws IOException {
    for (int seed = 1; seed <= SEEDS; seed++) {
      assertThat(new Member<>(ValueForm.ROWS, LayeredTreeTest::anyRow, seed, 1).run())
          .isEqualTo(new Member<>(ValueForm.ROWS, LayeredTreeTest::anyRow, seed, 2).run());
    }
  }

  @Test
  void indexEntriesAgreeWithATreeMap() throws IOException {
    for (int seed = 1; seed <= SEEDS; seed++) {
      assertThat(new Member<>(ValueForm.TERMS, random -> TERM_BYTES, seed, 1).run()).isNotEmpty();
    }
  }

  private FileHold hold = new FileHold();

  private RowTree<byte[]> flushed(RowTree<byte[]> tree) throws IOException {
    return flushed(tree, Rewrite.NONE);
  }

  private RowTree<byte[]> flushed(RowTree<byte[]> tree, Rewrite rewrite) throws IOException {
    RowTree<byte[]> frozen = tree.frozen(ValueForm.ROWS, rewrite);
    Base<byte[]> base = frozen.base().orElseThrow();
    base.flushed(base.write(store));
    FileHold earlier = hold;
    hold = new FileHold().add(frozen);
    earlier.release();
    return frozen;
  }

  private RowTree<byte[]> stored(int rows) throws IOException {
    return flushed(
        RowTree.ofSorted(
            IntStream.range(0, rows).mapToObj(i -> Map.entry(key(i), new byte[10])).toList()));
  }

  private static RowTree<byte[]> without(RowTree<byte[]> tree, IntStream numbers) {
    RowTree<byte[]> rest = tree;
    for (int number : numbers.toArray()) {
      rest = rest.with(key(number), rest.get(key(number)), null);
    }
    return rest;
  }

  @Test
  void aLongRunOfRemovalsIsPassedByRankAndThenRemembered() throws IOException {
    RowTree<byte[]> queue = without(stored(30_000), IntStream.range(0, 20_000));
    RowTree<byte[]> stack = without(queue, IntStream.range(21_000, 30_000));
    cacheBytes = 0;
    cache.trim();

    files.reads = 0;
    assertThat(queue.firstKey(null)).isEqualTo(key(20_000));
    assertThat(files.reads).as("of about 5,000 blocks").isLessThan(200);
    files.reads = 0;
    assertThat(without(queue, IntStream.of(20_000)).firstKey(null)).isEqualTo(key(20_001));
    assertThat(files.reads).isLessThan(20);
    files.reads = 0;
    assertThat(stack.range(null, null, true).iterator().next().getKey()).isEqualTo(key(20_999));
    assertThat(files.reads).isLessThan(200);
    assertThat(queue.with(key(7), null, new byte[0]).firstKey(null)).isEqualTo(key(7));
  }

  @Test
  void aFewChangesRewriteFewBytesAndShrunkenSegmentsAreJoined() throws IOException {
    RowTree<byte[]> tree = stored(10_000);
    Set<StateFile> before = Set.copyOf(files.existing);
    for (int i = 0; i < 10_000; i += 100) {
      tree = tree.with(key(i), new byte[10], new byte[] {1});
    }
    tree = flushed(tree);

    assertThat(files.existing).containsAll(before);

    tree = flushed(without(tree, IntStream.range(0, 10_000).filter(i -> i % 8 > 0)));
    tree = flushed(without(tree, IntStream.range(0, 10_000).filter(i -> i % 16 > 0)));

    assertThat(layersOf(tree)).hasSizeLessThan(before.size() / 4);
  }

  @Test
  void aRewriteLeavesNoTraceOfARemovedKeyOrAReplacedValue() throws IOException {
    byte[] secret = "secret".getBytes(UTF_8);
    byte[] first = {0};
    RowTree<byte[]> tree = RowTree.ofSorted(List.of());
    tree = tree.with(secret, null, first).with(key(1), null, secret);
    for (int i = 0; i < 50; i++) {
      tree = tree.with(("tail" + i).getBytes(UTF_8), null, first).with(key(2 + i), null, first);
    }
    tree = flushed(flushed(tree).with(secret, first, null).with(key(1), secret, first));
    assertThat(allFiles()).contains("secret");

    flushed(tree, new Rewrite(0, 1));

    assertThat(allFiles()).contains("tail").doesNotContain("secret");
  }

  @Test
  void eachPartOfARewriteReplacesSomeFilesAndAllPartsReplaceAll() throws IOException {
    RowTree<byte[]> tree = stored(5_000);
    Set<StateFile> old = new HashSet<>(files.existing);

    for (int part = 0; part < 4; part++) {
      int before = old.size();
      tree = flushed(tree.with(key(part), tree.get(key(part)), null), new Rewrite(part, 4));
      old.retainAll(files.existing);
      assertThat(before - old.size()).isBetween(1, files.existing.size() / 2);
    }

    assertThat(old).isEmpty();
  }

  private String allFiles() throws IOException {
    StringBuilder all = new StringBuilder();
    for (StateFile file : files.existing) {
      byte[] content = new byte[(int) file.bytes()];
      file.read(0, content);
      all.append(new String(content, StandardCharsets.ISO_8859_1));
    }
    return all.toString();
  }

  @Test
  void aFlushThatFailsAtAnyOperationLeavesNoFileAndCanBeRepeated() throws IOException {
    RowTree<byte[]> tree =
        without(stored(400), IntStream.range(90, 200)).with(key(399), new byte[10], new byte[1]);
    RowTree<byte[]> frozen = tree.frozen(ValueForm.ROWS, Rewrite.NONE);
    Base<byte[]> base = frozen.base().orElseThrow();
    Set<StateFile> before = Set.copyOf(files.existing);
    int failures = 0;
    for (; base.frozenBytes() > 0; failures++) {
      assertThat(files.existing).isEqualTo(before);
      files.writesLeft = failures;
      try {
        base.flushed(base.write(store));
      } catch (IOException full) {
        assertThat(frozen.get(key(399))).hasSize(1);
      }
    }

    assertThat(failures).isGreaterThan(10);
    assertThat(frozen.stream()).hasSize(290);
  }

  @Test
  void everyCorruptByteOfALayerFailsItsReadAndIsReported() throws IOException {
    RowTree<byte[]> tree = stored(40);
    cacheBytes = 0;
    long bytes = layersOf(tree).get(0).file().bytes();
    store.requireIntact();

    for (files.corruptAt = 0; files.corruptAt < bytes; files.corruptAt++) {
      assertThatThrownBy(() -> tree.forEach(row -> {})).isInstanceOf(ReadFailure.class);
    }

    assertThat(files.reported).hasSize((int) bytes);
    assertThatThrownBy(store::requireIntact).hasMessageContaining("is corrupt at byte");
  }

  @Test
  void aFailedReadOfAReplacedStateSparesTheNewOne() throws IOException {
    RowTree<byte[]> tree = stored(40);
    cacheBytes = 0;
    LayerStore next = store.renewed();
    files.corruptAt = 0;

    assertThatThrownBy(() -> tree.forEach(row -> {})).isInstanceOf(ReadFailure.class);
    assertThat(files.reported).isEmpty();
    next.requireIntact();
  }

  @Test
  void aKeyMayExceedTheOffsetsOfABlock() throws IOException {
    byte[] key = new byte[100_000];
    RowTree<byte[]> tree = flushed(stored(3).with(key, null, new byte[] {7}));

    assertThat(tree.get(key)).containsExactly(7);
    assertThat(tree.stream()).hasSize(4);
  }

  @Test
  void theCacheServesRepeatedReadsWithinItsLimit() throws IOException {
    RowTree<byte[]> tree = stored(5_000);
    cacheBytes = 64 * 1024;
    tree.get(key(2_500));
    tree.range(null, key(300), false).forEach(row -> {});
    files.reads = 0;

    tree.get(key(2_500));

    assertThat(files.reads).isZero();
    tree.forEach(row -> {});
    assertThat(cache.bytes()).isBetween(cacheBytes / 2, cacheBytes);
  }

  @Test
  void aReadFromTheCacheEndsInsteadOfTouchingAFile() throws IOException {
    RowTree<byte[]> tree = stored(100);
    Runnable miss =
        () -> {
          throw new IllegalStateException("missed");
        };
    tree.get(key(1));
    files.reads = 0;

    assertThat(LayerStore.fromCache(miss, () -> tree.get(key(1)))).hasSize(10);
    assertThatThrownBy(() -> LayerStore.fromCache(miss, () -> tree.get(key(99))))
        .hasMessage("missed");
    assertThat(files.reads).isZero();
    assertThat(tree.get(key(99))).hasSize(10);
  }
}
