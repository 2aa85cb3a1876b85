package io.vertxraft.app.scenarios.transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.testkit.TestModel;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which releases may follow each other during a rename or a removal. */
class RetireTest {
  record Old(long points) {}

  record Both(long points, long credit) {}

  record Last(long credit) {}

  record OldRows(StateMap<Long, Old> rows) {}

  record BothRows(StateMap<Long, Both> rows) {}

  record LastRows(StateMap<Long, Last> rows) {}

  private static final RaftModel<BothRows> FIRST = RaftModel.transactional(BothRows.class);
  private static final RaftModel<BothRows> SECOND = FIRST.retire(Both.class, "points", "credit");
  private static final RaftModel<LastRows> THIRD =
      RaftModel.transactional(LastRows.class).discard(Last.class, "points", "credit");

  private static final RaftModel<LastRows> REMOVING =
      RaftModel.transactional(LastRows.class).discard(Last.class, "points");

  private static Release<BothRows> first() {
    return new Release<>(FIRST).write(s -> s.rows().put(1L, new Both(5, 5)));
  }

  @Test
  void onlyTheLastLeadingReleaseCountsForADiscard() {
    assertThatThrownBy(() -> first().then(SECOND).then(FIRST).then(THIRD))
        .hasMessageContaining("declares retire(Last.class, \"points\", \"credit\")");

    assertThat(first().then(SECOND).then(FIRST).then(SECOND).then(THIRD).state().rows().get(1L))
        .isEqualTo(new Last(5));
  }

  @Test
  void aRenamedNameStaysOutdatedUntilItsValuesAndItsDiscardAreGone() {
    Release<LastRows> third = first().then(SECOND).then(THIRD);

    for (Release<?> later : List.of(third, third.then(SECOND), third.then(LastRows.class))) {
      assertThatThrownBy(() -> later.then(FIRST))
          .hasMessageContaining(".rows[*].points without retiring it")
          .hasMessageContaining("deploy that release, or one that retires it");
    }
    third.deleteDiscarded();
    assertThatThrownBy(() -> third.then(FIRST)).hasMessageContaining("values are outdated");
    assertThatThrownBy(() -> third.then(REMOVING).deleteDiscarded().then(FIRST))
        .hasMessageContaining("values are outdated");
    assertThatThrownBy(() -> third.then(LastRows.class).then(THIRD).then(FIRST))
        .hasMessageContaining("values are outdated");
    assertThat(third.then(LastRows.class).then(FIRST).state().rows().get(1L))
        .isEqualTo(new Both(0, 5));
  }

  @Test
  void aRemovedNameIsFreeOnceItsValuesAreDeleted() {
    Release<LastRows> removed = first().then(SECOND).then(REMOVING);
    assertThatThrownBy(() -> removed.then(FIRST)).hasMessageContaining("values are outdated");

    assertThat(removed.deleteDiscarded().then(REMOVING).then(FIRST).state().rows().get(1L))
        .isEqualTo(new Both(0, 5));
  }

  @Test
  void aRetiredNameBecomesOutdatedAlsoIfItsRemovalLacksTheDiscard() {
    Release<LastRows> removed = first().then(SECOND).then(LastRows.class);

    assertThatThrownBy(() -> removed.then(FIRST)).hasMessageContaining("values are outdated");
    assertThatThrownBy(() -> removed.then(SECOND).then(FIRST))
        .hasMessageContaining("values are outdated");
  }

  @Test
  void aDeletionThatKeepsAValueFreesNoName() {
    Release<LastRows> third =
        first().write(s -> s.rows().put(2L, new Both(5, 0))).then(SECOND).then(THIRD);

    assertThat(third.test.deleteDiscarded()).isOne();

    assertThatThrownBy(() -> third.then(LastRows.class).then(FIRST))
        .hasMessageContaining("values are outdated");
  }

  @Test
  void aGroupThatADiscardingReleaseHasCreatedIsProtectedToo() {
    Release<LastRows> third = new Release<>(THIRD).write(s -> s.rows().put(1L, new Last(5)));

    assertThatThrownBy(() -> third.then(FIRST)).hasMessageContaining("values are outdated");
    assertThat(third.then(LastRows.class).then(FIRST).state().rows().size()).isOne();
    Release<LastRows> removed = new Release<>(REMOVING).write(s -> {});
    assertThatThrownBy(() -> removed.then(FIRST)).hasMessageContaining("values are outdated");
    assertThat(removed.deleteDiscarded().then(FIRST).state().rows()).isEmpty();
  }

  @Test
  void theFirstStepOfARenameCannotBeSkippedInEitherDirection() {
    Release<OldRows> before = new Release<>(OldRows.class).write(s -> {});
    Release<BothRows> second = before.then(FIRST).then(SECOND);

    assertThatThrownBy(() -> before.then(SECOND)).hasMessageContaining("has never had");
    assertThatThrownBy(() -> second.then(OldRows.class))
        .hasMessageContaining("lack .rows[*].credit, which the last leading release reads");
    Release<OldRows> abandoned = second.then(FIRST).then(OldRows.class);
    assertThatThrownBy(() -> abandoned.then(SECOND))
        .hasMessageContaining("for .rows[*].credit, which the last leading release lacks");
  }

  @Test
  void aReleaseThatMerelyDropsTheOldNameIsNoRollback() {
    Release<BothRows> first = new Release<>(OldRows.class).write(s -> {}).then(FIRST);

    assertThatThrownBy(() -> first.then(LastRows.class))
        .hasMessageContaining("lack .rows[*].points")
        .hasMessageContaining("have .rows[*].credit, which was added later");
    assertThatThrownBy(() -> first.then(OldRows.class).then(LastRows.class))
        .hasMessageContaining("the classes lack .rows[*].points");
  }

  @Test
  void aWithdrawnNameStopsNoLaterReleaseAndCountsAsNewWhenItReturns() {
    record Archived(StateMap<Long, Old> rows, StateMap<Long, Old> archive) {}
    record Again(StateMap<Long, Both> rows, StateMap<Long, Old> archive) {}
    Release<OldRows> withdrawn =
        new Release<>(OldRows.class)
            .write(s -> s.rows().put(1L, new Old(5)))
            .then(FIRST)
            .then(OldRows.class);

    Release<Archived> back =
        withdrawn.then(Archived.class).then(Archived.class).then(Again.class).then(Archived.class);

    assertThat(back.state().rows().get(1L)).isEqualTo(new Old(5));
  }

  @Test
  void aReleaseThatDropsAnEmptyMapAndAddsANameCanBeRolledBack() {
    record Unused(StateMap<Long, Old> rows, StateMap<Long, Old> unused) {}
    Release<Unused> first = new Release<>(Unused.class).write(s -> s.rows().put(1L, new Old(5)));

    Release<Unused> back = first.then(FIRST).then(Unused.class).then(FIRST).then(Unused.class);

    assertThat(back.state().rows().get(1L)).isEqualTo(new Old(5));
  }

  @Test
  void aGroupThatARetiringReleaseHasCreatedFollowsTwoRollbacks() {
    Release<BothRows> second = new Release<>(SECOND).write(s -> s.rows().put(1L, new Both(5, 5)));

    assertThat(second.then(FIRST).then(OldRows.class).state().rows().get(1L)).isEqualTo(new Old(5));
  }

  @Test
  void aRetiredMapRetiresTheComponentsOfItsRows() {
    record Two(StateMap<Long, Both> rows, StateMap<Long, Old> others) {}
    record Reduced(StateMap<Long, Last> rows, StateMap<Long, Old> others) {}
    RaftModel<Two> two = RaftModel.transactional(Two.class);
    RaftModel<Reduced> reduced =
        RaftModel.transactional(Reduced.class).discard(Last.class, "points");

    assertThat(first().then(two.retire(Two.class, "rows")).then(reduced).state().rows().size())
        .isOne();
    assertThatThrownBy(() -> first().then(two.retire(Old.class, "points")).then(reduced))
        .hasMessageContaining("discard .rows[*].points");
  }

  @Test
  void aLeaderThatLacksANewMapRemovesNoRetiredNameInIt() {
    record Archived(StateMap<Long, Both> rows, StateMap<Long, Both> archive) {}
    RaftModel<Archived> archived = RaftModel.transactional(Archived.class);

    Release<BothRows> back = first().then(archived.retire(Both.class, "points")).then(SECOND);

    assertThat(back.then(archived).state().rows().size()).isOne();
  }

  @Test
  void aWrongDeclarationNamesItsRemedy() {
    assertThatThrownBy(() -> TestModel.of(FIRST.retire(Both.class, "point")))
        .hasMessageContaining("retire names BothRows.rows[*].point, which is not stored");
    assertThatThrownBy(() -> TestModel.of(FIRST.retire(Old.class, "points")))
        .hasMessageContaining("pass the class that has the component");
    assertThatThrownBy(
            () -> TestModel.of(FIRST.discard(Both.class, "x").retire(Both.class, "points", "x")))
        .hasMessageContaining("retire names the replacement BothRows.rows[*].x");
    assertThatThrownBy(() -> RaftModel.managed(BothRows.class).retire(Both.class, "points"))
        .hasMessageContaining("retire applies only to a transactional model");
  }
}
