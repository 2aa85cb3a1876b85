package io.vertxraft.app.scenarios.indexes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.app.Index;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.app.testkit.UpgradeReport;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the release check says about the next release's indexes of the existing rows. */
class IndexCheckTest {
  record Seat(String hall, int number) {}

  record Ticket(String owner, String note, Seat seat, List<Seat> extras) {}

  record First(StateMap<Long, Ticket> tickets, StateMap<Long, Seat> seats) {}

  record Fill() implements Write<Void> {}

  record Labelled(String hall, int number, String label) {}

  record Later(
      String owner,
      String note,
      Labelled seat,
      List<Labelled> extras,
      Optional<Instant> dueAt,
      Long account,
      Seat upgrade,
      long priority) {}

  private static UpgradeReport check(Class<?> next) {
    TestModel<First> first =
        TestModel.of(
            RaftModel.transactional(First.class)
                .writeVoid(
                    "fill",
                    Fill.class,
                    (state, fill, ctx) -> {
                      Seat one = new Seat("A", 1);
                      Seat two = new Seat("A", 2);
                      state.tickets().put(1L, new Ticket("ada", null, one, List.of(two)));
                      state.tickets().put(2L, new Ticket("Ada", null, two, List.of(one)));
                      state.seats().put(1L, one);
                    }));
    first.apply(new Fill());
    return first
        .release()
        .check(RaftModel.transactional(next).writeVoid("fill", Fill.class, (s, w, ctx) -> {}));
  }

  record Extended(
      StateMap<Long, Later> tickets,
      StateMap<Long, Labelled> seats,
      @Index(
              of = "tickets",
              by = {"owner", "dueAt"})
          StateIndex<Long, Later> byOwner,
      @Index(
              of = "tickets",
              by = {"owner", "upgrade.number"})
          StateIndex<Long, Later> byUpgrade,
      @Index(of = "tickets", by = "seat", unique = true) StateIndex<Long, Later> bySeat,
      @Index(of = "tickets", by = "extras") StateIndex<Long, Later> byExtra,
      @Index(of = "seats", by = "value") StateIndex<Long, Labelled> byValue) {}

  @Test
  void reportsEachIndexThatANewComponentEmpties() {
    String problem =
        " neither lists nor constrains the existing rows, in which its new components ";

    assertThatThrownBy(check(Extended.class)::assertSafe)
        .hasMessageContainingAll(
            "byOwner" + problem + "[dueAt]",
            "byUpgrade" + problem + "[upgrade.number]",
            "bySeat" + problem + "[seat.label]",
            "byExtra" + problem + "[extras.label]",
            "byValue" + problem + "[label]");
  }

  record Violated(
      StateMap<Long, Later> tickets,
      StateMap<Long, Seat> seats,
      @Index(of = "tickets", by = "owner", unique = true, ignoreCase = true)
          StateIndex<Long, Later> byOwner,
      @Index(of = "tickets", by = "priority", unique = true) StateIndex<Long, Later> byPriority) {}

  @Test
  void reportsEachUniqueIndexThatExistingRowsViolate() {
    assertThatThrownBy(check(Violated.class)::assertSafe)
        .hasMessageContainingAll("byOwner is unique, but", "byPriority is unique, but");
  }

  record Harmless(
      StateMap<Long, Later> tickets,
      StateMap<Long, Seat> seats,
      @Index(of = "tickets", by = "account", unique = true) StateIndex<Long, Later> onlyNew,
      @Index(
              of = "tickets",
              by = {"owner", "priority"})
          StateIndex<Long, Later> newPrimitive,
      @Index(
              of = "tickets",
              by = {"owner", "note"})
          StateIndex<Long, Later> nullBefore,
      @Index(
              of = "tickets",
              by = {"note", "priority"})
          StateIndex<Long, Later> nullAndPrimitive,
      @Index(
              of = "tickets",
              by = {"account", "priority"})
          StateIndex<Long, Later> bothNew,
      @Index(of = "tickets", by = "seat.number", unique = true) StateIndex<Long, Later> oldPart) {}

  @Test
  void acceptsIndexesThatListWhatTheyShould() {
    assertThat(check(Harmless.class).isUpgradeSafe()).isTrue();
  }

  record Lowered(String owner, String note, Seat seat, List<Seat> extras) {
    Lowered {
      owner = owner.toLowerCase(Locale.ROOT);
    }
  }

  record Folded(
      StateMap<Long, Lowered> tickets,
      StateMap<Long, Seat> seats,
      @Index(of = "tickets", by = "owner", ignoreCase = true) StateIndex<Long, Lowered> byOwner) {}

  @Test
  void acceptsAConstructorThatMovesNoEntry() {
    assertThat(check(Folded.class).isUpgradeSafe()).isTrue();
  }
}
