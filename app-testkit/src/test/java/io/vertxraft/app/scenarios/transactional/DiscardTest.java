package io.vertxraft.app.scenarios.transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.browse.RowCorrection;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.schema.Schema;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.impl.state.StateRecord;
import io.vertxraft.app.testkit.TestModel;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Removed components and maps, and the releases that come after them. */
class DiscardTest {
  record Line(String sku, int bonusPoints) {}

  record Both(String sku, int bonusPoints, int credit) {}

  record Last(String sku, int credit) {}

  record Lines(StateMap<Long, List<Line>> orders) {}

  record BothLines(StateMap<Long, List<Both>> orders) {}

  record LastLines(StateMap<Long, List<Last>> orders) {}

  private static final RaftModel<LastLines> LAST =
      RaftModel.transactional(LastLines.class).discard(Last.class, "bonusPoints", "credit");

  private static final RaftModel<BothLines> RETIRING =
      RaftModel.transactional(BothLines.class).retire(Both.class, "bonusPoints");

  private static Release<Lines> first() {
    return new Release<>(Lines.class).write(s -> s.orders().put(1L, List.of(new Line("tea", 5))));
  }

  private static Release<BothLines> backfilled(int rows) {
    return first()
        .then(RETIRING)
        .write(
            s ->
                LongStream.range(0, rows)
                    .forEach(id -> s.orders().put(id, List.of(new Both("tea", 5, 5)))));
  }

  @Test
  void aStateThatHasNeverHadTheReplacementIsRefused() {
    assertThatThrownBy(() -> first().then(LAST))
        .hasMessageContaining("discard .orders[*][*].bonusPoints for .orders[*][*].credit");

    assertThat(backfilled(2).then(LAST).state().orders().get(1L))
        .containsExactly(new Last("tea", 5));
    new Release<>(LAST).write(s -> {}).then(LAST);
  }

  @Test
  void aReleaseFromBeforeAFinishedRenameDoesNotStart() {
    Release<LastLines> last = backfilled(2).then(LAST).deleteDiscarded();

    assertThatThrownBy(() -> last.then(Lines.class))
        .hasMessageContaining("lack .orders[*][*].credit and add .orders[*][*].bonusPoints");
    // Without a replacement, one component was removed and another added.
    first()
        .then(RaftModel.transactional(Lines.class).retire(Line.class, "bonusPoints"))
        .then(RaftModel.transactional(LastLines.class).discard(Last.class, "bonusPoints"))
        .deleteDiscarded()
        .then(Lines.class);
  }

  @Test
  void aStateThatHasNeverHadTheReplacingMapIsRefused() {
    record Renamed(StateMap<Long, List<Line>> carts) {}
    RaftModel<Renamed> renamed =
        RaftModel.transactional(Renamed.class).discard(Renamed.class, "orders", "carts");

    assertThatThrownBy(() -> first().then(renamed)).hasMessageContaining("has never had");
    first()
        .then(RaftModel.transactional(Lines.class).retire(Lines.class, "orders"))
        .write(s -> s.orders().clear())
        .then(renamed);
  }

  @Test
  void theReplacementMustBeAComponentOrBeDiscardedItself() {
    RaftModel<LastLines> model = RaftModel.transactional(LastLines.class);

    assertThatThrownBy(() -> TestModel.of(model.discard(Last.class, "points", "credits")))
        .hasMessageContaining("replacement LastLines.orders[*][*].credits, which does not exist");
    assertThatThrownBy(() -> model.discard(Last.class, "points", "points"))
        .hasMessageContaining("by itself");
    backfilled(1).then(LAST.discard(Last.class, "points", "bonusPoints")).write(s -> {});
  }

  @Test
  void onlyAfterTheDeletionIsADiscardedNameUnsetAndFree() {
    record Text(String sku, String bonusPoints, int credit) {}
    record TextLines(StateMap<Long, List<Text>> orders) {}
    Release<LastLines> last =
        backfilled(600).then(LAST).write(s -> s.orders().put(0L, s.orders().get(1L)));
    assertThatThrownBy(() -> last.then(TextLines.class)).hasMessageContaining("delete-discarded");
    assertThat(last.then(RETIRING).state().orders().values())
        .containsOnly(List.of(new Both("tea", 5, 5)));

    last.deleteDiscarded();

    assertThat(last.then(RETIRING).state().orders().values())
        .hasSize(600)
        .containsOnly(List.of(new Both("tea", 0, 5)));
    assertThat(last.then(LastLines.class).then(TextLines.class).state().orders().values())
        .containsOnly(List.of(new Text("tea", null, 5)));
  }

  @Test
  void valuesThatARollbackHasStoredAreDeletedAgain() {
    Release<BothLines> returned =
        backfilled(2)
            .then(LAST)
            .deleteDiscarded()
            .then(RETIRING)
            .write(s -> s.orders().put(0L, List.of(new Both("tea", 7, 7))));

    assertThat(returned.then(LAST).deleteDiscarded().then(RETIRING).state().orders().get(0L))
        .containsExactly(new Both("tea", 0, 7));
  }

  @Test
  void aValueWhoseReplacementIsUnsetIsKeptAndCounted() {
    Release<LastLines> last =
        backfilled(3).write(s -> s.orders().put(1L, List.of(new Both("tea", 9, 0)))).then(LAST);

    assertThat(last.test.deleteDiscarded()).isOne();

    assertThat(last.then(RETIRING).state().orders().values().map(lines -> lines.get(0)))
        .containsExactly(new Both("tea", 0, 5), new Both("tea", 9, 0), new Both("tea", 0, 5));
    assertThat(last.test.deleteDiscarded()).as("the path stays on record").isOne();
  }

  @Test
  void aReleaseRestartsAfterADeletionHasKeptAValueThatWasRenamedTwice() {
    record Third(String sku, int credit, int balance) {}
    record ThirdLines(StateMap<Long, List<Third>> orders) {}
    record Final(String sku, int balance) {}
    record FinalLines(StateMap<Long, List<Final>> orders) {}
    RaftModel<FinalLines> twice =
        RaftModel.transactional(FinalLines.class)
            .discard(Final.class, "bonusPoints", "credit")
            .discard(Final.class, "credit", "balance");
    Release<FinalLines> last =
        backfilled(2)
            .write(s -> s.orders().put(1L, List.of(new Both("tea", 9, 0))))
            .then(
                RaftModel.transactional(ThirdLines.class)
                    .discard(Third.class, "bonusPoints", "credit")
                    .retire(Third.class, "credit"))
            .write(s -> s.orders().put(0L, List.of(new Third("tea", 5, 5))))
            .then(twice);

    assertThat(last.test.deleteDiscarded()).isOne();

    assertThat(last.then(twice).state().orders().get(0L)).containsExactly(new Final("tea", 5));
  }

  @Test
  void aRowCanBeCorrectedDuringTheDeletion() {
    Schema<LastLines> schema = Model.of(LAST).schema();
    String missed = "[{\"bonusPoints\":9,\"sku\":\"tea\"}]";
    String corrected = missed.replace("9,", "9,\"credit\":9,");
    Release<LastLines> last =
        backfilled(2).write(s -> s.orders().put(1L, List.of(new Both("tea", 9, 0)))).then(LAST);

    last.write(
        s -> {
          ManagedState<?> rows = StateRecord.rowsOf(schema, s);
          rows.deleteDiscarded(schema.digestOfDiscards(), 1);
          new RowCorrection(rows).apply("orders", "1", RowCorrection.digest(missed), corrected);
        });

    assertThat(last.deleteDiscarded().then(RETIRING).state().orders().get(1L))
        .containsExactly(new Both("tea", 0, 9));
  }

  @Test
  void aRenamedMapStaysUntilItIsDiscardedWithoutAReplacement() {
    record Two(StateMap<Long, List<Line>> orders, StateMap<Long, List<Line>> carts) {}
    record Renamed(StateMap<Long, List<Line>> carts) {}
    RaftModel<Two> two = RaftModel.transactional(Two.class).retire(Two.class, "orders");
    Release<Renamed> renamed =
        first()
            .then(two)
            .write(s -> s.orders().put(2L, List.of()))
            .write(s -> s.carts().put(2L, List.of()))
            .then(RaftModel.transactional(Renamed.class).discard(Renamed.class, "orders", "carts"));

    // The backfill has missed row 1, and a new row makes the maps equal in size.
    renamed.write(s -> s.carts().put(3L, List.of()));

    assertThat(renamed.test.deleteDiscarded()).isEqualTo(2);
    assertThat(renamed.then(two).state().orders().values()).hasSize(2);

    Release<Renamed> stated =
        renamed.then(RaftModel.transactional(Renamed.class).discard(Renamed.class, "orders"));
    assertThat(stated.deleteDiscarded().then(two).state().orders().values()).isEmpty();
  }

  @Test
  void aValueThatACallHasCopiedToANewMapIsDeletedToo() {
    record Archived(StateMap<Long, List<Last>> orders, StateMap<Long, List<Last>> archive) {}
    record Later(StateMap<Long, List<Both>> orders, StateMap<Long, List<Both>> archive) {}
    Release<Archived> archived =
        backfilled(2)
            .then(RaftModel.transactional(Archived.class).discard(Last.class, "bonusPoints"))
            .write(s -> s.archive().put(1L, s.orders().get(1L)));

    assertThat(archived.deleteDiscarded().then(Later.class).state().archive().get(1L))
        .containsExactly(new Both("tea", 0, 5));
  }

  @Test
  void aPendingTimerWithADiscardedValueFires() {
    record Place() implements Write<Void> {}
    record Expire(Both line) implements Write<Void> {}
    record LastExpire(Last line) implements Write<Void> {}
    ObjectMapper mapper =
        new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
    TestModel<BothLines> before =
        TestModel.of(
            RaftModel.transactional(mapper, BothLines.class)
                .retire(Both.class, "bonusPoints")
                .writeVoid("expire", Expire.class, (s, w, ctx) -> {})
                .writeVoid(
                    "place",
                    Place.class,
                    (s, w, ctx) ->
                        ctx.schedule(Duration.ofDays(1), new Expire(new Both("tea", 5, 6)))));
    before.apply(new Place());
    RaftModel<LastLines> removing =
        RaftModel.transactional(mapper, LastLines.class)
            .writeVoid(
                "expire", LastExpire.class, (s, w, ctx) -> s.orders().put(1L, List.of(w.line())));

    assertThatThrownBy(() -> before.upgradeTo(removing).advance(Duration.ofDays(1)))
        .hasMessageContaining("cannot be decoded");
    TestModel<LastLines> after = before.upgradeTo(removing.discard(Last.class, "bonusPoints"));
    assertThat(after.advance(Duration.ofDays(1)).state().orders().get(1L))
        .containsExactly(new Last("tea", 6));
  }

  @Test
  void aMapOfAWithdrawnReleaseNeedsDiscardOnlyIfItHasRows() {
    record Withdrawn(StateMap<Long, List<Line>> orders, StateMap<String, Long> coupons) {}
    record Fixed(StateMap<Long, List<Line>> orders, StateMap<String, Long> audit) {}
    Release<Withdrawn> withdrawn = first().then(Withdrawn.class).write(s -> {});
    withdrawn.then(Fixed.class);

    withdrawn.write(s -> s.coupons().put("free", 1L));

    assertThatThrownBy(() -> withdrawn.then(Fixed.class))
        .hasMessageContaining(
            "a release that was withdrawn, complete the rollback and then discard it");
    withdrawn
        .then(Lines.class)
        .then(RaftModel.transactional(Fixed.class).discard(Fixed.class, "coupons"));
  }
}
