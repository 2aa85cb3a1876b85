package io.vertxraft.app.scenarios.indexes;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Index;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.scenarios.indexes.Library.Book;
import io.vertxraft.app.scenarios.indexes.Library.Books;
import io.vertxraft.app.scenarios.indexes.Library.Put;
import io.vertxraft.app.scenarios.indexes.Library.Unique;
import io.vertxraft.app.testkit.TestModel;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Indexes across upgrades and rollbacks. */
class IndexReleasesTest {
  record One(StateMap<Long, String> users) {}

  record Two(
      StateMap<Long, String> users,
      @Index(of = "users", by = "value", unique = true) StateIndex<Long, String> byEmail) {}

  record HandKept(StateMap<Long, String> users, StateMap<String, Long> byEmail) {}

  record Register(long id, String email) implements Write<Void> {}

  record Find(String email) implements Query<Long> {}

  private static final RaftModel<One> ONE = withRegister(RaftModel.transactional(One.class));

  private static final RaftModel<Two> TWO =
      RaftModel.transactional(Two.class)
          .writeVoid("register", Register.class, (s, w, ctx) -> s.users().put(w.id(), w.email()))
          .query(
              "find",
              Find.class,
              (s, q) -> s.byEmail().withPrefix(q.email()).keys().findFirst().orElse(null));

  private static RaftModel<One> withRegister(RaftModel<One> model) {
    return model.writeVoid(
        "register", Register.class, (s, w, ctx) -> s.users().put(w.id(), w.email()));
  }

  private static void requireTaken(TestModel<Two> group, String email, long owner) {
    assertThat(group.read(new Find(email))).isEqualTo(owner);
    assertThatThrownBy(() -> group.apply(new Register(999, email))).hasMessageContaining("byEmail");
  }

  @Test
  void anIndexIsCompleteAfterARollback() {
    TestModel<One> one = TestModel.of(ONE);
    for (long id = 1; id <= 300; id++) {
      one.apply(new Register(id, id + "@example.com"));
    }
    one.release().check(TWO).assertSafe();
    TestModel<One> back = one.upgradeTo(TWO).upgradeTo(ONE);
    back.apply(new Register(301, "ada@example.com"));
    back.apply(new Register(302, "x".repeat(900_000)));

    TestModel<Two> two = back.upgradeTo(TWO);

    requireTaken(two, "ada@example.com", 301);
    requireTaken(two, "250@example.com", 250);
    requireTaken(two, "x".repeat(900_000), 302);
  }

  @Test
  void anIndexReplacesAMapThatHandlersHaveMaintained() {
    TestModel<HandKept> before =
        TestModel.of(
            RaftModel.transactional(HandKept.class)
                .retire(HandKept.class, "byEmail")
                .writeVoid(
                    "register",
                    Register.class,
                    (s, w, ctx) -> {
                      s.users().put(w.id(), w.email());
                      s.byEmail().put(w.email(), w.id());
                    }));
    before.apply(new Register(1, "ada@example.com"));

    TestModel<Two> after = before.upgradeTo(TWO.discard(Two.class, "byEmail"));
    after.apply(new Register(2, "bob@example.com"));

    requireTaken(after.restart(), "ada@example.com", 1);
  }

  @Test
  void theSwitchFromAManagedModelBuildsTheIndexes() {
    RaftModel<One> managed = withRegister(RaftModel.managed(One.class));
    TestModel<One> before = TestModel.of(managed);
    before.apply(new Register(1, "ada@example.com"));

    TestModel<Two> after = before.upgradeTo(TWO.version(1).after(managed));

    requireTaken(after, "ada@example.com", 1);
    requireTaken(after.restart(), "ada@example.com", 1);
  }

  @Test
  void duplicatesOfAnotherReleaseAreListedUntilTheyAreCorrected() {
    TestModel<Library.Plain> plain = TestModel.of(Library.PLAIN);
    plain.apply(new Put(1, new Book("x1", List.of(), 0)));
    plain.apply(new Put(2, new Book("X1", List.of(), 0)));
    TestModel<Unique> unique = plain.upgradeTo(Library.UNIQUE);

    unique.apply(new Put(2, new Book("X1", List.of("kept"), 3)));

    assertThat(unique.state().byIsbn().withPrefix("x1").keys()).containsExactly(1L, 2L);
    assertThatThrownBy(() -> unique.state().byIsbn().find("x1"))
        .hasMessageContaining("several rows");
    assertThatThrownBy(() -> unique.apply(new Put(3, new Book("x1", List.of(), 0))))
        .hasMessageContaining("another row");

    unique.apply(new Put(1, null));

    assertThat(unique.state().byIsbn().find("x1").year()).isEqualTo(3);
  }

  enum Few {
    A
  }

  enum Many {
    A,
    B
  }

  record Narrow(Few kind, int size) {}

  record Wide(Many kind, long size) {}

  record Older(
      StateMap<Long, Narrow> rows,
      @Index(
              of = "rows",
              by = {"kind", "size"})
          StateIndex<Long, Narrow> index) {}

  record Newer(StateMap<Long, Wide> rows) {}

  record Fill() implements Write<Void> {}

  @Test
  void constantsAndNumbersOfALaterReleaseAreIndexed() {
    TestModel<Newer> newer =
        TestModel.of(
            RaftModel.transactional(Newer.class)
                .writeVoid(
                    "fill",
                    Fill.class,
                    (s, w, ctx) -> {
                      s.rows().put(1L, new Wide(Many.B, 0));
                      s.rows().put(2L, new Wide(Many.A, Long.MAX_VALUE));
                      s.rows().put(3L, new Wide(Many.A, 1));
                    }));
    newer.apply(new Fill());

    Older older = newer.upgradeTo(RaftModel.transactional(Older.class)).state();

    assertThat(older.index().keys()).containsExactly(3L, 2L, 1L);
  }

  static final class Early {
    sealed interface Login {}

    record Local(String email) implements Login {}

    record State(
        StateMap<Long, Login> rows,
        @Index(of = "rows", by = "email") StateIndex<Long, Login> index) {}
  }

  static final class Late {
    sealed interface Login {}

    record Local(String email, String role) implements Login {
      Local {
        role = role == null ? "user" : role;
      }
    }

    record Federated(String email) implements Login {}

    record State(
        StateMap<Long, Login> rows,
        @Index(of = "rows", by = "role") StateIndex<Long, Login> index) {}
  }

  private static final RaftModel<Early.State> EARLY =
      RaftModel.transactional(Early.State.class)
          .writeVoid("fill", Fill.class, (s, w, ctx) -> s.rows().put(1L, new Early.Local("a")));

  private static final RaftModel<Late.State> LATE =
      RaftModel.transactional(Late.State.class)
          .writeVoid("fill", Fill.class, (s, w, ctx) -> s.rows().put(2L, new Late.Federated("b")));

  @Test
  void aSubtypeOfALaterReleaseIsIndexed() {
    TestModel<Late.State> late = TestModel.of(LATE);
    late.apply(new Fill());

    assertThat(late.upgradeTo(EARLY).state().index().withPrefix("b").keys()).containsExactly(2L);
  }

  @Test
  void theReleaseCheckReportsADefaultThatAnIndexLacks() {
    TestModel<Early.State> early = TestModel.of(EARLY);
    early.apply(new Fill());

    assertThatThrownBy(() -> early.release().check(LATE).assertSafe())
        .hasMessageContaining("the index index has the stored values");
  }

  @Test
  void randomWritesAndReleasesKeepEveryIndexCompleteAndUnique() {
    for (long seed = 1; seed <= 20; seed++) {
      Random random = new Random(seed);
      TestModel<? extends Books> group = TestModel.of(Library.PLAIN);
      for (int step = 0; step < 200; step++) {
        if (random.nextInt(25) == 0) {
          group = group.upgradeTo(Library.RELEASES.get(random.nextInt(3)));
        }
        Write<Void> write = Library.anyWrite(random::nextLong);
        boolean isDuplicate = isDuplicate(group.state(), write);
        assertThat(isRefused(group, write)).as("seed %d: %s", seed, write).isEqualTo(isDuplicate);
        group.state().verify();
        if (group.state() instanceof Unique state) {
          requireFindFailsForDuplicates(state);
        }
      }
    }
  }

  private static boolean isDuplicate(Books state, Write<Void> write) {
    if (!(state instanceof Unique
        && write instanceof Put put
        && put.book() != null
        && put.book().isbn() != null)) {
      return false;
    }
    List<Long> owners =
        state
            .books()
            .entries()
            .filter(row -> put.book().isbn().equalsIgnoreCase(row.getValue().isbn()))
            .map(row -> row.getKey())
            .toList();
    return !owners.isEmpty() && !owners.contains(put.id());
  }

  private static boolean isRefused(TestModel<?> group, Write<Void> write) {
    try {
      group.apply(write);
      return false;
    } catch (CommandRefusedException refused) {
      assertThat(refused.kind()).isEqualTo(StateIndex.DUPLICATE);
      return true;
    }
  }

  private static void requireFindFailsForDuplicates(Unique state) {
    state
        .books()
        .values()
        .map(Book::isbn)
        .filter(Objects::nonNull)
        .collect(groupingBy(Library::lower, counting()))
        .forEach(
            (isbn, count) -> {
              if (count == 1) {
                assertThat(state.byIsbn().find(isbn).isbn()).isEqualToIgnoringCase(isbn);
              } else {
                assertThatThrownBy(() -> state.byIsbn().find(isbn)).hasMessageContaining("several");
              }
            });
  }
}
