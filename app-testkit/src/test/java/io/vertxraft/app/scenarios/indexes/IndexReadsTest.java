package io.vertxraft.app.scenarios.indexes;

import static java.util.Comparator.comparing;
import static java.util.Comparator.naturalOrder;
import static java.util.Comparator.nullsLast;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Index;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.ValueCount;
import io.vertxraft.app.Write;
import io.vertxraft.app.testkit.TestModel;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The reads that SQL users ask of an index equal a scan, in seeded random programs. */
class IndexReadsTest {
  private static final int SEEDS = Integer.getInteger("indexes.seeds", 10);
  private static final String LONG = "x".repeat(300);
  private static final List<String> TAGS =
      List.of("", "a", "ab", "a\0", "b", "é", "😀", LONG + 1, LONG + 2);
  private static final List<String> NAMES = List.of("Ada", "ADA", "adam", "Bob", "");

  record Place(String hall, int seat) {}

  record Order(String name, OffsetDateTime shippedAt, Set<String> tags, Place place) {
    Instant shipped() {
      return shippedAt == null ? null : shippedAt.toInstant();
    }
  }

  record State(
      StateMap<Long, Order> orders,
      @Index(
              of = "orders",
              by = {"name", "shippedAt"},
              unique = true,
              includeNulls = true)
          StateIndex<Long, Order> byName,
      @Index(
              of = "orders",
              by = {"name", "place"},
              ignoreCase = true,
              includeNulls = true)
          StateIndex<Long, Order> byPlace,
      @Index(of = "orders", by = "tags") StateIndex<Long, Order> byTag) {}

  /** Without an order, it removes the row. */
  record Put(long id, Order order) implements Write<Void> {}

  record Tags() implements Query<List<ValueCount<String>>> {}

  private static final RaftModel<State> MODEL =
      RaftModel.transactional(State.class)
          .writeVoid(
              "put",
              Put.class,
              (s, w, ctx) -> {
                if (w.order() == null) {
                  s.orders().remove(w.id());
                } else {
                  s.orders().put(w.id(), w.order());
                }
              })
          .query("tags", Tags.class, (s, q) -> s.byTag().distinct(String.class).toList());

  private final Map<Long, Order> expected = new TreeMap<>();

  private static <T> T anyOrNull(Random random, List<T> values) {
    return random.nextInt(4) == 0 ? null : values.get(random.nextInt(values.size()));
  }

  private static OffsetDateTime anyTime(Random random) {
    return Instant.ofEpochSecond(random.nextInt(4))
        .atOffset(ZoneOffset.ofHours(random.nextInt(5) - 2));
  }

  private static Order anyOrder(Random random) {
    Set<String> tags = new HashSet<>();
    random.ints(random.nextInt(4), 0, TAGS.size()).forEach(i -> tags.add(TAGS.get(i)));
    Place place =
        anyOrNull(random, List.of(new Place("a", 1), new Place("a", 2), new Place("b", 1)));
    return new Order(
        anyOrNull(random, NAMES), anyOrNull(random, List.of(anyTime(random))), tags, place);
  }

  @Test
  void theReadsEqualAScan() {
    for (int seed = 1; seed <= SEEDS; seed++) {
      Random random = new Random(seed * 0x9E3779B97F4A7C15L);
      TestModel<State> test = TestModel.of(MODEL);
      expected.clear();
      for (int step = 1; step <= 100; step++) {
        put(test, random.nextInt(25), random.nextInt(5) == 0 ? null : anyOrder(random));
        if (step % 10 == 0) {
          State state = (step % 50 == 0 ? test.restart() : test).state();
          compareTags(test);
          NAMES.forEach(name -> compareOrdersOf(state, name, anyTime(random)));
        }
      }
    }
  }

  private void put(TestModel<State> test, long id, Order order) {
    boolean isDuplicate =
        order != null
            && order.name() != null
            && order.shippedAt() != null
            && rows(other ->
                    order.name().equals(other.name()) && order.shipped().equals(other.shipped()))
                .anyMatch(row -> row.getKey() != id);

    Throwable refusal = catchThrowable(() -> test.apply(new Put(id, order)));

    assertThat(refusal == null ? "none" : StateIndex.duplicateIn(refusal))
        .isEqualTo(isDuplicate ? "byName" : "none");
    if (!isDuplicate) {
      expected.compute(id, (key, old) -> order);
    }
  }

  private Stream<Map.Entry<Long, Order>> rows(Predicate<Order> condition) {
    return expected.entrySet().stream().filter(row -> condition.test(row.getValue()));
  }

  private static <T> List<ValueCount<T>> counts(Stream<T> values, Comparator<T> order) {
    Map<T, Integer> counts = new TreeMap<>(nullsLast(order));
    values.forEach(value -> counts.merge(value, 1, Integer::sum));
    return counts.entrySet().stream()
        .map(each -> new ValueCount<>(each.getKey(), each.getValue()))
        .toList();
  }

  /** The two long tags are ordered by their hashes. */
  private void compareTags(TestModel<State> test) {
    List<String> tags = expected.values().stream().flatMap(order -> order.tags().stream()).toList();

    assertThat(test.read(new Tags()))
        .containsExactlyInAnyOrderElementsOf(counts(tags.stream(), naturalOrder()));
    for (String start : List.of("", "a", "ab", "x", "z")) {
      assertThat(test.state().byTag().startingWith(start).size())
          .isEqualTo(tags.stream().filter(tag -> tag.startsWith(start)).count());
    }
  }

  private void compareOrdersOf(State state, String name, OffsetDateTime time) {
    Predicate<Order> isOwn = order -> name.equals(order.name());
    String lower = name.toLowerCase(Locale.ROOT);

    assertThat(state.byName().withPrefix(name).entries())
        .containsExactlyElementsOf(
            rows(isOwn)
                .sorted(comparing(row -> row.getValue().shipped(), nullsLast(naturalOrder())))
                .toList());
    assertThat(state.byName().withPrefix(name, null).entries())
        .containsExactlyElementsOf(rows(isOwn.and(order -> order.shippedAt() == null)).toList());
    assertThat(state.byName().findEntry(name, time))
        .isEqualTo(
            rows(isOwn.and(order -> time.toInstant().equals(order.shipped())))
                .findAny()
                .orElse(null));
    assertThat(state.byName().distinct(OffsetDateTime.class, name))
        .containsExactlyElementsOf(
            counts(
                rows(isOwn)
                    .map(row -> row.getValue().shipped())
                    .<OffsetDateTime>map(at -> at == null ? null : at.atOffset(ZoneOffset.UTC)),
                naturalOrder()));
    assertThat(state.byPlace().distinct(Place.class, name))
        .containsExactlyElementsOf(
            counts(
                rows(order -> name.equalsIgnoreCase(order.name()))
                    .map(row -> row.getValue().place()),
                comparing(Place::hall).thenComparing(Place::seat)));
    List<String> names =
        expected.values().stream()
            .map(Order::name)
            .filter(Objects::nonNull)
            .map(each -> each.toLowerCase(Locale.ROOT))
            .toList();
    assertThat(state.byPlace().distinct(String.class))
        .containsExactlyElementsOf(counts(names.stream(), naturalOrder()));
    assertThat(state.byPlace().startingWith(name).size())
        .isEqualTo(names.stream().filter(each -> each.startsWith(lower)).count());
  }

  record Counted(String tag) {
    static int created;

    Counted {
      created++;
    }
  }

  @Test
  void distinctValuesDecodeNoRow() {
    record Tagged(
        StateMap<Long, Counted> rows,
        @Index(of = "rows", by = "tag") StateIndex<Long, Counted> byTag) {}
    TestModel<Tagged> test =
        TestModel.of(
            RaftModel.transactional(Tagged.class)
                .writeVoid(
                    "put", Put.class, (s, w, ctx) -> s.rows().put(w.id(), new Counted("a"))));
    test.apply(new Put(1, null));
    test.apply(new Put(2, null));
    int before = Counted.created;

    assertThat(test.state().byTag().distinct(String.class))
        .containsExactly(new ValueCount<>("a", 2));
    assertThat(Counted.created).isEqualTo(before);
  }

  enum Tier {
    GOLD
  }

  record Member(Tier tier, String name) {}

  @Test
  void anEnumKeepsItsCaseInAnIndexThatIgnoresIt() {
    record Club(
        StateMap<Long, Member> rows,
        @Index(
                of = "rows",
                by = {"tier", "name"},
                ignoreCase = true,
                unique = true)
            StateIndex<Long, Member> byTier) {}
    TestModel<Club> test =
        TestModel.of(
            RaftModel.transactional(Club.class)
                .writeVoid(
                    "put",
                    Put.class,
                    (s, w, ctx) -> s.rows().put(w.id(), new Member(Tier.GOLD, "Ada"))));
    test.apply(new Put(1, null));
    Throwable refusal = catchThrowable(() -> test.apply(new Put(2, null)));

    assertThat(test.state().byTier().distinct(Tier.class))
        .containsExactly(new ValueCount<>(Tier.GOLD, 1));
    assertThat(StateIndex.duplicateIn(new CompletionException(refusal))).isEqualTo("byTier");
    assertThat(StateIndex.duplicateIn(new ExecutionException(refusal))).isEqualTo("byTier");
  }

  @Test
  void aWrongArgumentIsRefusedWithTheRightOne() {
    State state = TestModel.of(MODEL).state();

    assertThatThrownBy(() -> state.byName().distinct(Long.class))
        .hasMessageContaining("pass String.class");
    assertThatThrownBy(() -> state.byTag().distinct(String.class, "a"))
        .hasMessageContaining("pass fewer");
    assertThatThrownBy(() -> state.byName().startingWith("Ada", "20"))
        .hasMessageContaining("must be a string");
    assertThatThrownBy(() -> state.byTag().startingWith(LONG)).hasMessageContaining("only 256");
    assertThatThrownBy(() -> state.byName().withPrefix(null, null))
        .hasMessageContaining("name is null");
    assertThat(StateIndex.duplicateIn(new CommandRefusedException(StateIndex.DUPLICATE, "own")))
        .isNull();
  }

  @Test
  void distinctListsTheEarliestAndLatestTimes() {
    record Ends(
        StateMap<Long, OffsetDateTime> rows,
        @Index(of = "rows", by = "value") StateIndex<Long, OffsetDateTime> byEnd) {}
    TestModel<Ends> test =
        TestModel.of(
            RaftModel.transactional(Ends.class)
                .writeVoid(
                    "put",
                    Put.class,
                    (s, w, ctx) -> {
                      s.rows().put(1L, OffsetDateTime.MAX);
                      s.rows().put(2L, OffsetDateTime.MIN);
                    }));
    test.apply(new Put(1, null));

    assertThat(test.state().byEnd().distinct(OffsetDateTime.class).map(ValueCount::value))
        .containsExactly(OffsetDateTime.MIN, OffsetDateTime.MAX);
  }

  @Test
  void aKeyKeepsItsOffsetOrIsRefused() {
    record Timed(StateMap<OffsetDateTime, Long> rows) {}

    assertThatThrownBy(() -> TestModel.of(RaftModel.transactional(Timed.class)))
        .hasMessageContaining("cannot be a key");
  }
}
