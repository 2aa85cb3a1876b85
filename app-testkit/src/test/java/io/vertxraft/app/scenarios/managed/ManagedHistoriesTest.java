package io.vertxraft.app.scenarios.managed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateRange;
import io.vertxraft.app.StateValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares seeded histories with a TreeMap, through refusals, snapshots and changed records. */
class ManagedHistoriesTest {
  record Key(String group, int number) {}

  record Count(int count) {}

  record First(StateMap<Key, Count> counts) {}

  /** Has a wider and a new component. */
  record Counted(List<String> notes, long count) {}

  /** Has a new container, before the old one. */
  record Second(StateValue<String> added, StateMap<Key, Counted> counts) {}

  private static final Comparator<Key> ORDER =
      Comparator.comparing(Key::group).thenComparingInt(Key::number);
  private static final List<String> GROUPS = List.of("", "a", "a\0", "ab", "\uffff");

  private TreeMap<Key, Long> expected = new TreeMap<>(ORDER);
  private Random random;

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void aStateMapBehavesLikeATreeMap(int seed) {
    random = new Random(seed);
    Scripted<First> first = new Scripted<>(First.class);
    run(first, First::counts, count -> new Count((int) count), Count::count);
    Scripted<Second> second = first.loadAs(Second.class);
    run(second, Second::counts, count -> new Counted(null, count), Counted::count);
    run(second.loadAs(First.class), First::counts, count -> new Count((int) count), Count::count);
    assertThat(expected).isNotEmpty();
  }

  private <S, V> void run(
      Scripted<S> model,
      Function<S, StateMap<Key, V>> mapOf,
      LongFunction<V> wrap,
      ToLongFunction<V> unwrap) {
    for (int write = 0; write < 150; write++) {
      TreeMap<Key, Long> before = new TreeMap<>(expected);
      int ending = random.nextInt(6);
      Runnable apply =
          () ->
              model.write(
                  state -> {
                    for (int step = random.nextInt(8); step > 0; step--) {
                      change(mapOf.apply(state), wrap, unwrap);
                    }
                    if (ending == 0) {
                      throw new CommandRefusedException("NO", null);
                    } else if (ending == 1) {
                      throw new ArithmeticException("planned");
                    }
                  });
      if (ending < 2) {
        assertThatThrownBy(apply::run).hasMessageContaining(ending == 0 ? "NO" : "planned");
        expected = before;
      } else {
        apply.run();
      }
      if (random.nextInt(10) == 0) {
        model.test.restart();
      }
      StateMap<Key, V> map = mapOf.apply(model.state());
      assertThat(map.entries().map(e -> Map.entry(e.getKey(), unwrap.applyAsLong(e.getValue()))))
          .containsExactlyElementsOf(expected.entrySet());
      compareRange(map);
    }
  }

  private <V> void change(StateMap<Key, V> map, LongFunction<V> wrap, ToLongFunction<V> unwrap) {
    Key key = key();
    long value = random.nextInt(3);
    Function<V, Long> plain = found -> found == null ? null : unwrap.applyAsLong(found);
    assertThat(plain.apply(map.get(key))).isEqualTo(expected.get(key));
    assertThat(map.containsKey(key)).isEqualTo(expected.containsKey(key));
    int kind = random.nextInt(30);
    if (kind == 0) {
      Selection<V> range = select(map);
      range.actual().clear();
      range.keys().forEach(expected::remove);
    } else if (kind < 6) {
      assertThat(plain.apply(map.remove(key))).isEqualTo(expected.remove(key));
    } else if (kind < 14) {
      V merged = map.merge(key, wrap.apply(value), (old, more) -> value == 0 ? null : old);
      assertThat(plain.apply(merged))
          .isEqualTo(expected.merge(key, value, (old, more) -> value == 0 ? null : old));
    } else {
      map.put(key, wrap.apply(value));
      expected.put(key, value);
    }
  }

  private record Selection<V>(StateRange<Key, V> actual, List<Key> keys) {}

  private <V> Selection<V> select(StateRange<Key, V> all) {
    StateRange<Key, V> range = all;
    List<Key> keys = new ArrayList<>(expected.keySet());
    for (int step = random.nextInt(4); step > 0; step--) {
      Key bound = key();
      int kind = random.nextInt(7);
      range =
          switch (kind) {
            case 0 -> range.atLeast(bound);
            case 1 -> range.above(bound);
            case 2 -> range.atMost(bound);
            case 3 -> range.below(bound);
            case 4 -> range.withPrefix(bound.group());
            case 5 -> range.withPrefix(bound.group(), (long) bound.number());
            default -> range.reversed();
          };
      Predicate<Key> isInside =
          key ->
              switch (kind) {
                case 0 -> ORDER.compare(key, bound) >= 0;
                case 1 -> ORDER.compare(key, bound) > 0;
                case 2 -> ORDER.compare(key, bound) <= 0;
                case 3 -> ORDER.compare(key, bound) < 0;
                case 4 -> key.group().equals(bound.group());
                case 5 -> key.equals(bound);
                default -> true;
              };
      keys.removeIf(isInside.negate());
      if (kind == 6) {
        Collections.reverse(keys);
      }
    }
    return new Selection<>(range, keys);
  }

  private <V> void compareRange(StateMap<Key, V> map) {
    Selection<V> range = select(map);
    assertThat(range.actual().keys()).containsExactlyElementsOf(range.keys());
    assertThat(range.actual().values().toList())
        .isEqualTo(range.keys().stream().map(map::get).toList());
    assertThat(range.actual().size()).isEqualTo(range.keys().size());
    Map.Entry<Key, V> first = range.actual().first();
    assertThat(first == null ? null : first.getKey())
        .isEqualTo(range.keys().isEmpty() ? null : range.keys().get(0));
  }

  private Key key() {
    return new Key(GROUPS.get(random.nextInt(GROUPS.size())), 128 * (random.nextInt(9) - 4) - 1);
  }
}
