package io.vertxraft.app.scenarios.indexes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Index;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateRange;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.member.HttpOutcome;
import io.vertxraft.app.impl.schema.Schema;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.testkit.TestModel;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What handlers see of declared indexes. */
class IndexesTest {
  record User(String email, int karma) {}

  record Article(List<String> tags, Instant createdAt) {}

  record Favorite(long user, long article) {}

  record Sku(String maker, int number) {}

  record Line(Sku sku, int quantity) {}

  record Address(String city) {}

  enum Status {
    OPEN,
    CLOSED
  }

  record Order(
      Optional<Address> address,
      List<Line> lines,
      Status status,
      OptionalInt priority,
      BigDecimal total) {}

  sealed interface Payment {}

  record Card(String payer) implements Payment {}

  record Transfer(String payer, String iban) implements Payment {}

  record Cash(long cents) implements Payment {}

  record State(
      @Index(of = "users", by = "email", unique = true, ignoreCase = true)
          StateIndex<Long, User> byEmail,
      StateMap<Long, User> users,
      @Index(of = "users", by = "karma") StateIndex<Long, User> byKarma,
      StateMap<Long, Article> articles,
      @Index(
              of = "articles",
              by = {"tags", "createdAt"})
          StateIndex<Long, Article> byTag,
      StateMap<Favorite, Boolean> favorites,
      @Index(of = "favorites", by = "key.article") StateIndex<Favorite, Boolean> fans,
      StateMap<Long, Order> orders,
      @Index(of = "orders", by = "address.city") StateIndex<Long, Order> byCity,
      @Index(of = "orders", by = "lines.sku") StateIndex<Long, Order> bySku,
      @Index(
              of = "orders",
              by = {"status", "priority", "total"})
          StateIndex<Long, Order> queue,
      StateMap<String, Payment> payments,
      @Index(of = "payments", by = "payer") StateIndex<String, Payment> byPayer,
      StateMap<Long, Set<String>> aliases,
      @Index(of = "aliases", by = "value", unique = true) StateIndex<Long, Set<String>> byAlias) {}

  record Step() implements Write<Void> {}

  private Consumer<State> step;
  private final TestModel<State> model =
      TestModel.of(
          RaftModel.transactional(State.class)
              .writeVoid("step", Step.class, (state, write, context) -> step.accept(state)));

  private State write(Consumer<State> handler) {
    step = handler;
    model.apply(new Step());
    return model.state();
  }

  private State putUser(long id, String email) {
    return write(s -> s.users().put(id, new User(email, 0)));
  }

  private static <K> List<K> keys(StateRange<K, ?> range) {
    return range.keys().toList();
  }

  private State articles() {
    return write(
        s -> {
          s.articles().put(1L, new Article(List.of("java", "raft", "java"), at(30)));
          s.articles().put(2L, new Article(List.of("java"), at(10)));
          s.articles().put(3L, new Article(List.of("javascript"), at(20)));
          s.articles().put(4L, new Article(Arrays.asList("java", null), at(10)));
          s.articles().put(5L, new Article(List.of("java"), null));
          s.articles().put(6L, new Article(null, at(1)));
        });
  }

  private static Instant at(long second) {
    return Instant.ofEpochSecond(second);
  }

  @Test
  void aHandlerSeesItsOwnChangesWhichARefusalUndoes() {
    putUser(1, "ada@example.com");

    assertThatThrownBy(
            () ->
                write(
                    s -> {
                      s.users().put(1L, new User("eve@example.com", 0));
                      assertThat(s.byEmail().find("ada@example.com")).isNull();
                      assertThat(s.byEmail().find("eve@example.com")).isNotNull();
                      throw new CommandRefusedException("NO", "no");
                    }))
        .hasMessage("no");

    assertThat(model.state().byEmail().values()).containsExactly(new User("ada@example.com", 0));
  }

  @Test
  void aDuplicateIsRefusedWithoutItsValue() {
    putUser(1, "ada@example.com");

    CommandRefusedException refusal =
        catchThrowableOfType(CommandRefusedException.class, () -> putUser(2, "ADA@example.com"));

    assertThat(refusal.kind()).isEqualTo(StateIndex.DUPLICATE);
    assertThat(refusal)
        .hasMessage("another row of users has this value of the unique index byEmail");
    assertThat(refusal.detail()).hasToString("{\"uniqueIndex\":\"byEmail\"}");
    assertThat(HttpOutcome.of(refusal)).isEqualTo(new HttpOutcome(409, "DUPLICATE"));
    assertThat(keys(putUser(1, "Ada@example.com").users())).containsExactly(1L);
  }

  @Test
  void anApplicationsOwnRefusalOfThatKindKeepsItsStatus() {
    assertThat(HttpOutcome.of(new CommandRefusedException("DUPLICATE", "taken")).status())
        .isEqualTo(422);
  }

  @Test
  void aHandlerThatCatchesTheRefusalHasStoredNothing() {
    putUser(1, "ada@example.com");

    write(
        s -> {
          assertThatThrownBy(() -> s.users().put(2L, new User("ada@example.com", 7)))
              .isInstanceOf(CommandRefusedException.class);
          s.users().put(3L, new User("bob@example.com", 0));
        });

    assertThat(keys(model.state().byKarma())).containsExactly(1L, 3L);
    assertThat(keys(model.restart().state().users())).containsExactly(1L, 3L);
  }

  @Test
  void aUniqueValueMovesOnceItIsFreeAndNullIsNeverADuplicate() {
    putUser(1, "ada@example.com");
    putUser(2, null);
    putUser(1, null);

    assertThat(keys(putUser(2, "ada@example.com").byEmail())).containsExactly(2L);
  }

  @Test
  void eachElementOfAUniqueCollectionBelongsToOneRow() {
    write(s -> s.aliases().put(1L, Set.of("a", "b")));

    assertThatThrownBy(() -> write(s -> s.aliases().put(2L, Set.of("c", "b"))))
        .hasMessageContaining("byAlias");
    assertThat(write(s -> s.aliases().put(1L, Set.of("b", "c"))).byAlias().find("a")).isNull();
  }

  @Test
  void caseIsIgnoredInEveryLocale() {
    Locale before = Locale.getDefault();
    Locale.setDefault(Locale.forLanguageTag("tr"));
    try {
      putUser(1, "INFO@ΟΔΟΣ.example");
      assertThat(model.state().byEmail().find("info@οδος.example")).isNotNull();
    } finally {
      Locale.setDefault(before);
    }
    assertThat(model.state().byEmail().find("Info@οδοσ.EXAMPLE")).isNotNull();
  }

  @Test
  void aCompoundIndexHasAnEntryForEachDistinctElement() {
    StateIndex<Long, Article> byTag = articles().byTag();

    assertThat(keys(byTag)).containsExactly(2L, 4L, 1L, 3L, 1L);
    assertThat(keys(byTag.withPrefix("java").reversed())).containsExactly(1L, 4L, 2L);
    assertThat(byTag.withPrefix("jav").size()).isZero();
    assertThat(byTag.withPrefix("java").values().skip(2).map(Article::createdAt))
        .containsExactly(at(30));
    assertThat(byTag.find("raft", at(30))).isEqualTo(model.state().articles().get(1L));
    assertThatThrownBy(() -> byTag.find("java", at(10))).hasMessageContaining("several rows");
    assertThatThrownBy(() -> byTag.find("java"))
        .hasMessage(
            "find has 1 values, but the index byTag needs one for each of [tags, createdAt]");
  }

  @Test
  void aPageContinuesAfterAPrefixOrAKey() {
    StateIndex<Long, Article> byTag = articles().byTag();

    assertThat(keys(byTag.withPrefix("java").belowPrefix("java", at(10), 4).reversed()))
        .containsExactly(2L);
    assertThat(keys(byTag.withPrefix("java").abovePrefix("java", at(10), 2L)))
        .containsExactly(4L, 1L);
    assertThat(keys(byTag.withPrefix("java", at(10)).reversed().above(2L))).containsExactly(4L);
    assertThat(keys(byTag.withPrefix("java", at(10)).atMost(2L))).containsExactly(2L);
    assertThatThrownBy(() -> byTag.withPrefix("java").above(2L))
        .hasMessageContaining("first call withPrefix with a value for each of [tags, createdAt]");
    assertThatThrownBy(() -> byTag.withPrefix(7))
        .hasMessageContaining("index byTag")
        .hasMessageContaining("tags is a java.lang.Integer; expected a String");
  }

  @Test
  void aLoopSeesTheRowsThatExistedWhenItBegan() {
    articles();

    write(
        s -> {
          for (var entry : s.byTag().withPrefix("java")) {
            s.articles().clear();
            assertThat(entry.getValue().tags()).contains("java");
          }
          s.articles().put(9L, new Article(List.of("new"), at(1)));
        });

    assertThat(keys(model.state().byTag())).containsExactly(9L);
  }

  @Test
  void clearRemovesTheRowsFromTheMapAndItsOtherIndexes() {
    articles();
    write(
        s -> {
          s.favorites().put(new Favorite(1, 7), true);
          s.favorites().put(new Favorite(2, 8), true);
          s.favorites().put(new Favorite(3, 7), true);
          assertThat(keys(s.fans().abovePrefix(7, 1))).startsWith(new Favorite(3, 7));
          s.fans().withPrefix(7).clear();
          s.byTag().atLeastPrefix("javascript").clear();
        });

    State state = model.restart().state();
    assertThat(keys(state.favorites())).containsExactly(new Favorite(2, 8));
    assertThat(keys(state.byTag())).containsExactly(2L, 4L);
    assertThatThrownBy(() -> state.fans().withPrefix(99).clear())
        .hasMessageContaining("only by the handler of a write");
  }

  @Test
  void componentsMayBeNestedOptionalOrOfSubtypes() {
    Sku bolt = new Sku("acme", 0);
    List<Line> lines = List.of(new Line(bolt, 1), new Line(new Sku("acme", 2), 1));
    Optional<Address> oslo = Optional.of(new Address("Oslo"));
    BigDecimal total = new BigDecimal("1.50");

    State state =
        write(
            s -> {
              s.orders().put(1L, new Order(oslo, lines, Status.OPEN, OptionalInt.of(0), total));
              s.orders()
                  .put(
                      2L,
                      new Order(
                          Optional.empty(), List.of(), Status.OPEN, OptionalInt.empty(), total));
              s.payments().put("a", new Card("ada"));
              s.payments().put("b", new Cash(5));
              s.payments().put("c", new Transfer("ada", "x"));
              s.users().put(1L, new User("x", 0));
              s.users().put(2L, new User("y", -1));
            });

    assertThat(keys(state.byCity())).containsExactly(1L);
    assertThat(keys(state.bySku().withPrefix(bolt))).containsExactly(1L);
    assertThat(state.queue().find(Status.OPEN, 0, new BigDecimal("1.5")).lines()).isEqualTo(lines);
    assertThat(state.queue().size()).isOne();
    assertThat(keys(state.byPayer().withPrefix("ada"))).containsExactly("a", "c");
    assertThat(keys(state.byKarma())).containsExactly(2L, 1L);
  }

  @Test
  void textBeyondTheKeyLimitIsFoundAndUnique() {
    String start = "x".repeat(100_000);
    putUser(1, start + "a");
    putUser(2, start + "b");

    assertThat(model.restart().state().byEmail().withPrefix(start + "B").keys())
        .containsExactly(2L);
    assertThat(model.state().byEmail().find(start)).isNull();
    assertThatThrownBy(() -> putUser(3, start + "A")).hasMessageContaining("unique index byEmail");
  }

  record Wide(List<Integer> numbers, String title) {}

  record Wides(
      StateMap<Long, Wide> rows,
      @Index(
              of = "rows",
              by = {"numbers", "title"})
          StateIndex<Long, Wide> index) {}

  @Test
  void theElementsOfACollectionRepeatLittleOfALongText() {
    Wide wide =
        new Wide(
            IntStream.range(0, 80_000).map(i -> i % 1_000).boxed().toList(), "x".repeat(100_000));
    ManagedState<Wides> rows =
        new ManagedState<>(Schema.evolving(Wides.class, Map.of(), List.of()));
    rows.begin();

    rows.state().rows().put(1L, wide);

    assertThat(rows.sizes().get(1).rows()).isEqualTo(1_000);
    assertThat(rows.sizes().get(1).bytes()).isLessThan(300_000);
    assertThat(rows.state().index().withPrefix(7, wide.title()).size()).isOne();
  }

  @Test
  void aRowWithTooManyEntriesIsRefused() {
    Wide wide = new Wide(IntStream.range(0, 50_000).boxed().toList(), "x".repeat(4_000));
    TestModel<Wides> wides =
        TestModel.of(
            RaftModel.transactional(Wides.class)
                .writeVoid("step", Step.class, (s, w, ctx) -> s.rows().put(1L, wide)));

    assertThatThrownBy(() -> wides.apply(new Step()))
        .hasMessageContaining("the entries of a row in the index index have more than 8388608");
  }
}
