package io.vertxraft.app.impl.rows;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the tree with a {@link TreeMap}, also in versions that later changes have shared. */
class HeapTreeTest {
  private static final int SEEDS = Integer.getInteger("tree.seeds", 4);

  private record Version(HeapTree<Integer> tree, NavigableMap<byte[], Integer> expected) {}

  private Random random;

  /** Many keys are prefixes of others, or differ only in zeros or after eight bytes. */
  private byte[] anyKey() {
    byte[] key = new byte[random.nextInt(13)];
    byte[] alphabet = {0, 0, 1, (byte) 0x80, (byte) 0xff};
    for (int i = key.length > 8 && random.nextBoolean() ? 8 : 0; i < key.length; i++) {
      key[i] = alphabet[random.nextInt(alphabet.length)];
    }
    return key;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 32, 33, 1_024, 1_025, 3_000})
  void randomChangesAgreeWithATreeMapInEveryKeptVersion(int initialSize) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      random = new Random(seed);
      NavigableMap<byte[], Integer> expected = new TreeMap<>(Arrays::compareUnsigned);
      while (expected.size() < initialSize) {
        expected.put(anyKey(), random.nextInt());
      }
      HeapTree<Integer> tree = HeapTree.of(new ArrayList<>(expected.entrySet()));
      List<Version> kept = new ArrayList<>();
      // The tree grows, and then shrinks until it is empty.
      for (int step = 0; step < 4_000 || !expected.isEmpty(); step++) {
        if (step % 1_000 == 0) {
          kept.add(new Version(tree, new TreeMap<>(expected)));
        }
        byte[] key = anyKey();
        Integer value = random.nextInt(10) < (step < 4_000 ? 8 : 1) ? step : null;
        if (value == null && !expected.isEmpty() && random.nextInt(10) > 0) {
          byte[] present = expected.ceilingKey(key);
          key = present == null ? expected.firstKey() : present;
        }
        tree = tree.with(key, expected.get(key), value);
        expected.compute(key, (same, old) -> value);
      }
      kept.add(new Version(tree, expected));
      kept.forEach(this::compare);
    }
  }

  private void compare(Version version) {
    HeapTree<Integer> tree = version.tree();
    NavigableMap<byte[], Integer> expected = version.expected();
    assertThat(text(tree)).isEqualTo(text(expected.entrySet()));
    requireBalance(tree.root(), true);
    for (int i = 0; i < 20; i++) {
      byte[] key = anyKey();
      assertThat(tree.get(key)).isEqualTo(expected.get(key));
      assertThat(tree.firstKey(key)).isEqualTo(expected.ceilingKey(key));
    }
    byte[] low = anyKey();
    byte[] high = anyKey();
    NavigableMap<byte[], Integer> some =
        expected.subMap(low, true, Arrays.compareUnsigned(low, high) > 0 ? low : high, false);
    assertThat(tree.range(low, high, false).size()).isEqualTo(some.size());
    assertThat(text(tree.range(low, high, true))).isEqualTo(text(some.descendingMap().entrySet()));
    assertThat(expected)
        .allSatisfy((key, value) -> assertThat(value.equals(tree.get(key))).isTrue());
  }

  private static List<String> text(Iterable<Map.Entry<byte[], Integer>> entries) {
    List<String> lines = new ArrayList<>();
    entries.forEach(
        each -> lines.add(HexFormat.of().formatHex(each.getKey()) + "=" + each.getValue()));
    return lines;
  }

  /** Returns the depth. */
  private static int requireBalance(Page page, boolean isRoot) {
    int least = isRoot ? (page.isLeaf() ? 0 : 2) : Page.SLOTS_MIN;
    assertThat(page.slots.length).isBetween(least, Page.SLOTS_MAX);
    if (page.isLeaf()) {
      return 1;
    }
    List<Integer> depths =
        IntStream.range(0, page.slots.length)
            .mapToObj(at -> requireBalance(page.child(at), false))
            .distinct()
            .toList();
    assertThat(depths).hasSize(1);
    return depths.get(0) + 1;
  }
}
