package io.vertxraft.app.scenarios.transactional;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.testkit.TestModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Random programs of an earlier release on random rows of a later one, beside the reference. */
class EvolutionPropertiesTest {
  private static final int SEEDS = Integer.getInteger("evolution.seeds", 200);
  private static final int KEYS = 3;

  private static final List<String> NOTES = List.of("vip", "\"}],", "\\", "Zü😀", "\n{[");

  static final class Old {
    record Item(Integer n) {}

    sealed interface Status {}

    record Open(int n) implements Status {}

    record Paid(int n) implements Status {}

    record Row(
        Optional<Item> main, Status status, List<Item> list, Set<Item> set, Map<Item, Item> map) {
      Row {
        set = Set.copyOf(set);
      }
    }

    record State(StateMap<Integer, Row> rows) {}

    record Save(int key, Row row) implements Write<Void> {}

    record Plan(int key, long seed) implements Write<Void> {}
  }

  static final class New {
    record Item(Integer n, String note) {}

    sealed interface Status {}

    record Open(int n, String note) implements Status {}

    record Paid(int n, String note) implements Status {}

    record Row(
        Optional<Item> main,
        Status status,
        List<Item> list,
        Set<Item> set,
        Map<Item, Item> map,
        String note) {}

    record State(StateMap<Integer, Row> rows) {}

    record Save(int key, Row row) implements Write<Void> {}
  }

  /** The rows of the library or of the reference. */
  private record Store(
      IntFunction<Old.Row> get, BiConsumer<Integer, Old.Row> put, IntConsumer remove) {
    static Store of(StateMap<Integer, Old.Row> rows) {
      return new Store(rows::get, rows::put, rows::remove);
    }

    static Store of(ReferenceRows reference) {
      return new Store(key -> (Old.Row) reference.get(key), reference::put, reference.rows::remove);
    }
  }

  /** The parts of a row that a program builds. */
  private static final class Draft {
    Optional<Old.Item> main;
    Old.Status status;
    final List<Old.Item> list;
    Set<Old.Item> set;
    Map<Old.Item, Old.Item> map;

    Draft(Old.Row row) {
      main = row.main();
      status = row.status();
      list = new ArrayList<>(row.list());
      set = new HashSet<>(row.set());
      map = new LinkedHashMap<>(row.map());
    }

    Old.Row build() {
      return new Old.Row(main, status, list, set, map);
    }
  }

  private final Release<New.State> later = new Release<>(New.State.class);

  @Test
  void aHandlerOfTheEarlierReleaseFollowsTheThreeRules() {
    Release<Old.State> earlier = new Release<>(Old.State.class);
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed * 7919L);
      ReferenceRows reference = fill(random);
      long program = random.nextLong();

      earlier.load(later).write(state -> run(Store.of(state.rows()), new Random(program)));
      run(Store.of(reference), new Random(program));

      assertThat(treesOf(later.load(earlier).state()))
          .as("seed %d", seed)
          .isEqualTo(reference.rows);
    }
  }

  /** A timer carries the write, in the bytes that a caller sends. */
  @Test
  void aWriteOfTheEarlierReleaseHasTheSameResultOnALaterLeader() {
    RaftModel<Old.State> caller =
        RaftModel.transactional(Old.State.class)
            .writeVoid("save", Old.Save.class, (s, w, ctx) -> {})
            .writeVoid(
                "plan",
                Old.Plan.class,
                (s, w, ctx) -> {
                  Old.Row row =
                      edited(s.rows().get(w.key()), s.rows().get(0), new Random(w.seed()));
                  ctx.schedule(Duration.ofSeconds(1), new Old.Save(w.key(), row));
                });
    RaftModel<New.State> leader =
        RaftModel.transactional(New.State.class)
            .writeVoid("save", New.Save.class, (s, w, ctx) -> s.rows().put(w.key(), w.row()));
    for (int seed = 0; seed < SEEDS / 2; seed++) {
      Random random = new Random(seed * 104_729L);
      ReferenceRows reference = fill(random);
      Old.Plan plan = new Old.Plan(1, random.nextLong());

      TestModel<Old.State> planned = later.test.upgradeTo(caller);
      planned.apply(plan);
      New.State saved = planned.upgradeTo(leader).advance(Duration.ofSeconds(1)).state();
      // Another instance has read the row, so that all its records count as built.
      Old.State seen = later.test.upgradeTo(caller).state();
      reference.put(1, edited(seen.rows().get(1), seen.rows().get(0), new Random(plan.seed())));

      assertThat(treesOf(saved)).as("seed %d", seed).isEqualTo(reference.rows);
    }
  }

  private ReferenceRows fill(Random random) {
    later.write(
        state -> {
          state.rows().clear();
          for (int key = 0; key < KEYS; key++) {
            state.rows().put(key, row(random));
          }
        });
    ReferenceRows reference = new ReferenceRows(Old.class);
    reference.rows.putAll(treesOf(later.state()));
    return reference;
  }

  private static Map<Integer, Object> treesOf(New.State state) {
    Map<Integer, Object> trees = new TreeMap<>();
    state.rows().forEach((key, row) -> trees.put(key, ReferenceRows.treeOf(row)));
    return trees;
  }

  private static New.Row row(Random random) {
    Map<New.Item, New.Item> map = new HashMap<>();
    items(random).forEach(key -> map.put(key, item(random)));
    return new New.Row(
        items(random).findFirst(),
        random.nextBoolean() ? new New.Open(0, note(random)) : new New.Paid(0, note(random)),
        items(random).toList(),
        items(random).collect(Collectors.toSet()),
        map,
        note(random));
  }

  private static Stream<New.Item> items(Random random) {
    return Stream.generate(() -> item(random)).limit(random.nextInt(5)).toList().stream();
  }

  /** Few numbers, so that many items differ only in their notes. */
  private static New.Item item(Random random) {
    return new New.Item(random.nextInt(3), note(random));
  }

  private static String note(Random random) {
    return random.nextInt(3) == 0 ? null : NOTES.get(random.nextInt(NOTES.size()));
  }

  private static void run(Store rows, Random random) {
    for (int steps = 1 + random.nextInt(4); steps > 0; steps--) {
      int from = random.nextInt(KEYS);
      int to = random.nextInt(KEYS + 1);
      Old.Row row = rows.get().apply(from);
      Old.Row other = rows.get().apply(random.nextInt(KEYS));
      if (row == null || other == null) {
        continue;
      }
      if (random.nextInt(5) == 0) {
        rows.remove().accept(from);
      }
      switch (random.nextInt(6)) {
        case 0 -> rows.put().accept(to, row);
        case 1 -> rows.put().accept(to, edited(row, other, random));
        default -> rows.put().accept(from, edited(row, other, random));
      }
    }
  }

  private static Old.Row edited(Old.Row row, Old.Row other, Random random) {
    Draft draft = new Draft(row);
    for (int count = random.nextInt(4); count > 0; count--) {
      List<Consumer<Draft>> edits = edits(other, new Old.Item(random.nextInt(4)));
      edits.get(random.nextInt(edits.size())).accept(draft);
    }
    return draft.build();
  }

  private static List<Consumer<Draft>> edits(Old.Row other, Old.Item built) {
    return List.of(
        row -> row.main = Optional.of(built),
        row -> row.main = other.main(),
        row -> row.main = row.list.stream().findFirst(),
        row -> row.status = new Old.Open(built.n()),
        row -> row.status = other.status(),
        row -> row.list.add(0, built),
        row -> row.list.add(built),
        row -> row.list.remove(built),
        row -> row.list.addAll(other.list()),
        row -> row.list.replaceAll(each -> new Old.Item(each.n())),
        row -> row.list.replaceAll(each -> each.equals(built) ? new Old.Item(3) : each),
        row -> Collections.reverse(row.list),
        row -> row.set.add(built),
        row -> row.set.remove(built),
        row -> row.set.addAll(other.set()),
        row -> row.set = new HashSet<>(other.set()),
        row -> row.set = copiesOf(row.set),
        row -> row.map.put(built, built),
        row -> row.map.remove(built),
        row -> row.map.putAll(other.map()),
        row -> row.map.replaceAll((key, value) -> new Old.Item(value.n() + 1)),
        row -> row.map = mapOf(copiesOf(row.map.keySet()), built));
  }

  private static Set<Old.Item> copiesOf(Set<Old.Item> items) {
    return items.stream()
        .map(each -> new Old.Item(each.n()))
        .collect(Collectors.toCollection(HashSet::new));
  }

  private static Map<Old.Item, Old.Item> mapOf(Set<Old.Item> keys, Old.Item value) {
    Map<Old.Item, Old.Item> map = new LinkedHashMap<>();
    keys.forEach(key -> map.put(key, value));
    return map;
  }
}
