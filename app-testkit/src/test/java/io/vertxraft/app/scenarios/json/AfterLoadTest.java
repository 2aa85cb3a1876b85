package io.vertxraft.app.scenarios.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.testkit.TestModel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Derived data is rebuilt after a load, and a test notices if it is not. */
@SuppressWarnings("deprecation") // the JSON state
class AfterLoadTest {
  record Create(String document, String owner) implements Write<Void> {}

  record Owned(String owner) implements Query<List<String>> {}

  record Report() implements Query<String> {}

  static final class Documents {
    final Map<String, String> owners = new TreeMap<>(Map.of("welcome", "admin"));
    final Set<Token> tokens = new HashSet<>();
    final transient Map<String, Set<String>> byOwner = new HashMap<>();

    void index(String document, String owner) {
      byOwner.computeIfAbsent(owner, first -> new HashSet<>()).add(document);
    }
  }

  /** Its hash code, and so its place in a table, changes with each load. */
  static final class Token {
    String document;
  }

  private static final RaftModel<Documents> UNINDEXED =
      RaftModel.json(Documents.class, Documents::new)
          .writeVoid(
              "create",
              Create.class,
              (s, w, ctx) -> {
                s.owners.put(w.document(), w.owner());
                s.index(w.document(), w.owner());
                Token token = new Token();
                token.document = w.document();
                s.tokens.add(token);
              })
          .query(
              "owned",
              Owned.class,
              (s, q) -> new ArrayList<>(s.byOwner.getOrDefault(q.owner(), Set.of())));

  private static final RaftModel<Documents> INDEXED =
      UNINDEXED.afterLoad(s -> s.owners.forEach(s::index));

  @Test
  void aQueryThatReadsAnIndexWhichALoadEmptiesFails() {
    TestModel<Documents> test = TestModel.of(UNINDEXED);
    test.apply(new Create("d1", "ada"));

    assertThat(test.read(new Owned("bob"))).isEmpty();
    assertThatThrownBy(() -> test.read(new Owned("ada")))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("query 'owned'", "loaded copy", "afterLoad");
  }

  @Test
  void theInitialStateAndEveryLoadedOneAreIndexed() {
    TestModel<Documents> test = TestModel.of(INDEXED);
    assertThat(test.read(new Owned("admin"))).containsExactly("welcome");

    // These collide, so the rebuilt table has another order.
    test.apply(new Create("BB", "ada"));
    test.apply(new Create("Aa", "ada"));

    assertThat(test.read(new Owned("ada"))).containsExactly("BB", "Aa");
    assertThat(test.restart().read(new Owned("ada"))).containsExactly("Aa", "BB");
    assertThat(test.upgradeTo(INDEXED.version(1).migrate((from, json) -> json)).state().byOwner)
        .containsOnlyKeys("admin", "ada");
  }

  @Test
  void aStateInItsOwnFormatIsPreparedToo() {
    RaftModel<long[]> model =
        RaftModel.of(() -> new long[] {3, 0})
            .snapshots(
                (state, writer) -> writer.write(Buffer.buffer().appendLong(state[0])),
                reader -> reader.read().map(bytes -> new long[] {bytes.getLong(0), 0}))
            .afterLoad(state -> state[1] += 2 * state[0]);

    assertThat(TestModel.of(model).restart().state()).containsExactly(3, 6);
  }

  @Test
  void aFunctionThatChangesSavedFieldsFails() {
    TestModel<Documents> test =
        TestModel.of(UNINDEXED.afterLoad(s -> s.owners.merge("welcome", "!", String::concat)));

    assertThatThrownBy(() -> test.apply(new Create("d1", "ada")))
        .hasMessageContaining("differs in Documents.owners on a loaded copy");
  }

  @Test
  void aResultMayDependOnTheOrderOfAHashTableOrOnAClock() {
    AtomicLong clock = new AtomicLong();
    List<Function<Documents, String>> reports =
        List.of(
            s -> s.tokens.stream().map(token -> token.document).toList().toString(),
            s -> s.tokens.iterator().next().document,
            s -> "at " + clock.incrementAndGet());
    for (Function<Documents, String> report : reports) {
      TestModel<Documents> test =
          TestModel.of(INDEXED.query("report", Report.class, (s, q) -> report.apply(s)));
      for (char name = 'a'; name < 'k'; name++) {
        test.apply(new Create("document " + name, "ada"));
        assertThat(test.read(new Report())).isNotEmpty();
      }
    }
  }

  @Test
  void aLargeStateIsCopiedForFewOfItsQueries() {
    AtomicInteger loads = new AtomicInteger();
    TestModel<Documents> test = TestModel.of(UNINDEXED.afterLoad(s -> loads.incrementAndGet()));
    test.apply(new Create("d".repeat(400_000), "ada"));
    loads.set(0);

    for (int i = 0; i < 50; i++) {
      test.read(new Owned("bob"));
    }

    assertThat(loads).hasValue(1);
  }
}
