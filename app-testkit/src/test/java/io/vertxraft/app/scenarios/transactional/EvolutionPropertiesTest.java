package io.vertxraft.app.scenarios.transactional;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.app.StateMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Random calls of an earlier release on random rows of a later one. Each record has a unique id,
 * which the calls keep, so its unknown note must stay with that id wherever the record ends up.
 */
class EvolutionPropertiesTest {
  private static final int SEEDS = 100;
  private static final int KEYS = 3;
  private static final int KINDS = 7;

  private static final List<String> NOTES = List.of("vip", "\"}],", "\\", "Zü😀", "\n{[");

  static final class Old {
    record Item(int id, int count) {}

    record Row(Item main, Optional<Item> spare, List<Item> list, Map<Item, Set<Item>> map) {}

    record State(StateMap<Integer, Row> rows) {}
  }

  static final class New {
    record Item(int id, int count, String note) {}

    record Row(Item main, Optional<Item> spare, List<Item> list, Map<Item, Set<Item>> map) {
      Stream<Item> items() {
        return Stream.of(
                Stream.of(main),
                spare.stream(),
                list.stream(),
                map.keySet().stream(),
                map.values().stream().flatMap(Set::stream))
            .flatMap(each -> each);
      }
    }

    record State(StateMap<Integer, Row> rows) {}
  }

  private final Map<Integer, String> notes = new HashMap<>();
  private final Random random = new Random();

  @Test
  void aCallFailsOrKeepsTheUnknownValuesOfEachRecordThatRemains() {
    Release<New.State> later = new Release<>(New.State.class);
    int refused = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      random.setSeed(seed * 7919L);
      Map<Integer, New.Row> before = rows();
      Release<Old.State> earlier =
          later.write(state -> before.forEach(state.rows()::put)).then(Old.State.class);
      boolean isRefused = isRefused(earlier, call());
      later = earlier.then(New.State.class);

      Map<Integer, New.Row> after = new TreeMap<>();
      later.state().rows().forEach(row -> after.put(row.getKey(), row.getValue()));
      if (isRefused) {
        refused++;
        assertThat(after).as("seed %d", seed).isEqualTo(before);
      }
      List<New.Item> items = after.values().stream().flatMap(New.Row::items).toList();
      for (New.Item item : items) {
        // A new copy lacks the note, but then its original remains.
        assertThat(items.stream().filter(each -> each.id() == item.id()).map(New.Item::note))
            .as("seed %d", seed)
            .contains(notes.get(item.id()))
            .isSubsetOf(notes.get(item.id()), null);
      }
      later.write(state -> state.rows().clear());
    }
    assertThat(refused).isBetween(SEEDS / 10, SEEDS * 9 / 10);
  }

  private static boolean isRefused(Release<Old.State> release, Consumer<Old.State> call) {
    try {
      release.write(call);
      return false;
    } catch (AssertionError e) {
      assertThat(e).hasMessageContaining("the component note of Item");
      return true;
    }
  }

  private Map<Integer, New.Row> rows() {
    Map<Integer, New.Row> rows = new TreeMap<>();
    for (int key = 0; key < KEYS; key++) {
      rows.put(
          key,
          new New.Row(
              item(),
              random.nextBoolean() ? Optional.of(item()) : Optional.empty(),
              Stream.generate(this::item).limit(random.nextInt(3)).toList(),
              random.nextBoolean() ? Map.of(item(), Set.of(item())) : Map.of()));
    }
    return rows;
  }

  private New.Item item() {
    String note = random.nextInt(3) == 0 ? NOTES.get(random.nextInt(NOTES.size())) : null;
    notes.put(notes.size(), note);
    return new New.Item(notes.size() - 1, random.nextInt(2), note);
  }

  private Consumer<Old.State> call() {
    return Stream.generate(this::step)
        .limit(1 + random.nextInt(3))
        .reduce(Consumer::andThen)
        .orElseThrow();
  }

  private Consumer<Old.State> step() {
    int from = random.nextInt(KEYS);
    int to = random.nextInt(KEYS + 1);
    int kind = random.nextInt(KINDS);
    return state -> {
      StateMap<Integer, Old.Row> rows = state.rows();
      Old.Row row = rows.get(from);
      if (row == null) {
        return;
      }
      Old.Item counted = new Old.Item(row.main().id(), row.main().count() + 1);
      Old.Row changed = new Old.Row(counted, row.spare(), row.list(), row.map());
      switch (kind) {
        case 0 -> rows.put(from, changed);
        case 1 -> rows.put(from, new Old.Row(counted, Optional.empty(), List.of(), Map.of()));
        case 2 -> rows.put(from, new Old.Row(row.main(), row.spare(), List.of(counted), row.map()));
        case 3 -> rows.remove(from);
        case 4 -> rows.atLeast(to).clear();
        case 5 -> rows.put(KEYS, rows.containsKey(KEYS) ? rows.get(KEYS) : changed);
        default -> rows.put(from, rows.remove(from));
      }
    };
  }
}
