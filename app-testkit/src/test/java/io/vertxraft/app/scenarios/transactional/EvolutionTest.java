package io.vertxraft.app.scenarios.transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.Write;
import io.vertxraft.app.testkit.ModelRelease;
import io.vertxraft.app.testkit.TestModel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Rows that a later release has written, in the hands of the earlier one. */
class EvolutionTest {
  static final class Old {
    record Address(String city) {}

    sealed interface Status {}

    record Open(Address to) implements Status {}

    record Sent(Address to) implements Status {}

    record Account(long balance, Optional<Address> home, List<Address> others, Status status) {
      Account with(long newBalance) {
        return new Account(newBalance, home, others, status);
      }
    }

    record State(StateMap<String, Account> accounts, StateMap<String, Account> closed) {}
  }

  static final class New {
    record Address(String city, String zip) {}

    sealed interface Status {}

    record Open(Address to, List<Long> since) implements Status {}

    record Sent(Address to) implements Status {}

    record Lost() implements Status {}

    record Account(
        long balance, Optional<Address> home, List<Address> others, Status status, String note) {}

    record ByNote(String note, long number) {}

    record State(
        StateMap<String, Account> accounts,
        StateMap<String, Account> closed,
        StateMap<ByNote, Boolean> byNote) {}
  }

  private static final New.Address BERN = new New.Address("Be\"}],rn", "3000");
  private static final New.Account ADA =
      new New.Account(
          1, Optional.of(BERN), List.of(BERN), new New.Open(BERN, List.of(1L, -2L)), "vip");
  private static final New.Account BOB =
      new New.Account(2, Optional.empty(), List.of(), null, null);

  private final Release<Old.State> old =
      new Release<>(New.State.class)
          .write(
              s -> {
                s.accounts().put("ada", ADA);
                s.accounts().put("bob", BOB);
                s.accounts().put("eve", new New.Account(3, null, null, new New.Lost(), null));
                s.byNote().put(new New.ByNote("vip", 1), true);
              })
          .then(Old.State.class);

  private New.State returned() {
    return old.then(New.State.class).state();
  }

  private void assertRefused(String component, Consumer<Old.State> write) {
    assertThatThrownBy(() -> old.write(write)).hasMessageContaining(component);
    assertThat(returned().accounts().get("ada")).isEqualTo(ADA);
    assertThat(returned().accounts().get("bob")).isEqualTo(BOB);
  }

  @Test
  void anUpdateKeepsUnknownComponentsAndContainers() {
    old.write(
        s -> {
          Old.Account ada = s.accounts().get("ada");
          Old.Account bob = s.accounts().get("bob");
          Optional<Old.Address> moved = Optional.of(new Old.Address("Chur"));
          s.accounts().put("ada", new Old.Account(0, moved, ada.others(), ada.status()));
          s.accounts().put("bob", bob.with(3));
        });

    assertThat(returned().accounts().get("ada"))
        .isEqualTo(
            new New.Account(
                0,
                Optional.of(new New.Address("Chur", "3000")),
                ADA.others(),
                ADA.status(),
                "vip"));
    assertThat(returned().accounts().get("bob").balance()).isEqualTo(3);
    assertThat(returned().byNote().keys()).containsExactly(new New.ByNote("vip", 1));
  }

  @Test
  void aPutWithoutAReadKeepsThemToo() {
    old.write(s -> s.accounts().put("ada", new Old.Account(9, Optional.empty(), List.of(), null)));

    assertThat(returned().accounts().get("ada"))
        .isEqualTo(new New.Account(9, Optional.empty(), List.of(), null, "vip"));
  }

  @Test
  void rowsWithoutUnknownValuesMoveFreely() {
    old.write(s -> s.closed().put("bob", s.accounts().remove("bob")));

    assertThat(returned().closed().get("bob")).isEqualTo(BOB);
  }

  @Test
  void aRecordThatWasReadKeepsItsUnknownValuesAnywhere() {
    old.write(
            s -> {
              Old.Account bob = s.accounts().get("bob");
              s.accounts().put("bob", s.accounts().get("ada"));
              s.accounts().put("ada", bob);
            })
        .write(s -> s.closed().put("moved", s.accounts().remove("bob")));

    assertThat(returned().accounts().get("ada")).isEqualTo(BOB);
    assertThat(returned().closed().get("moved")).isEqualTo(ADA);
  }

  @Test
  void aCallMayAppendInsertAndRemove() {
    old.write(
        s -> {
          Old.Account ada = s.accounts().get("ada");
          List<Old.Address> others = List.of(new Old.Address("Chur"), ada.others().get(0));
          s.accounts().put("ada", new Old.Account(0, ada.home(), others, ada.status()));
          s.accounts().put("new", new Old.Account(1, null, null, null));
        });

    assertThat(returned().accounts().get("ada").others())
        .containsExactly(new New.Address("Chur", null), BERN);
    assertThat(returned().accounts().get("new").note()).isNull();
    assertThat(old.write(s -> s.accounts().remove("ada")).state().accounts().get("ada")).isNull();
  }

  @Test
  void anEditedCopyUnderAnotherKeyLacksThem() {
    old.write(s -> s.closed().put("ada", s.accounts().remove("ada").with(5)));

    assertThat(returned().closed().get("ada"))
        .isEqualTo(new New.Account(5, ADA.home(), ADA.others(), ADA.status(), null));
  }

  @Test
  void anEditedElementAndAnotherSubtypeLackThem() {
    List<Old.Address> changed = List.of(new Old.Address("Chur"));
    Old.Status sent = new Old.Sent(new Old.Address("Chur"));
    old.write(s -> s.accounts().update("ada", a -> new Old.Account(1, a.home(), changed, sent)));

    New.Address chur = new New.Address("Chur", null);
    assertThat(returned().accounts().get("ada"))
        .isEqualTo(new New.Account(1, ADA.home(), List.of(chur), new New.Sent(chur), "vip"));
  }

  @Test
  void theAlarmCountsTheCallsThatMayHaveLostAValue() {
    record Run(String step) implements Write<Void> {}
    Old.Status sent = new Old.Sent(null);
    RaftModel<New.State> later =
        RaftModel.transactional(New.State.class)
            .writeVoid(
                "fill",
                Run.class,
                (s, w, ctx) ->
                    List.of("a", "b", "c", "d").forEach(id -> s.accounts().put(id, ADA)));
    RaftModel<Old.State> earlier =
        RaftModel.transactional(Old.State.class)
            .writeVoid(
                "run",
                Run.class,
                (s, w, ctx) -> {
                  switch (w.step()) {
                    case "edit" -> s.accounts().update("a", each -> each.with(2));
                    case "move" -> s.closed().put("a", s.accounts().remove("a"));
                    case "delete" -> s.closed().remove("a");
                    case "send" ->
                        s.accounts()
                            .update("b", b -> new Old.Account(1, b.home(), b.others(), sent));
                    default -> s.closed().put(w.step(), s.accounts().remove(w.step()).with(2));
                  }
                });
    Leader<New.State> first = new Leader<>(later);
    first.apply(later, new Run(""));
    Leader<Old.State> leader = first.then(earlier);

    List.of("edit", "move", "delete").forEach(step -> leader.apply(earlier, new Run(step)));
    assertThat(leader.dropped()).isNull();
    List.of("send", "c", "d").forEach(step -> leader.apply(earlier, new Run(step)));
    assertThat(leader.dropped())
        .contains("Account.note in 2 calls", "Open.since in 1 call", "write 'run'");
  }

  @Test
  void anUnchangedSetKeepsItsOrder() {
    record Tagged(String colour, String name) {}
    record Tag(String name) {}
    record Later(StateMap<String, Map<String, Set<Tagged>>> tags) {}
    record Earlier(StateMap<String, Map<String, Set<Tag>>> tags) {}
    List<Tagged> sorted =
        List.of(new Tagged("blue", "z"), new Tagged("green", "a"), new Tagged("red", "z"));

    Later returned =
        new Release<>(Later.class)
            .write(s -> s.tags().put("a", Map.of("set", Set.copyOf(sorted))))
            .then(Earlier.class)
            .write(s -> s.tags().update("a", a -> Map.of("set", Set.copyOf(a.get("set")))))
            .then(Later.class)
            .state();

    assertThat(returned.tags().get("a").get("set")).containsExactlyElementsOf(sorted);
  }

  @Test
  void aWriteThatUnsetsAnUnknownComponentFails() {
    record Flagged(long points, boolean admin) {}
    record Flags(StateMap<String, Flagged> scores) {}
    record Put(Flagged score) implements Write<Void> {}
    record OldSet(Score score) implements Write<Void> {}
    TestModel<Flags> newer =
        TestModel.of(
            RaftModel.transactional(Flags.class)
                .writeVoid(
                    "set",
                    Put.class,
                    (s, w, ctx) -> {
                      s.scores().put("ada", w.score());
                      ctx.schedule(Duration.ofSeconds(1), new Put(new Flagged(2, false)));
                    }));
    newer.apply(new Put(new Flagged(1, true)));
    TestModel<First> older =
        newer.upgradeTo(
            RaftModel.transactional(First.class)
                .writeVoid("set", OldSet.class, (s, w, ctx) -> s.scores().put("ada", w.score())));

    assertThatThrownBy(() -> older.advance(Duration.ofSeconds(1)))
        .hasMessageContaining("component admin of Score");
  }

  @Test
  void aBackfillStoresWhatAConstructorSupplies() {
    record All(long points, long total, String note) {}
    record Alls(StateMap<String, All> scores) {}
    record Filling(long points, long total) {
      Filling {
        total = total == 0 ? points : total;
      }
    }
    record Fillings(StateMap<String, Filling> scores) {}

    Release<Alls> filled =
        new Release<>(Alls.class)
            .write(s -> s.scores().put("ada", new All(70, 0, "x")))
            .then(Fillings.class)
            .write(s -> s.scores().forEach(s.scores()::put))
            .then(Alls.class);

    assertThat(filled.state().scores().get("ada")).isEqualTo(new All(70, 70, "x"));
  }

  @Test
  void anUnknownSubtypeFailsOnlyTheCallsThatReadIt() {
    assertRefused("no subtype Lost", s -> s.accounts().get("eve"));

    assertThat(old.state().accounts().size()).isEqualTo(3);
    assertThat(returned().accounts().get("eve").status()).isEqualTo(new New.Lost());
  }

  record Score(long points) {}

  record Both(long points, long total) {}

  record Total(long total) {}

  record First(StateMap<String, Score> scores) {}

  record Second(StateMap<String, Both> scores) {}

  record Third(StateMap<String, Total> scores) {}

  private static Release<First> scored() {
    return new Release<>(First.class).write(s -> s.scores().put("ada", new Score(70)));
  }

  @Test
  void aRenameOrAChangedTypeStopsTheFirstMember() {
    record Text(String points) {}
    record Texts(StateMap<String, Text> scores) {}
    record ById(StateMap<Long, Score> scores) {}
    record Others(StateMap<String, Score> others) {}

    assertThatThrownBy(() -> scored().then(Third.class))
        .hasMessageContaining("lack .scores[*].points and add .scores[*].total");
    assertThatThrownBy(() -> scored().then(Others.class))
        .hasMessageContaining("lack .scores and add .others");
    assertThatThrownBy(() -> scored().then(Texts.class))
        .hasMessageContaining(".scores[*].points has changed from long to String");
    assertThatThrownBy(() -> scored().then(ById.class))
        .hasMessageContaining(".scores[key] has changed from String to Long");
  }

  @Test
  void aRenameCanBeRolledBackAtEachStep() {
    Release<Second> second =
        scored()
            .then(Second.class)
            .write(s -> s.scores().update("ada", each -> new Both(each.points(), each.points())));
    RaftModel<Second> retiring = RaftModel.transactional(Second.class).retire(Both.class, "points");
    Release<Third> third =
        second
            .then(retiring)
            .then(RaftModel.transactional(Third.class).discard(Total.class, "points"))
            .write(s -> s.scores().put("bob", s.scores().update("ada", each -> new Total(71))));

    assertThat(second.then(First.class).state().scores().get("ada")).isEqualTo(new Score(70));
    assertThat(third.then(retiring).state().scores().values())
        .containsExactly(new Both(70, 71), new Both(0, 71));
    assertThat(third.deleteDiscarded().then(Second.class).state().scores().values())
        .containsExactly(new Both(0, 71), new Both(0, 71));
  }

  @Test
  void aDiscardedContainerIsDeletedOnlyOnRequest() {
    record Others(StateValue<Long> others) {}
    RaftModel<First> retiring = RaftModel.transactional(First.class).retire(First.class, "scores");
    Release<Others> next =
        scored()
            .then(retiring)
            .then(RaftModel.transactional(Others.class).discard(Others.class, "scores"));

    assertThat(next.write(s -> {}).then(retiring).state().scores().size()).isEqualTo(1);
    assertThat(next.deleteDiscarded().then(First.class).state().scores()).isEmpty();
  }

  @Test
  void aWiderNumberFailsOnlyTheCallsThatCannotHoldIt() {
    record Narrow(StateMap<Integer, Integer> counts) {}
    record Wide(StateMap<Long, Long> counts) {}
    Narrow narrow =
        new Release<>(Narrow.class)
            .write(s -> s.counts().put(1, 1))
            .then(Wide.class)
            .write(s -> s.counts().put(1L << 40, 2L))
            .then(Narrow.class)
            .state();

    assertThat(narrow.counts().get(1)).isEqualTo(1);
    assertThatThrownBy(() -> narrow.counts().keys().toList()).hasMessageContaining("overflow");
  }

  @Test
  void discardNamesARemovedComponentOfAStoredRecord() {
    RaftModel<First> model = RaftModel.transactional(First.class);

    assertThatThrownBy(() -> TestModel.of(model.discard(Score.class, "points")))
        .hasMessageContaining("still exists");
    assertThatThrownBy(() -> TestModel.of(model.discard(Total.class, "points")))
        .hasMessageContaining("no record in the values of First");
    assertThatThrownBy(() -> RaftModel.managed(First.class).discard(Score.class, "total"))
        .hasMessageContaining("only to a transactional model");
  }

  record Priced(long points, String currency) {
    Priced {
      Objects.requireNonNull(currency, "currency");
    }
  }

  record Strict(StateMap<String, Priced> scores) {}

  @Test
  void theReleaseCheckFindsANewComponentThatRejectsNull() {
    RaftModel<Strict> strict =
        RaftModel.transactional(Strict.class).writeVoid("run", Release.Run.class, (s, w, c) -> {});

    assertThat(scored().test.release().check(strict).upgradeProblems())
        .singleElement()
        .asString()
        .contains("a row of scores cannot be read", "currency");
  }

  @Test
  void theReleaseCheckSaysWhatThePreviousReleaseDoesToEachAddedComponent() {
    ModelRelease release = new Release<>(Old.State.class).write(s -> {}).test.release();

    assertThat(
            release
                .check(RaftModel.transactional(New.State.class))
                .accept("state.accounts[*].status(Lost)")
                .accept("state.closed[*].status(Lost)")
                .assertSafe()
                .changes())
        .filteredOn(change -> change.startsWith("notice: the previous release keeps"))
        .hasSize(13)
        .anyMatch(notice -> notice.matches(".*rows of .byNote, and does not update them"))
        .anyMatch(notice -> notice.matches(".*others...\\.zip in an unchanged element.*"))
        .anyMatch(notice -> notice.matches(".*\\.note in a record that it replaces.*another key"))
        .anyMatch(notice -> notice.matches(".*\\.since in a record.*another subtype"));
  }

  @Test
  void theReleaseCheckComparesOnlyTypes() {
    ModelRelease release = scored().test.release();
    RaftModel<Second> changed =
        RaftModel.transactional(Second.class)
            .writeVoid("run", Release.Run.class, (s, w, ctx) -> s.scores().clear());

    assertThat(release.check(changed).assertSafe().changes())
        .contains("state gains .scores[*].total");
    assertThat(release.check(RaftModel.transactional(Third.class)).upgradeProblems())
        .anySatisfy(problem -> assertThat(problem).contains("lack .scores[*].points"));
    assertThat(
            new Release<>(New.State.class)
                .test
                .release()
                .check(RaftModel.transactional(Old.State.class))
                .toString())
        .contains("state loses .accounts[*].status(Lost), which stored rows may have");
    assertThat(release.check(RaftModel.managed(First.class)).isUpgradeSafe()).isFalse();
  }
}
