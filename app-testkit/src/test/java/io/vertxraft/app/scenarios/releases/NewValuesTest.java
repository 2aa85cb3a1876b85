package io.vertxraft.app.scenarios.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.app.Index;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.app.testkit.UpgradeReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Constants, subtypes and numbers that only the next release can read. */
class NewValuesTest {
  record Add() implements Write<Void> {}

  record Delete(int id) implements Write<Boolean> {}

  interface Old {
    enum Status {
      OPEN
    }

    sealed interface Payment {}

    record Cash() implements Payment {}

    record Key(Status status, int id) {}

    record Row(int size, Map<Status, List<Payment>> payments, Optional<Row> parent) {}

    record State(
        StateMap<Key, Row> rows, @Index(of = "rows", by = "size") StateIndex<Key, Row> bySize) {}
  }

  enum Status {
    OPEN,
    CANCELLED
  }

  sealed interface Payment {}

  record Cash() implements Payment {}

  record Card(Status status) implements Payment {}

  record Key(Status status, long id) {}

  record Row(long size, Map<Status, List<Payment>> payments, Optional<Row> parent) {}

  record State(StateMap<Key, Row> rows) {}

  private static final RaftModel<Old.State> OLD =
      RaftModel.transactional(Old.State.class)
          .writeVoid("add", Add.class, (s, w, ctx) -> {})
          .write(
              "delete",
              Delete.class,
              (s, w, ctx) -> s.rows().delete(new Old.Key(Old.Status.OPEN, w.id())));

  private static final Key KEY = new Key(Status.OPEN, Integer.MAX_VALUE);
  private static final Row ROW = row(Integer.MIN_VALUE, Status.OPEN, new Cash());

  private static final List<String> NEW_VALUES =
      List.of(
          "state.rows[*].payments[*][*](Card)",
          "state.rows[*].payments[key]=CANCELLED",
          "state.rows[*].size",
          "state.rows[key].id",
          "state.rows[key].status=CANCELLED",
          "state.rows[*].parent.size",
          "state.rows[*].parent.payments[*][*](Card)",
          "state.rows[*].parent.payments[key]=CANCELLED");

  private static Row row(long size, Status status, Payment payment) {
    return new Row(size, Map.of(status, List.of(new Cash(), payment)), Optional.empty());
  }

  private static Row childOf(Row parent) {
    return new Row(0, Map.of(), Optional.of(parent));
  }

  private static RaftModel<State> storing(Key key, Row row) {
    return RaftModel.transactional(State.class)
        .writeVoid("add", Add.class, (s, w, ctx) -> s.rows().put(key, row))
        .write("delete", Delete.class, (s, w, ctx) -> false);
  }

  private static UpgradeReport check(RaftModel<State> next) {
    TestModel<Old.State> recorded = TestModel.of(OLD);
    recorded.apply(new Add());
    return recorded.release().check(next);
  }

  private static UpgradeReport acceptingNewValues(UpgradeReport report) {
    return NEW_VALUES.stream().reduce(report, UpgradeReport::accept, (one, other) -> one);
  }

  @Test
  void aRollbackIsSafeOnlyWithTheStatementThatNoneIsStored() {
    UpgradeReport report = check(storing(KEY, ROW));

    assertThat(report.upgradeProblems()).isEmpty();
    assertThat(report.rollbackProblems()).hasSameSizeAs(NEW_VALUES);
    acceptingNewValues(report).assertSafe();
  }

  static Stream<Arguments> storedValues() {
    Row large = row(1L << 31, Status.OPEN, new Cash());
    return Stream.of(
        Arguments.of(KEY, row(0, Status.OPEN, new Card(Status.CANCELLED)), NEW_VALUES.get(0)),
        Arguments.of(KEY, row(0, Status.CANCELLED, new Cash()), NEW_VALUES.get(1)),
        Arguments.of(KEY, large, NEW_VALUES.get(2)),
        Arguments.of(KEY, childOf(childOf(large)), NEW_VALUES.get(5)),
        Arguments.of(new Key(Status.OPEN, -1L - (1L << 31)), ROW, NEW_VALUES.get(3)),
        Arguments.of(new Key(Status.CANCELLED, 1), ROW, NEW_VALUES.get(4)));
  }

  @ParameterizedTest
  @MethodSource("storedValues")
  void aRecordedCallThatStoresOneRefutesThatStatement(Key key, Row row, String name) {
    UpgradeReport report = acceptingNewValues(check(storing(key, row)));

    assertThat(report.rollbackProblems())
        .isEqualTo(report.upgradeProblems())
        .filteredOn(problem -> problem.contains("cannot read"))
        .singleElement()
        .asString()
        .startsWith("write 'add' stores ")
        .endsWith("[values of " + name + "]");
  }

  @Test
  void deleteRemovesARowThatItsReleaseCannotRead() {
    TestModel<State> next =
        TestModel.of(storing(new Key(Status.OPEN, 1), row(7, Status.CANCELLED, new Cash())));
    next.apply(new Add());
    TestModel<Old.State> back = next.upgradeTo(OLD);
    assertThatThrownBy(() -> back.state().rows().first()).hasMessageContaining("cannot be read");

    assertThat(back.apply(new Delete(1))).isTrue();

    assertThat(back.apply(new Delete(1))).isFalse();
    assertThat(back.state().bySize().size()).isZero();
  }
}
