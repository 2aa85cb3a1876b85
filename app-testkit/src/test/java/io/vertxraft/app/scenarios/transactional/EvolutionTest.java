package io.vertxraft.app.scenarios.transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.testkit.ModelRelease;
import io.vertxraft.app.testkit.TestModel;
import java.util.List;
import java.util.Optional;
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

    record Open(Address to) implements Status {}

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
      new New.Account(1, Optional.of(BERN), List.of(BERN), new New.Open(BERN), "vip");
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
  void aRowWithUnknownValuesCannotBeCopiedOrMoved() {
    assertRefused("note", s -> s.closed().put("ada", s.accounts().remove("ada")));
    assertRefused("note", s -> s.accounts().put("ada", s.accounts().remove("ada").with(5)));
    assertRefused("note", s -> s.accounts().put("bob", s.accounts().get("ada").with(5)));
    assertRefused(
        "note",
        s -> {
          Old.Account bob = s.accounts().get("bob");
          Old.Account ada = s.accounts().get("ada");
          s.accounts().put("ada", bob);
          s.accounts().put("bob", ada);
        });
  }

  @Test
  void aRecordWithUnknownValuesCannotMoveWithinItsRow() {
    Old.Address chur = new Old.Address("Chur");
    assertRefused(
        "zip",
        s ->
            s.accounts()
                .update("ada", a -> new Old.Account(1, a.home(), List.of(chur), a.status())));
    assertRefused(
        "zip",
        s ->
            s.accounts()
                .update(
                    "ada",
                    a ->
                        new Old.Account(
                            1, a.home(), a.others(), new Old.Sent(((Old.Open) a.status()).to()))));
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
  void aRenameInTwoReleasesCanBeRolledBackAtEachStep() {
    Release<Second> second =
        scored()
            .then(Second.class)
            .write(s -> s.scores().update("ada", each -> new Both(each.points(), each.points())));
    Release<Third> third =
        second
            .then(RaftModel.transactional(Third.class).discard(Total.class, "points"))
            .write(s -> s.scores().put("bob", s.scores().update("ada", each -> new Total(71))));

    assertThat(second.then(First.class).state().scores().get("ada")).isEqualTo(new Score(70));
    assertThat(third.then(Second.class).state().scores().values())
        .containsExactly(new Both(0, 71), new Both(0, 71));
  }

  @Test
  void aDiscardedContainerIsDeletedByTheFirstWrite() {
    record Others(StateValue<Long> others) {}
    Release<Others> next =
        scored().then(RaftModel.transactional(Others.class).discard(Others.class, "scores"));

    assertThat(next.then(First.class).state().scores().size()).isEqualTo(1);
    assertThat(next.write(s -> {}).then(First.class).state().scores()).isEmpty();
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

  @Test
  void theReleaseCheckComparesOnlyTypes() {
    ModelRelease release = scored().test.release();
    RaftModel<Second> changed =
        RaftModel.transactional(Second.class)
            .writeVoid("run", Release.Run.class, (s, w, ctx) -> s.scores().clear());

    assertThat(release.check(changed).assertSafe().changes())
        .containsExactly("state gains .scores[*].total");
    assertThat(release.check(RaftModel.transactional(Third.class)).upgradeProblems())
        .singleElement()
        .asString()
        .contains("lack .scores[*].points");
    assertThat(release.check(RaftModel.managed(First.class)).isUpgradeSafe()).isFalse();
  }
}
